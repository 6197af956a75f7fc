package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.mount.HostMounts.Mounted;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A directory at which a process shows the files of a live image, as another process sees it.
 *
 * @param live name of the live image
 * @param parts directory in which that process shows its partitions
 */
public record MountedDirectory(Path path, String live, Path parts) {
  static final String LIVE = "live/";
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_PAUSES = 1200;

  /**
   * What is mounted at a directory; null if that is nothing of a live image.
   *
   * @param directory absolute, without symbolic links
   */
  public static @Nullable MountedDirectory find(Path directory) throws IOException {
    for (Mounted mounted : HostMounts.those(each -> each.directory().equals(directory))) {
      Path file = mounted.backingFile();
      Path parts = file == null ? null : file.getParent();
      for (Mounted shown : HostMounts.those(each -> each.directory().equals(parts))) {
        if (parts != null && shown.source().startsWith(LIVE)) {
          return new MountedDirectory(directory, shown.source().substring(LIVE.length()), parts);
        }
      }
    }
    return null;
  }

  /**
   * Unmounts all that is mounted there, and returns when the live image has all that was written.
   *
   * @throws LibraryException if a file in it is in use
   */
  public void unmount() throws IOException {
    SecurityLabels.renew(path, parts.resolveSibling(WorkDirectory.LOCK));
    for (Mounted mounted : HostMounts.below(path)) {
      HostMounts.end(mounted);
    }
    for (int i = 0; !HostMounts.below(parts).isEmpty(); i++) {
      if (i == MAX_PAUSES) {
        throw new LibraryException(
            path + " is unmounted, but the process that serves '" + live + "' has not exited");
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }
}
