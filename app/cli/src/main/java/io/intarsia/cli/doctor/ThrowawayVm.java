package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.process.Programs;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A paused VM with a small disk and no network. No guest runs in it. A guard process in its own
 * session removes the VM and its files once its input ends, so even if this process is killed.
 */
final class ThrowawayVm {
  private static final int DISK_BYTES = 4 << 20;
  private static final int CHANGE_BYTES = 256 << 10;

  /**
   * libvirt may still be carrying out the last request of a killed client, hence the repetition.
   */
  private static final String GUARD =
      """
      read -r _
      for delay in 1 0; do
        timeout 600 virsh -q -c "$1" "destroy $2; undefine $2"
        sleep $delay
      done
      rm -rf -- "$3" "$4" "/etc/apparmor.d/libvirt/libvirt-$2" "/etc/apparmor.d/libvirt/libvirt-$2.files"
      left=$(timeout 600 virsh -q -c "$1" list --all --uuid) || exit 1
      case $left in *"$2"*) exit 1 ;; esac
      """;

  private final Virsh virsh;
  private final Vm identity;
  private final Path directory;
  private final Process guard;
  private final byte[] disk = new byte[DISK_BYTES];

  /** Starts only the guard. The files will be in a new directory below {@code parent}. */
  ThrowawayVm(Virsh virsh, Directories directories, Path parent) throws IOException {
    String uuid = UUID.randomUUID().toString();
    this.virsh = virsh;
    // 'backup --all' ignores VMs with this prefix.
    this.identity = new Vm(uuid, "intarsia-backup-doctor-" + uuid.substring(0, 8));
    this.directory = parent.resolve(identity.name());
    String log = directories.log(identity.name()).toString();
    this.guard =
        Programs.start(
            new ProcessBuilder(
                    "setsid",
                    "sh",
                    "-c",
                    GUARD,
                    "intarsia-guard",
                    virsh.uri(),
                    uuid,
                    directory.toString(),
                    log)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD));
  }

  Vm identity() {
    return identity;
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  void start() throws IOException {
    Files.createDirectory(directory);
    // QEMU may run as another user.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    new Random(1).nextBytes(disk);
    String image = file("disk.qcow2").toString();
    Virsh.qemuImg(
        "convert",
        "-f",
        "raw",
        "-O",
        "qcow2",
        Files.write(file("disk.raw"), disk).toString(),
        image);
    virsh.send(definition(image).toString(), "create", "--paused", Virsh.DOCUMENT);
  }

  private Xml definition(String image) throws IOException {
    // These describe libvirt's default emulator, with KVM if the host has it.
    Xml host = Xml.parse(virsh.run("domcapabilities"));
    boolean isX86 = host.text("arch").equals("x86_64");
    Xml domain = Xml.create("domain").set("type", host.text("domain"));
    domain.add("name").setText(identity.name());
    domain.add("uuid").setText(identity.uuid());
    domain.add("memory").set("unit", "MiB").setText("64");
    Xml type = domain.add("os").add("type").set("arch", host.text("arch")).setText("hvm");
    type.set("machine", isX86 ? "q35" : "virt");
    if (!isX86) {
      domain.add("cpu").set("mode", "maximum");
    }
    Xml devices = domain.add("devices");
    devices.add("controller").set("type", "usb").set("model", "none");
    devices.add("memballoon").set("model", "none");
    Xml device = devices.add("disk").set("type", "file").set("device", "disk");
    device.add("driver").set("name", "qemu").set("type", "qcow2");
    device.add("source").set("file", image);
    device.add("target").set("dev", "vda").set("bus", "virtio");
    return domain;
  }

  /** Writes through the VM's disk device, as a guest would. */
  void change() throws IOException {
    Arrays.fill(disk, CHANGE_BYTES, 2 * CHANGE_BYTES, (byte) 0x5a);
    virsh.run(
        "qemu-monitor-command",
        identity.uuid(),
        "--hmp",
        "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -P 0x5a %d %<d\""
            .formatted(CHANGE_BYTES));
  }

  void destroy() throws IOException {
    virsh.run("destroy", identity.uuid());
  }

  /** Whether a qcow2 image has the contents that the VM's disk should have. */
  boolean hasDisk(Path image) throws IOException {
    Path raw = file("restored.raw");
    Virsh.qemuImg("convert", "-f", "qcow2", "-O", "raw", image.toString(), raw.toString());
    return Arrays.equals(Files.readAllBytes(raw), disk);
  }

  /** Has the guard clean up, even in an interrupted thread. Returns whether it did so in time. */
  boolean remove(Duration timeout) throws IOException {
    guard.getOutputStream().close();
    guard.onExit().completeOnTimeout(guard, timeout.toSeconds(), TimeUnit.SECONDS).join();
    return !guard.isAlive() && guard.exitValue() == 0;
  }
}
