package io.intarsia.maintain.backend.vm;

import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.boot.qemu.QemuCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** QEMU's command line for the VM. Relative paths refer to its scratch directory. */
final class VmCommand {
  static final String INITRAMFS = "initramfs";
  static final String AGENT = "agent.sock";
  static final String DISKS = "disks.sock";

  private static final int FIRST_DISK_SLOT = 8;
  private static final int FUNCTIONS = 8;

  /** Each is a function of a PCI device, since a bus has too few slots. */
  static final int MAX_DISKS = (31 - FIRST_DISK_SLOT) * FUNCTIONS;

  /** dnf needs about a gigabyte for a large repository. The host provides only what is used. */
  private static final String MEMORY = "2G";

  /** The VM is the boundary, so the guest kernel's own defenses would only cost time. */
  private static final String KERNEL_OPTIONS =
      "quiet panic=-1 oops=panic selinux=0 apparmor=0 mitigations=off nokaslr init_on_alloc=0"
          + " cryptomgr.notests no_timer_check tsc=reliable random.trust_cpu=on";

  private final List<String> arguments = new ArrayList<>();
  private int disks;

  VmCommand(VmKernel kernel, boolean usesKvm) {
    Architecture host = Architecture.ofHost();
    boolean isArm = host == Architecture.ARM64;
    add(Emulator.ofHost().program(), "-nodefaults", "-no-user-config", "-display", "none");
    add("-sandbox", QemuCommand.SANDBOX + ",resourcecontrol=deny", "-no-reboot");
    add("-machine", isArm ? "virt,gic-version=max" : "q35,sata=off,smbus=off,smm=off,i8042=off");
    arguments.addAll(QemuCommand.processor(host, usesKvm));
    add("-smp", usesKvm ? "2" : "1", "-m", MEMORY, "-serial", "stdio");
    add("-kernel", kernel.image().toString(), "-initrd", INITRAMFS);
    add("-append", (isArm ? "console=ttyAMA0 " : "console=ttyS0 ") + KERNEL_OPTIONS);
    add("-chardev", "socket,id=agent,path=" + AGENT);
    add("-device", "virtio-serial-pci,max_ports=2", "-device", "virtserialport,chardev=agent");
    add("-device", "virtio-rng-pci");
  }

  private void add(String... more) {
    arguments.addAll(List.of(more));
  }

  void addNetwork(List<String> netdev) {
    arguments.addAll(netdev);
    add("-device", "virtio-net-pci,netdev=net,romfile=");
  }

  /** Returns the guest's name for the disk. */
  String addExport(String name) {
    return addDisk("driver=nbd,server.type=unix,server.path=" + DISKS + ",export=" + name);
  }

  /** The same for a file whose contents do not outlast the VM. */
  String addScratch(Path file) {
    return addDisk("driver=file,cache.no-flush=on,filename=" + file.toString().replace(",", ",,"));
  }

  private String addDisk(String driver) {
    int number = disks++;
    add("-blockdev", driver + ",discard=unmap,node-name=d" + number);
    add(
        "-device",
        "virtio-blk-pci,drive=d%d,addr=%x.%d,multifunction=on,werror=report,rerror=report"
            .formatted(number, FIRST_DISK_SLOT + number / FUNCTIONS, number % FUNCTIONS));
    return "vd" + letters(number);
  }

  /** a to z, then aa. */
  private static String letters(int number) {
    return (number < 26 ? "" : letters(number / 26 - 1)) + (char) ('a' + number % 26);
  }

  List<String> arguments() {
    return arguments;
  }
}
