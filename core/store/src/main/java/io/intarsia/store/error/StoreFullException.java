package io.intarsia.store.error;

import java.io.IOException;

/** The store's file system is out of space or over quota. */
public final class StoreFullException extends StoreException {
  public StoreFullException(String file, IOException cause) {
    this(
        file,
        "remove versions that are no longer needed and run 'intarsia gc', which works even on a full disk",
        cause);
  }

  public StoreFullException(String file, String advice, IOException cause) {
    super("no space left for " + file + ": " + advice, cause);
  }
}
