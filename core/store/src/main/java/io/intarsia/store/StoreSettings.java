package io.intarsia.store;

/**
 * The settings of a store. Changing them does not affect stored data.
 *
 * @param options sizes and level for new data; the chunk size is that of the store header
 * @param gc when and how thoroughly gc runs
 * @param checksFrames whether each frame is decompressed and compared before it is written
 * @param heals whether parity is written for packs
 * @param accessOfAll the permission of all users on new images: 0 none, 1 read, 2 write; not
 *     enforced by the store itself
 * @param readCacheBytes the size of this host's read cache: 0 chooses it by the free space, and -1
 *     turns the cache off; only {@code Library} reads and changes it
 * @param acceptsDecrypted whether this store, if it is not encrypted, takes copies of encrypted
 *     stores and disks; not enforced by the store itself
 */
public record StoreSettings(
    StoreOptions options,
    GcPolicy gc,
    boolean checksFrames,
    boolean heals,
    int accessOfAll,
    long readCacheBytes,
    boolean acceptsDecrypted) {
  public StoreSettings {
    if (readCacheBytes < -1) {
      throw new IllegalArgumentException("invalid size of the read cache: " + readCacheBytes);
    }
    if (accessOfAll < 0 || accessOfAll > 2) {
      throw new IllegalArgumentException(
          "the default access level must be 0 to 2, not " + accessOfAll);
    }
  }

  /** Accepts no decrypted data. */
  public StoreSettings(
      StoreOptions options,
      GcPolicy gc,
      boolean checksFrames,
      boolean heals,
      int accessOfAll,
      long readCacheBytes) {
    this(options, gc, checksFrames, heals, accessOfAll, readCacheBytes, false);
  }

  /** Chooses the size of the read cache automatically. */
  public StoreSettings(
      StoreOptions options, GcPolicy gc, boolean checksFrames, boolean heals, int accessOfAll) {
    this(options, gc, checksFrames, heals, accessOfAll, 0);
  }

  /** These settings with another {@link #readCacheBytes}. */
  public StoreSettings withReadCacheBytes(long bytes) {
    return new StoreSettings(
        options, gc, checksFrames, heals, accessOfAll, bytes, acceptsDecrypted);
  }

  /** Makes new images private to their owners. */
  public StoreSettings(StoreOptions options, GcPolicy gc, boolean checksFrames, boolean heals) {
    this(options, gc, checksFrames, heals, 0);
  }

  /** Enables parity. */
  public StoreSettings(StoreOptions options, GcPolicy gc, boolean checksFrames) {
    this(options, gc, checksFrames, true);
  }

  /** Enables frame checks. */
  public StoreSettings(StoreOptions options, GcPolicy gc) {
    this(options, gc, true, true);
  }

  /** The initial settings of a store. */
  static StoreSettings first(StoreHeader header) {
    return new StoreSettings(header.options(), GcPolicy.DEFAULT);
  }

  /** Returns a copy in which gc keeps removed versions for so many days; 0 frees them at once. */
  public StoreSettings withUndeleteDays(int days) {
    GcPolicy changed = new GcPolicy(gc.rewriteBelow(), gc.slack(), gc.auto(), gc.keepDays(), days);
    return new StoreSettings(
        options, changed, checksFrames, heals, accessOfAll, readCacheBytes, acceptsDecrypted);
  }
}
