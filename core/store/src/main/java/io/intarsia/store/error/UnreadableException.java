package io.intarsia.store.error;

import java.io.IOException;

/**
 * The disk cannot read a file of the store. This is no {@link StoreException}: the bytes may become
 * readable again, so callers must not go on without them. Only in packs it counts as damage.
 */
public final class UnreadableException extends IOException {
  private static final long serialVersionUID = 1;

  private final String file;
  private final String what;

  /**
   * @param file relative to the store
   */
  public UnreadableException(String file, IOException cause) {
    this(file, "it cannot be read: " + cause.getMessage(), cause);
  }

  private UnreadableException(String file, String what, IOException cause) {
    super(
        file
            + ": "
            + what
            + "; if the error persists, copy the store without this file to a healthy disk and run"
            + " intarsia repair on the copy",
        cause);
    this.file = file;
    this.what = what;
  }

  /** What is wrong, without the file. */
  public String what() {
    return what;
  }

  /**
   * The same of a pack.
   *
   * @param frameOffset offset in bytes in the pack of the frame that was read, or -1
   */
  public DamagedException asDamage(long frameOffset) {
    DamagedException damage = new DamagedException(file, what, frameOffset, null);
    damage.initCause(this);
    return damage;
  }
}
