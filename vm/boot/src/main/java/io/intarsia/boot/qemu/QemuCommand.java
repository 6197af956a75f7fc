package io.intarsia.boot.qemu;

import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machine.Bus;
import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.network.VmNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Builds QEMU's command line. Relative paths refer to the VM's {@link ScratchDirectory}. Every
 * device and driver must exist in Red Hat's build, which omits many (x86_64-rh-devices.mak,
 * qemu-kvm.spec).
 */
public final class QemuCommand {
  public static final String SANDBOX = "on,obsolete=deny,elevateprivileges=deny,spawn=deny";

  static final String DISKS = "disks.sock";
  static final String SERIAL = "serial.sock";
  static final String GUEST_AGENT = "agent.sock";
  static final String VARIABLES = "variables.fd";

  private static final int SATA_PORTS = 6;

  private final List<String> arguments = new ArrayList<>();
  private final Map<Bus, Integer> attached = new EnumMap<>(Bus.class);
  private final Launch launch;
  private final Machine machine;

  private QemuCommand(Launch launch) {
    this.launch = launch;
    this.machine = launch.machine();
  }

  /** The VM starts paused, with its monitor on standard input and output. */
  public static List<String> of(Launch launch) throws IOException {
    QemuCommand command = new QemuCommand(launch);
    command.platform();
    command.firmware();
    command.network();
    for (int i = 0; i < launch.machine().disks().size(); i++) {
      command.disk(i);
    }
    command.channels();
    return List.copyOf(command.arguments);
  }

  private void add(String... more) {
    arguments.addAll(List.of(more));
  }

  private void platform() {
    VmOptions options = launch.options();
    boolean kvm = options.usesKvm(machine);
    add(new Emulator(machine.architecture()).program());
    add("-nodefaults", "-no-user-config", "-display", "none", "-S", "-no-shutdown");
    add("-qmp", "stdio", "-sandbox", SANDBOX);
    boolean arm = machine.architecture() == Architecture.ARM64;
    // With graphics=off, SeaBIOS copies its messages and the boot loader's to the serial port.
    add(
        "-machine",
        arm ? "virt,gic-version=max" : (machine.q35() ? "q35" : "pc") + ",graphics=off");
    arguments.addAll(processor(machine.architecture(), kvm));
    Integer cpus = options.cpus();
    add("-smp", Integer.toString(cpus != null ? cpus : kvm ? 2 : 1));
    add("-m", (options.memoryBytes() >> 20) + "M");
  }

  /** The options for the accelerator and the CPU model. If KVM fails, QEMU emulates. */
  public static List<String> processor(Architecture architecture, boolean kvm) {
    // Five-level paging and the standard cipher for pointer authentication are slow to emulate.
    String emulated = architecture == Architecture.ARM64 ? "max,pauth-impdef=on" : "max,la57=off";
    return kvm
        ? List.of("-accel", "kvm", "-accel", "tcg", "-cpu", "max")
        : List.of("-accel", "tcg", "-cpu", emulated);
  }

  private void firmware() throws IOException {
    if (machine.firmware() == Firmware.BIOS) {
      return;
    }
    Ovmf ovmf = Ovmf.find(machine);
    if (ovmf.secure()) {
      add("-machine", "smm=on", "-global", "driver=cfi.pflash01,property=secure,value=on");
    }
    String code = ovmf.code().toString().replace(",", ",,");
    add("-drive", "if=pflash,format=" + ovmf.format() + ",readonly=on,file=" + code);
    add("-drive", "if=pflash,format=raw,file=" + VARIABLES);
  }

  /** The NIC is where libvirt puts it, so that the guest names it enp1s0 or ens3 as usual. */
  private void network() {
    StringBuilder forwards = new StringBuilder();
    for (Launch.Forward forward : launch.forwards()) {
      forwards.append(",hostfwd=tcp:127.0.0.1:" + forward.hostPort() + "-:" + forward.guestPort());
    }
    if (launch.outbound()) {
      arguments.addAll(VmNetwork.qemuOptions(Path.of(""), forwards.toString()));
    } else {
      add("-netdev", "user,id=net,restrict=on" + forwards);
    }
    if (machine.hasScreen()) {
      add("-device", "VGA,addr=" + (machine.q35() ? 1 : 2));
    }
    if (machine.q35()) {
      add("-device", "pcie-root-port,id=bridge1,chassis=1,addr=2");
    }
    add(
        "-device",
        (machine.virtioNetwork() ? "virtio-net-pci" : machine.q35() ? "e1000e" : "e1000")
            + ",netdev=net,romfile="
            + (machine.q35() ? ",bus=bridge1" : ",addr=3")
            + (machine.mac().isEmpty() ? "" : ",mac=" + machine.mac()));
  }

  private void disk(int index) {
    Machine.Disk disk = machine.disks().get(index);
    add(
        "-blockdev",
        "driver=nbd,node-name=d%d,export=%d,server.type=unix,server.path=%s,discard=unmap"
            .formatted(index, index, DISKS));
    StringBuilder device = new StringBuilder(attach(disk.bus()));
    device.append(",drive=d" + index + ",werror=enospc,rerror=report");
    disk.identity()
        .forEach((name, value) -> device.append("," + name + "=" + value.replace(",", ",,")));
    if (disk.sectorBytes() != 512) {
      device.append(",logical_block_size=" + disk.sectorBytes());
      device.append(",physical_block_size=" + disk.sectorBytes());
    }
    // Firmware may ignore disks without an index, but a boot loader can need them.
    device.append(",bootindex=" + (index == machine.bootDisk() ? 0 : index + 1));
    add("-device", device.toString());
  }

  /** Adds a controller if one is needed, and returns the device with its address. */
  private String attach(Bus bus) {
    int slot = attached.merge(bus, 1, Integer::sum) - 1;
    if (bus == Bus.SCSI && slot == 0) {
      add("-device", "virtio-scsi-pci,id=scsi");
    } else if (bus == Bus.SATA && slot % SATA_PORTS == 0) {
      add("-device", "ich9-ahci,id=sata" + slot / SATA_PORTS);
    }
    return switch (bus) {
      case VIRTIO -> "virtio-blk-pci";
      case SCSI -> "scsi-hd,bus=scsi.0,scsi-id=0,lun=" + slot;
      case SATA -> "ide-hd,bus=sata" + slot / SATA_PORTS + "." + slot % SATA_PORTS;
      case IDE -> "ide-hd,bus=ide." + slot / 2 + ",unit=" + slot % 2;
    };
  }

  private void channels() {
    if (launch.seed()) {
      add("-blockdev", "driver=file,node-name=seed,read-only=on,filename=" + Launch.SEED);
      add("-device", "virtio-blk-pci,drive=seed");
    }
    if (launch.credential()) {
      add("-fw_cfg", "name=opt/io.systemd.credentials/tmpfiles.extra,file=" + Launch.TMPFILES);
    }
    add("-chardev", "socket,id=serial,server=on,wait=off,path=" + SERIAL);
    add("-serial", "chardev:serial");
    add("-chardev", "socket,id=agent,server=on,wait=off,path=" + GUEST_AGENT);
    add("-device", "virtio-serial-pci");
    add("-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0");
    add("-device", "virtio-rng-pci");
  }
}
