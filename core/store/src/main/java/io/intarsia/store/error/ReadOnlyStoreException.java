package io.intarsia.store.error;

import java.nio.file.Path;

/** This process cannot write to the store. */
public final class ReadOnlyStoreException extends StoreException {
  public ReadOnlyStoreException(Path store) {
    super(
        "the store "
            + store
            + " is read-only: its directory is not writable or is on a read-only file system");
  }
}
