package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.bytes.work.Waits;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Set;

/** A FUSE mount. This process must never access it, or it could deadlock. */
public final class Mount implements AutoCloseable {
  /** At least the size of {@code struct statfs}. */
  private static final int STATFS_BYTES = 256;

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
  private static final Duration GRACE = Duration.ofSeconds(3);
  private static final long MNT_DETACH = 2;

  /** An unmounted loop device releases its file only when udev and others have closed it too. */
  private static final RetryPolicy WHILE_BUSY =
      RetryPolicy.upTo(30, _ -> true)
          .then((_, _) -> Waits.await("the mount", () -> Thread.sleep(Duration.ofMillis(100))));

  private final Path directory;
  private final Connection connection;

  private Mount(Path directory, Connection connection) {
    this.directory = directory;
    this.connection = connection;
  }

  /**
   * Mount options.
   *
   * @param source the name in mount tables; without commas
   * @param forOthers whether other users get access, subject to file modes
   * @param checksModes whether file modes also apply to the mounting user
   */
  public record Options(
      String source, Set<MountFlag> flags, boolean forOthers, boolean checksModes) {

    /** For files whose owners are foreign to the host, and so must grant no privileges. */
    public Options(String source, boolean isReadOnly, boolean forOthers) {
      this(
          source,
          isReadOnly
              ? EnumSet.of(MountFlag.NO_SETUID, MountFlag.NO_DEVICES, MountFlag.READ_ONLY)
              : EnumSet.of(MountFlag.NO_SETUID, MountFlag.NO_DEVICES),
          forOthers,
          forOthers);
    }
  }

  /** Mounts at an absolute, link-free path: directly as root, else through {@code fusermount3}. */
  public static Mount of(
      Path directory, FuseNode top, Options options, Problems problems, DiskServers servers)
      throws IOException {
    return of(directory, new TreeRequests(top, options.checksModes()), options, problems, servers);
  }

  /** Mounts a writable tree, and takes ownership of {@code requests}. */
  public static Mount of(
      Path directory, Requests requests, Options options, Problems problems, DiskServers servers)
      throws IOException {
    if (MountTable.has(directory)) {
      throw new LibraryException(directory + " is in use by another 'intarsia mount'");
    }
    int device;
    try (Native system = new Native()) {
      boolean isRoot = system.call(LibC.GETEUID) == 0;
      try {
        device =
            isRoot
                ? mount(system, directory, options)
                : Fusermount.mount(system, directory, options);
      } catch (IOException e) {
        boolean isUsable = Files.isDirectory(directory) && Files.isWritable(directory);
        throw isUsable ? new MountDeniedException(isRoot, e) : e;
      }
    }
    Connection connection = new Connection(device, requests, problems, servers);
    connection.start();
    return new Mount(directory, connection);
  }

  /** The options that {@code mount} and {@code fusermount3} have in common. */
  static String commonOptions(Options options) {
    return ",max_read="
        + Message.MAX_DATA
        + (options.forOthers() ? ",allow_other" : "")
        + (options.checksModes() ? ",default_permissions" : "");
  }

  private static int mount(Native system, Path directory, Options options) throws IOException {
    int device = system.require("/dev/fuse", LibC.OPEN, system.text("/dev/fuse"), 02 | 02000000);
    String data = "fd=" + device + ",rootmode=40000,user_id=0,group_id=0" + commonOptions(options);
    try {
      system.require(
          directory.toString(),
          LibC.MOUNT,
          system.text(options.source()),
          system.text(directory.toString()),
          system.text("fuse.intarsia"),
          options.flags().stream().mapToLong(flag -> flag.bit).sum(),
          system.text(data));
    } catch (IOException e) {
      system.closeDescriptor(device);
      throw e;
    }
    return device;
  }

  /** Raises the kernel's read-ahead to the largest request, if permitted. */
  public void readFarAhead() {
    try {
      Path settings = Path.of("/sys/class/bdi", MountTable.device(directory).orElse("unmounted"));
      Files.writeString(
          settings.resolve("read_ahead_kb"), Integer.toString(Message.MAX_DATA >> 10));
    } catch (IOException e) {
      return; // only root may, and not in every container
    }
  }

  /** Waits until the file system has been unmounted and all its files are closed. */
  public void awaitEnd() throws InterruptedException {
    connection.awaitEnd(FOREVER);
  }

  /** Unmounts, giving programs with open files a moment to finish. Writes are always synced. */
  @Override
  public void close() throws IOException {
    try {
      if (!connection.hasEnded()) {
        unmount(directory, true);
        connection.awaitEnd(GRACE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connection.close();
    }
  }

  /** Unmounts an absolute, link-free path; fails if it stays busy for three seconds. */
  public static void unmount(Path directory) throws IOException {
    MountInfo mount =
        MountTable.at(directory)
            .orElseThrow(() -> new LibraryException(directory + " is not an Intarsia mount point"));
    WHILE_BUSY.run(_ -> {
      unmount(directory, false);
      return directory;
    });
    if (MountHolder.find(mount.source(), other -> other.device().equals(mount.device())) == null) {
      ServerProcess.awaitExit(directory, Duration.ofMinutes(1));
    }
  }

  /** Unmounts the stale mount of a killed process from an absolute, link-free path. */
  public static void unmountDead(Path directory) throws IOException {
    boolean isDead;
    try (Native system = new Native()) {
      // statfs is the only query that the kernel never answers from its cache
      long path = system.text(directory.toString());
      long buffer = system.allocate(STATFS_BYTES).address();
      isDead = system.call(LibC.STATFS, path, buffer) == -Native.ENOTCONN;
    }
    if (isDead && MountTable.has(directory)) {
      unmount(directory, true);
    }
  }

  /** With {@code lazy}, unmounts lazily; open files remain usable. */
  private static void unmount(Path directory, boolean lazy) throws IOException {
    try (Native system = new Native()) {
      if (system.call(LibC.GETEUID) == 0) {
        system.require(
            directory.toString(),
            LibC.UMOUNT2,
            system.text(directory.toString()),
            lazy ? MNT_DETACH : 0);
      } else {
        Fusermount.unmount(directory, lazy);
      }
    }
  }
}
