package io.intarsia.store.blob;

import io.intarsia.store.error.ChangedException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A read-modify-write of a small value. It is begun before the value is read, so it never
 * overwrites a newer value, even if the process has lost its lock without noticing.
 */
public record Replacement(BlobStore blobs, String key, long before) {
  /** Call this before reading the value. */
  public static Replacement begin(BlobStore blobs, String key) throws IOException {
    return new Replacement(blobs, key, Blobs.stampIfPresent(blobs, key));
  }

  /**
   * Durably writes the new value, or deletes it if {@code bytes} is null.
   *
   * @throws ChangedException if another process has changed the value
   */
  public void with(byte @Nullable [] bytes) throws IOException {
    if (!blobs.replace(key, before, bytes)) {
      throw new ChangedException(key);
    }
  }
}
