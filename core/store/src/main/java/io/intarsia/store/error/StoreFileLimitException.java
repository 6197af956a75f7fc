package io.intarsia.store.error;

import java.io.IOException;

/** A file of the store would be larger than this process, or the file system, may make one. */
public final class StoreFileLimitException extends StoreException {
  public StoreFileLimitException(String file, IOException cause) {
    super(
        "the store's file "
            + file
            + " would be larger than is allowed here: raise the limit (ulimit -f), or keep the"
            + " store on a file system for larger files",
        cause);
  }
}
