package io.intarsia.boot.qemu;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Offers host directories to a guest by both virtiofs and 9p, as far as the host can, because many
 * guest kernels and QEMU builds have only one of them. The host enforces read-only access.
 */
public final class Shares implements AutoCloseable {
  private static final List<String> VIRTIOFSD =
      List.of("/usr/libexec/virtiofsd", "/usr/lib/virtiofsd", "/usr/lib/qemu/virtiofsd");
  private static final Path APPARMOR_RESTRICTION =
      Path.of("/proc/sys/kernel/apparmor_restrict_unprivileged_userns");
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Runs in a mount namespace, with the directory, ro or rw, and virtiofsd's command. Only recent
   * versions of virtiofsd have a read-only mode of their own. The separate remount keeps flags such
   * as nosuid, which a user namespace may not clear.
   */
  private static final String SERVE =
      """
      set -e
      if [ "$2" != rw ]; then
        mount --bind "$1" "$1"
        mount --make-private "$1" # later mounts below it would be writable
        mount -o remount,bind,ro "$1"
      fi
      shift 2
      exec setpriv --pdeathsig KILL %s "$@"
      """;

  /**
   * A shared directory.
   *
   * @param guest the mount point
   */
  public record Share(Path host, String guest, boolean writable) {
    private Path mountPoint() {
      return Path.of(guest).normalize();
    }
  }

  private final Cleanup cleanup = new Cleanup();
  private final List<Share> shares = new ArrayList<>();
  private final long memoryBytes;
  private final boolean has9p;
  private @Nullable String virtiofsd;
  private String virtiofsProblem = "virtiofsd is not installed";

  /** Finds out what the host offers. */
  public Shares(List<Share> shares, Launch launch) throws IOException {
    this(
        shares,
        launch.options().memoryBytes(),
        !shares.isEmpty() && has9p(QemuCommand.of(launch).getFirst()),
        findVirtiofsd());
  }

  Shares(List<Share> shares, long memoryBytes, boolean has9p, @Nullable String virtiofsd)
      throws IOException {
    this.memoryBytes = memoryBytes;
    this.has9p = has9p;
    this.virtiofsd = virtiofsd;
    for (Share share : shares) {
      // virtiofsd would resolve a relative path against /, and QEMU against the VM's directory.
      Path host = share.host().toRealPath();
      this.shares.add(new Share(host, share.guest(), share.writable()));
      // A mount on / has no effect, and versions of virtiofsd differ in how they split options.
      if (host.toString().matches("(?s)/|.*[,=\\\\].*")) {
        this.virtiofsd = null;
        virtiofsProblem = "virtiofsd cannot share /, or a path with ',', '=' or '\\'";
      }
    }
  }

  /**
   * Sorts shares so that none is mounted over another.
   *
   * @throws LibraryException if one would be hidden, or its mount point cannot be created
   */
  public static List<Share> inMountOrder(List<Share> shares) throws LibraryException {
    List<Share> sorted = new ArrayList<>(shares);
    sorted.sort(Comparator.comparingInt(share -> share.mountPoint().getNameCount()));
    for (int i = 0; i < sorted.size(); i++) {
      Path point = sorted.get(i).mountPoint();
      Share outer =
          sorted.subList(0, i).reversed().stream()
              .filter(each -> point.startsWith(each.mountPoint()))
              .findFirst()
              .orElse(null);
      if (outer == null) {
        continue;
      }
      Path onHost = outer.host().resolve(outer.mountPoint().relativize(point));
      if (point.equals(outer.mountPoint())) {
        throw new LibraryException("cannot mount two directories on " + point);
      } else if (!outer.writable() && !Files.isDirectory(onHost)) {
        throw new LibraryException(
            "cannot mount on %s, because %s is read-only; create the directory %s first"
                .formatted(point, outer.guest(), onHost.normalize()));
      }
    }
    return sorted;
  }

  static @Nullable String findVirtiofsd() {
    return VIRTIOFSD.stream()
        .filter(each -> Files.isExecutable(Path.of(each)))
        .findFirst()
        .orElse(null);
  }

  private static boolean has9p(String qemu) throws IOException {
    Process process = Programs.start(HostProgram.untranslated(List.of(qemu, "-device", "help")));
    try {
      HostProgram.Outcome help = HostProgram.await(process, "", Qemu.MONITOR_TIMEOUT);
      if (help.status() != 0) {
        throw new LibraryException("QEMU cannot list its devices: " + help.errorSummary());
      }
      return help.output().contains("\"virtio-9p-pci\"");
    } catch (TimeoutException e) {
      throw new LibraryException("QEMU is not responding", e);
    }
  }

  /**
   * What this host offers.
   *
   * @param virtiofsProblem null if virtiofs works
   */
  public record Support(boolean has9p, @Nullable String virtiofsProblem) {}

