package io.intarsia.store.record;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.error.DamagedException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The files of consecutive records in a {@link Checkpoint}, each after its length. */
public final class RecordBundle {
  /** A bundle ends early, before the record that would exceed this. */
  static final int MAX_BYTES = 16 << 20;

  private final int first;
  private final byte[] bytes;

  /** Where each entry starts, and where the last one ends. */
  private final int[] offsets;

  RecordBundle(String file, int first, int maxCount, byte[] bytes) throws DamagedException {
    int[] found = new int[maxCount + 1];
    int count = 0;
    while (found[count] < bytes.length) {
      int at = found[count];
      int room = bytes.length - at - Integer.BYTES;
      if (count == maxCount || room < 0 || LittleEndian.u32(bytes, at) > room) {
        throw new DamagedException(file, "a length or count is out of range");
      }
      found[++count] = at + Integer.BYTES + LittleEndian.i32(bytes, at);
    }
    this.first = first;
    this.bytes = bytes;
    this.offsets = Arrays.copyOf(found, count + 1);
  }

  /** Checks and parses the untrusted bytes of a part. */
  public static RecordBundle of(Checkpoint.Part part, byte[] bytes) throws DamagedException {
    if (!Checkpoint.digest(bytes).equals(part.digest())) {
      throw new DamagedException(part.file(), "checksum mismatch");
    }
    return new RecordBundle(part.file(), part.first(), part.count(), bytes);
  }

  /** The encoding, which must not be modified. */
  public byte[] bytes() {
    return bytes;
  }

  public int first() {
    return first;
  }

  /** The number of the first record after this bundle. */
  public int end() {
    return first + offsets.length - 1;
  }

  /** A record's file, still sealed and unchecked; null if the bundle lacks it. */
  public byte @Nullable [] file(long number) {
    if (number < first || number >= end()) {
      return null;
    }
    int index = (int) (number - first);
    return Arrays.copyOfRange(bytes, offsets[index] + Integer.BYTES, offsets[index + 1]);
  }
}
