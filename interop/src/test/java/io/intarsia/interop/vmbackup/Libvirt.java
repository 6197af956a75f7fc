package io.intarsia.interop.vmbackup;

import io.intarsia.interop.Tool;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A private libvirt session daemon. Its VMs stay paused, so that no guest uses CPU; {@link #write}
 * simulates guest writes.
 */
final class Libvirt implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * What earlier daemons have learned about QEMU, which takes each of them seconds. libvirt ignores
   * a file that is outdated or incomplete.
   */
  private static final Path SAVED_CAPABILITIES = Path.of("target/qemu-capabilities");

  private static final String CAPABILITIES = "cache/libvirt/qemu/cache/capabilities";

  private final Path home;
  private Process daemon;

  private Libvirt(Path home) throws IOException {
    this.home = home;
    Files.createDirectories(home.resolve("libvirt"));
    // Without the filter, each start queries hundreds of CPU properties one by one.
    Files.writeString(
        home.resolve("libvirt/qemu.conf"),
        """
        stdio_handler = "file"
        capability_filters = ["cpu-unavailable-features"]
        """);
    copyIfPossible(SAVED_CAPABILITIES, Files.createDirectories(home.resolve(CAPABILITIES)));
    this.daemon = startDaemon();
    copyIfPossible(home.resolve(CAPABILITIES), SAVED_CAPABILITIES);
  }

  private static void copyIfPossible(Path source, Path target) {
    Tool.upTo(1, "cp", "-auT", source, target);
  }

  /** Starts a daemon in a directory whose path is short enough for Unix sockets. */
  static Libvirt start() throws IOException {
    Privilege.HIDE_ROOT.assume();
    return new Libvirt(Files.createTempDirectory(Path.of("/tmp"), "lv"));
  }

  private Process startDaemon() throws IOException {
    List<String> words = new ArrayList<>(environment());
    if (Tool.run("id", "-u").text().strip().equals("0")) {
      // Root would get the daemon of the whole system.
      words.addAll(List.of("unshare", "--map-user=65534", "--map-group=65534"));
    }
    words.add("/usr/sbin/libvirtd");
    Process started =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("log").toFile())
            .start();
    while (tryVirsh("version").status() != 0) {
      if (!started.isAlive()) {
        throw new AssertionError(Files.readString(home.resolve("log")));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return started;
  }

  /** Kills and restarts the daemon. The VMs keep running. */
  void killAndRestart() throws IOException, InterruptedException {
    daemon.destroyForcibly().waitFor();
    daemon = startDaemon();
  }

  /** The command prefix that directs a program to this daemon. */
  List<String> environment() {
    return List.of(
        "env",
        "HOME=" + home,
        "XDG_CONFIG_HOME=" + home,
        "XDG_CACHE_HOME=" + home.resolve("cache"),
        "XDG_RUNTIME_DIR=" + home.resolve("run"),
        "LIBVIRT_AUTOSTART=0",
        "LIBVIRT_DEFAULT_URI=qemu+unix:///session?socket=" + home + "/run/libvirt/libvirt-sock");
  }

  /** Runs a command of {@code virsh} that must succeed. */
  String virsh(Object... args) {
    Tool done = tryVirsh(args);
    if (done.status() != 0) {
      throw new AssertionError(List.of(args) + ": " + done.text());
    }
    return done.text().strip();
  }

  Tool tryVirsh(Object... args) {
    Stream<Object> program = Stream.concat(environment().stream(), Stream.of("virsh", "-q"));
    return Tool.start(
        Duration.ofMinutes(5), true, Stream.concat(program, Stream.of(args)).toArray());
  }

  /** Defines a VM whose disks vda, vdb... are these files. Their names end with their formats. */
  void define(String name, Path... disks) throws IOException {
    define(name, UUID.randomUUID().toString(), disks);
  }

  /** Defines a VM with this UUID, or redefines the VM that has it. */
  void define(String name, String uuid, Path... disks) throws IOException {
    StringBuilder devices = new StringBuilder();
    for (int i = 0; i < disks.length; i++) {
      devices.append(
          """
          <disk type='file' device='disk'><driver name='qemu' type='%s'/>
          <source file='%s'/><target dev='vd%c' bus='virtio'/></disk>
          """
              .formatted(disks[i].toString().replaceAll(".*\\.", ""), disks[i], (char) ('a' + i)));
    }
    defineWith(name, uuid, devices.toString());
  }

  /** Defines a VM with these elements as its devices. */
  void defineWith(String name, String devices) throws IOException {
    defineWith(name, UUID.randomUUID().toString(), devices);
  }

  private void defineWith(String name, String uuid, String devices) throws IOException {
    Path file = home.resolve("definition.xml");
    Files.writeString(
        file,
        """
        <domain type='qemu'><name>%s</name><uuid>%s</uuid><memory unit='MiB'>32</memory>
        <os><type arch='x86_64' machine='pc'>hvm</type></os><devices>%s</devices></domain>
        """
            .formatted(name, uuid, devices));
    virsh("define", file);
  }

  /** Fills a range of a running VM's disk with one byte. Disks count from 0. */
  void write(String vm, int disk, int value, long offset, long length) {
    write(vm, disk, "-P " + value + " " + offset + " " + length);
  }

  /** Writes the start of a file to the start of a disk. */
  void copyStart(String vm, int disk, Path file, long length) {
    write(vm, disk, "-s " + file + " 0 " + length);
  }

  void writeWithoutFlush(String vm, int disk, int value, long offset, long length) {
    io(vm, disk, "write -P " + value + " " + offset + " " + length);
  }

  private void write(String vm, int disk, String arguments) {
    io(vm, disk, "write " + arguments);
    io(vm, disk, "flush");
  }

  private void io(String vm, int disk, String command) {
    String device = "/machine/peripheral/virtio-disk" + disk + "/virtio-backend";
    virsh("qemu-monitor-command", vm, "--hmp", "qemu-io -d " + device + " \"" + command + "\"");
  }

  /** Kills the QEMU of a VM, and waits until libvirt has noticed it. */
  void kill(String vm) throws IOException {
    String pid = Files.readString(home.resolve("run/libvirt/qemu/run/" + vm + ".pid")).strip();
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    while (!virsh("domstate", vm).equals("shut off")) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Stops and undefines all VMs. */
  void clear() {
    for (String vm : virsh("list", "--all", "--uuid").lines().map(String::strip).toList()) {
      tryVirsh("destroy " + vm + "; undefine " + vm + " --checkpoints-metadata");
    }
  }

  @Override
  public void close() {
    virsh("list", "--uuid").lines().forEach(vm -> tryVirsh("destroy", vm.strip()));
    daemon.destroyForcibly().onExit().join();
    Tool.run("rm", "-rf", home);
  }
}
