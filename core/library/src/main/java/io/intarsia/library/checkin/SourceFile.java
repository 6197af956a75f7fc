package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.FileSource;
import io.intarsia.bytes.FileState;
import io.intarsia.bytes.OpenForWriting;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.TemporaryFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The source file of a check-in, monitored for changes while it is read. Standard input is first
 * copied to a temporary file.
 */
final class SourceFile implements AutoCloseable {
  private static final Duration WRITER_MAY_CLOSE = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final ByteSource source;

  /** Null for standard input. */
  private final @Nullable FileSource file;

  private final @Nullable FileState before;
  private final boolean ignoreWriters;
  private final GivenImage.Check unchanged;

  private SourceFile(ByteSource source, @Nullable FileSource file, boolean ignoreWriters)
      throws IOException {
    this(source, file, ignoreWriters, () -> {});
  }

  private SourceFile(
      ByteSource source,
      @Nullable FileSource file,
      boolean ignoreWriters,
      GivenImage.Check unchanged)
      throws IOException {
    this.unchanged = unchanged;
    this.source = source;
    this.file = file;
    this.before = file == null ? null : file.state();
    this.ignoreWriters = ignoreWriters;
  }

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
    return new SourceFile(opened, opened, ignoreWriters);
  }

  /** The kernel closes the file of a loop device a moment after it was unmounted. */
  private static boolean staysOpenForWriting(Path file) throws IOException {
    long end = System.nanoTime() + WRITER_MAY_CLOSE.toNanos();
    while (OpenForWriting.isOpenForWriting(file)) {
      if (System.nanoTime() > end) {
        return true;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    return false;
  }

  /** Spools a non-empty stream to a new sparse file, which is closed with this or on failure. */
  static SourceFile spool(InputStream in, TemporaryFile file) throws IOException {
    ByteSource disk = SpooledDisk.write(in, file, "standard input", Progress.none());
    return new SourceFile(disk, null, false);
  }

  /** A file that the caller monitors for changes. */
  static SourceFile given(ByteSource file, GivenImage.Check unchanged) throws IOException {
    return new SourceFile(file, null, false, unchanged);
  }

  ByteSource source() {
    return source;
  }

  /** Throws {@link LibraryException} if the file has changed since it was opened. */
  void requireUnchanged() throws IOException {
    unchanged.run();
    if (file != null
        && (!file.state().equals(before)
            || (!ignoreWriters && OpenForWriting.isOpenForWriting(file.path())))) {
      throw new LibraryException(
          source.description()
              + " changed while it was read; nothing was checked in. Stop the program that is"
              + " writing to it and try again");
    }
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
