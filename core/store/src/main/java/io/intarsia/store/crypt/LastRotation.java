package io.intarsia.store.crypt;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * Records which removals of keys precede the last rotation. It is written first, so it may name a
 * data key that was never made. Specified in docs/internals/formats/encryption.md.
 */
public final class LastRotation {
  public static final String KEY = "key-rotation";

  private static final int LENGTH = 2 * Integer.BYTES;

  private LastRotation() {}

  /** Call under the commit lock, before these keys are rotated. */
  static void begin(BlobStore sealed, KeyRing.Opened keys, int remainingSlots) throws IOException {
    byte[] bytes = new byte[LENGTH];
    LittleEndian.put32(bytes, 0, keys.set().epoch() + 1);
    LittleEndian.put32(bytes, Integer.BYTES, removals(keys.file(), remainingSlots));
    Blobs.write(sealed, KEY, bytes);
  }

  /** False if the last rotation made no data key, or a removed key may know the newest one. */
  static boolean isSufficient(BlobStore sealed, KeyRing.Opened keys) throws IOException {
    int removals = removals(keys.file(), keys.file().slots().size());
    try {
      byte[] bytes = Blobs.readAll(sealed, KEY, LENGTH);
      return bytes.length == LENGTH
          && LittleEndian.i32(bytes, 0) <= keys.set().epoch()
          && LittleEndian.i32(bytes, Integer.BYTES) == removals;
    } catch (NoSuchFileException e) {
      return removals == 0;
    } catch (DamagedException | EOFException e) {
      DebugLog.ignored("the record of the last key rotation is damaged", e);
      return false; // the next rotation replaces it
    }
  }

  /** Slot IDs start at 1, and are never reused. */
  private static int removals(KeyFile file, int slots) {
    return file.nextSlotId() - 1 - slots;
  }
}
