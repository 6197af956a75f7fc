package io.intarsia.library.checkout;

import io.intarsia.bytes.file.DiskUse;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Keeps commands from replacing or overwriting a disk that is in use. */
public final class OutputGuard {
  /** udev opens a device briefly after each write, and loop devices detach asynchronously. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int SECTOR_BYTES = 512;

  private OutputGuard() {}

  /** Throws {@link LibraryException} if a path that is about to be written is in use. */
  public static void requireUnused(Path path) throws IOException {
    boolean readersCount = mayBeDisk(path);
    long end = System.nanoTime() + GRACE.toNanos();
    for (String use; (use = DiskUse.of(path, readersCount)) != null; ) {
      if (System.nanoTime() - end > 0) {
        throw inUse(path, use);
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** The error for a disk that is in use, where {@code use} says how. */
  public static LibraryException inUse(Path path, String use) {
    return new LibraryException(
        "'"
            + path
            + "' is "
            + (Files.isRegularFile(path) ? "" : "mounted or ")
            + "in use by another program ("
            + use
            + "); stop the program or VM that is using it, and try again");
  }

  /** A backing file is only read, so its readers matter. Those of a report or a table do not. */
  private static boolean mayBeDisk(Path path) {
    if (!Files.isRegularFile(path)) {
      return false;
    }
    try (FileSource file = FileSource.open(path)) {
      return file.size() > 0
          && (file.size() % SECTOR_BYTES == 0
              || !ContainerSignatures.recognise(file).equals("raw"));
    } catch (IOException e) {
      return true;
    }
  }
}
