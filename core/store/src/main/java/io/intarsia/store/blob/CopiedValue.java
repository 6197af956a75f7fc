package io.intarsia.store.blob;

import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A small, changeable value with a spare copy. A value that is absent has no copy either, so the
 * loss of its file cannot pass for its absence. Changes need the commit lock.
 */
public record CopiedValue(BlobStore blobs, String key, String copy, int maxBytes, Format format) {
  /** Distinguishes an intact file from a damaged one. */
  @FunctionalInterface
  public interface Format {
    /** Throws {@link DamagedException} if the bytes of this file are damaged. */
    void check(String file, byte[] bytes) throws StoreException;
  }

  /** A file's bytes or its damage; neither if it does not exist. */
  private record State(byte @Nullable [] bytes, @Nullable DamagedException damage) {
    boolean exists() {
      return bytes != null || damage != null;
    }
  }

  /**
   * The checked bytes, taken from the copy if the file is missing; null if there is no value.
   *
   * @throws DamagedException if the file is damaged
   */
  public byte @Nullable [] read() throws IOException {
    byte[] bytes = read(key);
    return bytes == null ? read(copy) : bytes;
  }

  private byte @Nullable [] read(String file) throws IOException {
    try {
      byte[] bytes = Blobs.readAll(blobs, file, maxBytes);
      format.check(file, bytes);
      return bytes;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Throws if {@link #key} or {@link #copy} is damaged or of an unknown version. */
  public void check(String file) throws IOException {
    read(file);
  }

  private State state(String file) throws IOException {
    try {
      return new State(read(file), null);
    } catch (DamagedException e) {
      return new State(null, e);
    }
  }

  /**
   * Completes a replacement of {@link #key}. The old copy goes first: after a crash, it could
   * otherwise bring back a permission that this change revokes. It stays only if it is the last
   * intact file.
   *
   * @param bytes null to delete the value
   */
  public void replace(Replacement begun, byte @Nullable [] bytes) throws IOException {
    if (blobs.exists(copy) && (bytes == null || state(key).bytes() != null)) {
      blobs.delete(copy);
      blobs.sync(copy.substring(0, copy.lastIndexOf('/') + 1));
    }
    begun.with(bytes);
    try {
      if (bytes != null) {
        Blobs.write(blobs, copy, bytes);
      }
    } catch (StoreFullException e) {
      blobs.delete(copy); // the change is done, and verification adds the copy
    }
  }

  /** Writes the copy if an earlier release has created or changed the value without it. */
  public void updateCopy() throws IOException {
    byte[] bytes = state(key).bytes();
    State spare = state(copy);
    if (bytes != null && spare.damage() == null && !Arrays.equals(bytes, spare.bytes())) {
      Blobs.write(blobs, copy, bytes);
    }
  }

  /** The damage to both files. Needs no lock. */
  public List<DamagedException> damages() throws IOException {
    State spare = state(copy);
    State original = state(key);
    List<DamagedException> damages = new ArrayList<>();
    if (original.damage() != null) {
      damages.add(original.damage());
    } else if (spare.exists() && !original.exists() && blobs.exists(copy)) {
      damages.add(new DamagedException(key, "the file is missing"));
    }
    if (spare.damage() != null) {
      damages.add(spare.damage());
    }
    return damages;
  }

  /** Restores one file from the other, and returns its name; null if nothing was written. */
  public @Nullable String repair() throws IOException {
    byte[] bytes = state(key).bytes();
    State spare = state(copy);
    if (bytes == null && spare.bytes() != null) {
      Blobs.write(blobs, key, spare.bytes());
      return key;
    }
    if (bytes != null && spare.damage() != null) {
      Blobs.write(blobs, copy, bytes);
      return copy;
    }
    return null;
  }
}
