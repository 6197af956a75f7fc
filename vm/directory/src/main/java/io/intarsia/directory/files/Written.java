package io.intarsia.directory.files;

import io.intarsia.directory.names.Names;
import java.io.IOException;

/** The size and modification time of an open file, not yet in the database. Thread-safe. */
final class Written {
  private long size;
  private long modified;
  private boolean isResized;

  @FunctionalInterface
  interface Sink {
    void accept(long size, long modified) throws IOException;
  }

  Written(long size) {
    this.size = size;
  }

  synchronized long size() {
    return size;
  }

  /** The modification time, or 0 if the database has it. */
  synchronized long modified() {
    return modified;
  }

  /** Whether the database may have another size. */
  synchronized boolean isResized() {
    return isResized;
  }

  /** Records a write that ends at this offset; returns whether the file has grown. */
  synchronized boolean upTo(long end) {
    boolean grows = end > size;
    isResized |= grows;
    size = Math.max(size, end);
    modified = Names.now();
    return grows;
  }

  synchronized void truncate(long to) {
    isResized = true;
    size = to;
    modified = Names.now();
  }

  synchronized void flush(Sink names) throws IOException {
    if (modified != 0) {
      names.accept(size, modified);
      modified = 0;
      isResized = false;
    }
  }
}
