package io.intarsia.directory.files;

import io.intarsia.directory.names.Names;
import java.io.IOException;

/** The size of an open file, and when it was written: the names hear of it later. Thread-safe. */
final class Written {
  private long size;
  private long modified;

  /** Takes what is to be kept. */
  @FunctionalInterface
  interface Keeping {
    void keep(long size, long modified) throws IOException;
  }

  Written(long size) {
    this.size = size;
  }

  synchronized long size() {
    return size;
  }

  /** When it was written, or 0 if the names know that. */
  synchronized long modified() {
    return modified;
  }

  /** Something was written that ends there. */
  synchronized void upTo(long end) {
    size = Math.max(size, end);
    modified = Names.now();
  }

  synchronized void truncate(long to) {
    size = to;
    modified = Names.now();
  }

  synchronized void flush(Keeping names) throws IOException {
    if (modified != 0) {
      names.keep(size, modified);
      modified = 0;
    }
  }
}
