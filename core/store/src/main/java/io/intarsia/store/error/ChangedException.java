package io.intarsia.store.error;

/** Another process changed a value of the store while this one worked on it. */
public final class ChangedException extends StoreException {
  public ChangedException(String file) {
    super("another process changed " + file + " concurrently, so nothing was written; try again");
  }
}
