package io.intarsia.store.error;

import java.io.IOException;

/** A file of the store would exceed the size limit of the process or the file system. */
public final class StoreFileLimitException extends StoreException {
  public StoreFileLimitException(String file, IOException cause) {
    super(
        "the store file "
            + file
            + " would exceed the file size limit: raise the limit (ulimit -f), or move the store"
            + " to a file system that supports larger files",
        cause);
  }
}
