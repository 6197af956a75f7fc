package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import java.io.IOException;

/**
 * The settings of a store, which may change at any time. Stored data stays as it is.
 *
 * @param options sizes and level for what is written from now on; the chunk size is that of the
 *     store header
 * @param gc when and how thoroughly gc works
 * @param checksFrames whether each compressed frame is decompressed and compared before it is
 *     written
 * @param heals whether packs get measurements from which they can be healed
 * @param accessOfAll what all users may do with images that are new: 0 nothing, 1 read, 2 write;
 *     the store only remembers it
 */
public record StoreSettings(
    StoreOptions options, GcPolicy gc, boolean checksFrames, boolean heals, int accessOfAll) {
  public StoreSettings {
    if (accessOfAll < 0 || accessOfAll > 2) {
      throw new IllegalArgumentException(
          "the default access level must be 0 to 2, not " + accessOfAll);
    }
  }

  /** Settings with which new images are for their owners. */
  public StoreSettings(StoreOptions options, GcPolicy gc, boolean checksFrames, boolean heals) {
    this(options, gc, checksFrames, heals, 0);
  }

  /** Settings with which packs are measured. */
  public StoreSettings(StoreOptions options, GcPolicy gc, boolean checksFrames) {
    this(options, gc, checksFrames, true);
  }

  /** Settings with which frames are checked. */
  public StoreSettings(StoreOptions options, GcPolicy gc) {
    this(options, gc, true, true);
  }

  /**
   * The settings in force.
   *
   * @throws io.intarsia.store.error.DamagedException if their file is damaged
   */
  public static StoreSettings read(BlobStore blobs, StoreHeader header) throws IOException {
    return StoreSettingsFile.read(blobs, header);
  }

  /** Those that a store has as long as none were changed. */
  static StoreSettings first(StoreHeader header) {
    return new StoreSettings(header.options(), GcPolicy.DEFAULT);
  }
}
