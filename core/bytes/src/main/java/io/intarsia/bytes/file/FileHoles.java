package io.intarsia.bytes.file;

import io.intarsia.bytes.HoleCache;
import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;

/**
 * Finds holes with {@code SEEK_DATA} and {@code SEEK_HOLE}, on its own lazily opened descriptor
 * because they move the position. Without reliable support, there are no holes. Thread-safe.
 */
final class FileHoles implements HoleCache.Finder, AutoCloseable {
  private static final int NOT_OPEN = -1;

  private final Path path;
  private final long size;
  private final FileState expected;
  private int descriptor = NOT_OPEN;
  private boolean reliable;
  private boolean closed;

  /** The path must still lead to the {@code expected} file on first use. */
  FileHoles(Path path, long size, FileState expected) {
    this.path = path;
    this.size = size;
    this.expected = expected;
  }

  @Override
  public synchronized HoleCache.Run find(long offset) throws IOException {
    open();
    if (!reliable) {
      return new HoleCache.Run(0, size, false);
    }
    long data = Linux.lseek(descriptor, offset, Linux.SEEK_DATA);
    if (data > offset || data == -Linux.ENXIO) {
      return new HoleCache.Run(offset, data < 0 ? size : Math.min(data, size), true);
    }
    if (data == -Linux.EINVAL || data == -Linux.EOPNOTSUPP) {
      return new HoleCache.Run(0, size, false);
    }
    long hole = data < 0 ? data : Linux.lseek(descriptor, offset, Linux.SEEK_HOLE);
    if (hole < 0 && hole != -Linux.ENXIO) {
      throw Linux.failure("finding holes in " + path, hole);
    }
    return new HoleCache.Run(offset, hole <= offset ? size : Math.min(hole, size), false);
  }

  private void open() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    if (descriptor == NOT_OPEN) {
      int opened = Linux.open(path, 0);
      if (opened < 0) {
        throw Linux.failure("opening " + path, opened);
      }
      try {
        FileState.of(path).requireSameFile(expected, path);
      } catch (IOException e) {
        Linux.close(opened);
        throw e;
      }
      descriptor = opened;
      reliable = HostFileSystem.hasReliableHoles(Linux.fileSystemType(opened));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (descriptor != NOT_OPEN) {
      Linux.close(descriptor);
      descriptor = NOT_OPEN;
    }
  }
}
