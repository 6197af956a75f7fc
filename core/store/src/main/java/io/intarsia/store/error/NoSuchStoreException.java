package io.intarsia.store.error;

import java.nio.file.Path;

/** There is no store in a directory. */
public final class NoSuchStoreException extends StoreException {
  public NoSuchStoreException(Path directory) {
    this(directory.toString());
  }

  /** Takes the display name of any kind of location. */
  public NoSuchStoreException(String place) {
    super("there is no store in " + place + ": run 'intarsia init' to create one");
  }
}
