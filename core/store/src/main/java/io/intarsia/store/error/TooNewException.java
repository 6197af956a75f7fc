package io.intarsia.store.error;

/** A file was written by a newer Intarsia, in a version of its format that this one cannot read. */
public final class TooNewException extends StoreException {
  private static final int MAX_NAME_LENGTH = 100;

  public TooNewException(String file, int found, int newestKnown) {
    this(
        file
            + " has format version "
            + found
            + ", but this program supports only versions up to "
            + newestKnown);
  }

  private TooNewException(String cause) {
    super(cause + ": use a newer version of Intarsia");
  }

  /** A record has a required field that this release does not know. */
  public static TooNewException ofField(String name) {
    String shown = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    return new TooNewException(
        "a record requires the field '" + shown + "', which this program does not support");
  }
}
