package io.intarsia.store.error;

import java.io.IOException;

/**
 * An I/O error while reading a file of the store. This is not a {@link StoreException}: the error
 * may be transient, so callers must not skip the file. It counts as damage only in packs.
 */
public final class UnreadableException extends IOException {
  private final String file;
  private final String what;

  public UnreadableException(String file, IOException cause) {
    this(file, "read error: " + cause.getMessage(), cause);
  }

  private UnreadableException(String file, String what, IOException cause) {
    super(
        file
            + ": "
            + what
            + "; if the error persists, copy the rest of the store to a healthy disk and run 'intarsia repair' on the copy",
        cause);
    this.file = file;
    this.what = what;
  }

  public String what() {
    return what;
  }

  /** Converts to damage of the pack's frame at this byte offset, or -1 if there is no frame. */
  public DamagedException asDamage(long frameOffset) {
    DamagedException damage = new DamagedException(file, what, frameOffset, null);
    damage.initCause(this);
    return damage;
  }
}
