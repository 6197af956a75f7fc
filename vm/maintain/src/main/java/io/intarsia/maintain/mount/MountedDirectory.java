package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.mount.HostMounts.Mounted;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A live image mounted by another process, which shows its partitions in {@code parts}. */
public record MountedDirectory(Path path, String live, Path parts) {
  static final String LIVE = "live/";
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_PAUSES = 1200;

  /** Takes an absolute, link-free path; returns null unless a live image is mounted there. */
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

  /** Unmounts everything and waits for the writes to reach the live image; fails if busy. */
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