  /** Tries the host's side of a read-only share, without a guest. Needs QEMU. */
  public static Support probe() throws IOException {
    boolean has9p = has9p(Emulator.ofHost().program());
    try (ScratchDirectory scratch = ScratchDirectory.create()) {
      Share empty = new Share(Files.createDirectory(scratch.resolve("share")), "/mnt", false);
      // Claiming 9p keeps start() from throwing.
      try (Shares shares = new Shares(List.of(empty), 0, true, findVirtiofsd())) {
        shares.start(scratch);
        return new Support(has9p, shares.virtiofsd == null ? shares.virtiofsProblem : null);
      }
    }
  }

  /** The name by which the guest mounts a share. */
  public static String tag(int index) {
    return "intarsia" + index;
  }

  /** What a guest's kernel needs to mount the shares. */
  public String requirement() {
    if (virtiofsd == null) {
      return "9p (virtiofs is unavailable on this host: " + virtiofsProblem + ")";
    }
    return has9p ? "virtiofs or 9p" : "virtiofs (this QEMU has no 9p)";
  }

  /** Starts the daemons that QEMU connects to. They end with the calling thread. */
  public void start(ScratchDirectory scratch) throws IOException {
    for (int i = 0; i < shares.size() && virtiofsd != null; i++) {
      startDaemon(virtiofsd, i, scratch);
    }
    if (!shares.isEmpty() && virtiofsd == null && !has9p) {
      throw new LibraryException(
          "cannot share directories: this QEMU has no 9p support, and " + virtiofsProblem);
    }
  }

  List<String> daemonCommand(String program, int index, Path socket) throws IOException {
    Share share = shares.get(index);
    String source = share.host().toString();
    List<String> command = new ArrayList<>(List.of("setsid", "unshare", "--mount"));
    command.add("--propagation=slave"); // do not keep mounts alive that the host unmounts
    if (!isRoot()) {
      command.add("--map-root-user");
    }
    String script = SERVE.formatted(String.join(" ", BlockedSignals.prefix()));
    command.addAll(List.of("sh", "-c", script, "sh", source));
    command.addAll(List.of(share.writable() ? "rw" : "ro", program, "--socket-path=" + socket));
    command.addAll(List.of("-o", "source=" + source, "-o", "sandbox=chroot"));
    return command;
  }

  private void startDaemon(String program, int index, ScratchDirectory scratch) throws IOException {
    Path socket = scratch.resolve(socket(index));
    Path log = scratch.resolve(tag(index) + ".log");
    List<String> command = daemonCommand(program, index, socket);
    Process daemon =
        Programs.start(
            scratch.program(command).redirectErrorStream(true).redirectOutput(log.toFile()));
    cleanup.add(() -> HostProgram.kill(daemon));
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    try {
      while (!daemon.waitFor(Duration.ofMillis(100)) && System.nanoTime() - deadline < 0) {
        if (Files.exists(socket)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    virtiofsd = null;
    try (Stream<String> lines = Files.lines(log)) {
      virtiofsProblem = "virtiofsd did not start: " + lines.findFirst().orElse("no message");
    }
    if (!isRoot()
        && Files.isReadable(APPARMOR_RESTRICTION)
        && Files.readAllLines(APPARMOR_RESTRICTION).contains("1")) {
      virtiofsProblem +=
          "; AppArmor restricts the user namespace that it needs: run as root, or set the sysctl"
              + " kernel.apparmor_restrict_unprivileged_userns to 0";
    }
  }

  /** Only root can give the files of a share to the guest's other users. */
  public static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  static String socket(int index) {
    return tag(index) + ".sock";
  }

  /** The additional options for QEMU. */
  public List<String> qemuOptions() {
    List<String> options = new ArrayList<>();
    if (virtiofsd != null && !shares.isEmpty()) {
      // virtiofsd accesses the guest's memory directly.
      String memory = "memory-backend-memfd,id=ram,share=on,size=" + (memoryBytes >> 20) + "M";
      options.addAll(List.of("-object", memory, "-machine", "memory-backend=ram"));
    }
    for (int i = 0; i < shares.size(); i++) {
      Share share = shares.get(i);
      String tag = tag(i);
      if (virtiofsd != null) {
        options.addAll(List.of("-chardev", "socket,id=" + tag + ",path=" + socket(i)));
        options.addAll(List.of("-device", "vhost-user-fs-pci,chardev=" + tag + ",tag=" + tag));
      }
      if (has9p) {
        options.add("-fsdev");
        options.add(
            "local,id=%s,security_model=none,multidevs=remap,readonly=%s,path=%s"
                .formatted(
                    tag,
                    share.writable() ? "off" : "on",
                    share.host().toString().replace(",", ",,")));
        options.addAll(List.of("-device", "virtio-9p-pci,fsdev=" + tag + ",mount_tag=" + tag));
      }
    }
    return options;
  }

  @Override
  public void close() throws IOException {
    cleanup.close();
  }
}
