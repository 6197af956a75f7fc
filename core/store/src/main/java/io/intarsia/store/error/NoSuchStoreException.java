package io.intarsia.store.error;

/** There is no store in a directory. */
public final class NoSuchStoreException extends StoreException {
  /** Takes the display name of any kind of location. */
  public NoSuchStoreException(String place) {
    super("there is no store in " + place + ": run 'intarsia init' to create one");
  }
}
