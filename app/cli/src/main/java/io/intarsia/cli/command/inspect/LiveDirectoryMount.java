package io.intarsia.cli.command.inspect;

import io.intarsia.bytes.work.Waits;
import io.intarsia.fuse.kernel.StoreMounts;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Says where a store's live directory is in use, since it can be mounted only once. */
final class LiveDirectoryMount {
  private static final String RUNNING =
      "another 'intarsia mount --live' is already running for this store";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** A process that was just unmounted may take half a minute for its last checkpoint. */
  private static final int MAX_POLLS = 600;

  private LiveDirectoryMount() {}

  /**
   * @throws LibraryException if another process serves the directory
   */
  static void requireUnused(StoreMounts mounts) throws IOException {
    for (int i = 0; mounts.isServed(); i++) {
      List<Path> points = mounts.mountPoints();
      if (!points.isEmpty()) {
        throw new LibraryException(RUNNING + ", which is mounted on " + points.getFirst());
      }
      String holder = mounts.holder();
      if (holder != null) {
        throw new LibraryException(
            RUNNING
                + ". The directory is mounted in the namespace of "
                + holder
                + "; unmount it there, or stop that process");
      }
      if (i == MAX_POLLS) {
        throw new LibraryException(
            RUNNING
                + ". The directory was unmounted, but files in it are still open or being saved");
      }
      Waits.await("the previous mount", () -> Thread.sleep(POLL_INTERVAL));
    }
  }
}
