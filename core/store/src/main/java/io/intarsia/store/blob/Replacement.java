package io.intarsia.store.blob;

import io.intarsia.store.error.ChangedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a small value by one that was made of it. Begun before the value is read, it replaces
 * that value or nothing, also where a process has lost its lock without noticing.
 */
public final class Replacement {
  private final BlobStore blobs;
  private final String key;
  private final long before;

  private Replacement(BlobStore blobs, String key, long before) {
    this.blobs = blobs;
    this.key = key;
    this.before = before;
  }

  /** Begins a replacement; the value is to be read after this. */
  public static Replacement begin(BlobStore blobs, String key) throws IOException {
    long before;
    try {
      before = blobs.stamp(key);
    } catch (NoSuchFileException e) {
      before = BlobStore.ABSENT;
    }
    return new Replacement(blobs, key, before);
  }

  /**
   * Puts the new value, durably.
   *
   * @param bytes null to delete the value
   * @throws ChangedException if another process has changed the value meanwhile
   */
  public void with(byte @Nullable [] bytes) throws IOException {
    if (!blobs.replace(key, before, bytes)) {
      throw new ChangedException(key);
    }
  }
}
