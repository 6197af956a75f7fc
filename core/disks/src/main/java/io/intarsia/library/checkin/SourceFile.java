package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.FileState;
import io.intarsia.bytes.file.OpenForWriting;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.TemporaryFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The source file of a check-in, monitored for changes while it is read. Standard input is first
 * copied to a temporary file.
 */
record SourceFile(ByteSource source, GivenImage.Check unchanged) implements AutoCloseable {
  private static final Duration WRITER_GRACE = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** Opens a non-empty file or device, which must have no writer unless {@code ignoreWriters}. */
  static SourceFile open(Path file, boolean ignoreWriters) throws IOException {
    if (!Files.exists(file)) {
      throw new LibraryException("'" + file + "' does not exist");
    }
    if (Files.isDirectory(file)) {
      throw new LibraryException(
          "'" + file + "' is a directory; specify a disk image file or a block device");
    }
    if (!Files.isReadable(file)) {
      throw new LibraryException("'" + file + "' cannot be read; check its permissions");
    }
    if (!ignoreWriters && staysOpenForWriting(file)) {
      throw new LibraryException(
          "'"
              + file
              + "' is mounted or open for writing by another program, such as a running VM; unmount"
              + " it or stop that program, or add --force if nothing is writing to it");
    }
    if (Files.isRegularFile(file) && Files.size(file) == 0) {
      throw new LibraryException("'" + file + "' is empty; specify a disk image or a block device");
    }
    FileSource opened = FileSource.open(file);
    FileState before = opened.state();
    return new SourceFile(opened, () -> requireUnchanged(opened, before, ignoreWriters));
  }

  /** The kernel closes the file of a loop device a moment after it was unmounted. */
  private static boolean staysOpenForWriting(Path file) throws IOException {
    long end = System.nanoTime() + WRITER_GRACE.toNanos();
    while (OpenForWriting.isOpenForWriting(file)) {
      if (System.nanoTime() > end) {
        return true;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return false;
  }

  /** Spools a non-empty stream to a new sparse file, which is closed with this or on failure. */
  static SourceFile spool(InputStream in, TemporaryFile file) throws IOException {
    ByteSource disk = SpooledDisk.write(in, file, "standard input", Progress.none());
    return new SourceFile(disk, () -> {});
  }

  /** Throws {@link LibraryException} if the file has changed since it was opened. */
  void requireUnchanged() throws IOException {
    unchanged.run();
  }

  private static void requireUnchanged(FileSource file, FileState before, boolean ignoreWriters)
      throws IOException {
    if (!file.state().equals(before)
        || (!ignoreWriters && OpenForWriting.isOpenForWriting(file.path()))) {
      throw new LibraryException(
          file.description()
              + " changed while it was being read; nothing was checked in. Stop the program that"
              + " is writing to it and try again");
    }
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
