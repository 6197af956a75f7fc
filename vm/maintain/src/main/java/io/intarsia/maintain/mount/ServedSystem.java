package io.intarsia.maintain.mount;

import io.intarsia.bytes.file.MountInfo;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.kernel.Problems;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.host.HostCommand;
import io.intarsia.maintain.host.HostUser;
import io.intarsia.maintain.host.WorkDirectory;
import io.intarsia.maintain.system.MachineId;
import io.intarsia.maintain.system.OpenSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Shows an opened system's files to the host's programs, as {@code guestmount} does. The host's
 * kernel sees no file system of the image, and {@linkplain GuestLinks no link} that leaves it.
 */
public final class ServedSystem {
  /** Precedes the live image's name in the host's mount table. */
  private static final String SOURCE = "rw/";

  private ServedSystem() {}

  /** Root's mount is for all users, subject to file modes. Anyone else's is private. */
  static Mount mount(OpenSystem system, String live, Path directory, Problems problems)
      throws IOException {
    Mount.Options options = new Mount.Options(SOURCE + live, false, HostUser.isRoot());
    // It reads from the back end, which has registered its own server with the store.
    return Mount.of(
        directory, new ServedRequests(system, HostUser.id()), options, problems, new DiskServers());
  }

  /** The live image whose files are mounted at an absolute, link-free path; null for none. */
  public static @Nullable String liveImageAt(Path directory) throws IOException {
    return MountInfo.list().stream()
        .filter(mount -> mount.mountPoint().equals(directory.toString()))
        .map(MountInfo::source)
        .filter(source -> source.startsWith(SOURCE))
        .map(source -> source.substring(SOURCE.length()))
        .findAny()
        .orElse(null);
  }

  /**
   * Makes the process that serves a directory write everything to its live image.
   *
   * @throws IOException if any write has been lost, or the process has died
   */
  public static void save(Path directory) throws IOException {
    try (FileChannel root = FileChannel.open(directory)) {
      root.force(true);
    }
  }

  /**
   * Runs a host program in the system's root directory, and returns its exit status.
   *
   * @param redirectsOutput whether to redirect standard output to standard error
   * @throws LibraryException if the back end has failed, whatever the program made of that
   */
  public static int run(
      OpenSystem system, String live, List<String> command, boolean redirectsOutput)
      throws IOException {
    MachineId machine = new MachineId(system.files());
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    int status;
    try (WorkDirectory work = WorkDirectory.create();
        Mount _ = mount(system, live, work.root(), (_, e) -> failure.compareAndSet(null, e))) {
      status = new HostCommand(work.root(), command).run(redirectsOutput);
    }
    Throwable first = failure.get();
    if (first != null) {
      throw new LibraryException(String.valueOf(first.getMessage()), first);
    }
    machine.restoreDbus();
    return status;
  }
}
