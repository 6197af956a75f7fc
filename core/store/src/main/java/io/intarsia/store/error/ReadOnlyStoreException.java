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

  private ReadOnlyStoreException(String message) {
    super(message);
  }

  public static ReadOnlyStoreException ofMirror(String name) {
    return new ReadOnlyStoreException(
        name
            + " is a mirror, which is read-only; to make changes, download it with 'intarsia --store DIR mirror --restore REMOTE'");
  }
}
