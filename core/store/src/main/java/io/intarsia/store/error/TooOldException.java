package io.intarsia.store.error;

/** A file is in a version of its format that this Intarsia no longer reads. */
public final class TooOldException extends StoreException {
  public TooOldException(String file, int found, int oldestKnown) {
    super(
        file
            + " has format version "
            + found
            + ", but this program supports only version "
            + oldestKnown
            + " and later: use an older version of Intarsia");
  }
}
