package io.intarsia.bytes.table;

import io.intarsia.bytes.LittleEndian;
import java.util.Arrays;

/** Byte strings in {@link ScratchLongs}. Not thread-safe. */
public final class ScratchBytes {
  private final ScratchLongs words = new ScratchLongs();
  private long end = 1;

  /** Stores a string and returns its handle, which is never 0. */
  public long add(byte[] bytes) {
    long handle = end;
    words.set(end++, bytes.length);
    for (int at = 0; at < bytes.length; at += Long.BYTES) {
      words.set(
          end++,
          at + Long.BYTES <= bytes.length
              ? LittleEndian.i64(bytes, at)
              : LittleEndian.i64(Arrays.copyOfRange(bytes, at, at + Long.BYTES), 0));
    }
    return handle;
  }

  public byte[] get(long handle) {
    byte[] bytes = new byte[(int) words.get(handle)];
    read(handle, 0, bytes, bytes.length);
    return bytes;
  }

  /** Copies part of a string to the start of an array. */
  public void read(long handle, int from, byte[] into, int length) {
    long word = 0;
    for (int i = 0; i < length; i++) {
      int at = from + i;
      if (i == 0 || at % Long.BYTES == 0) {
        word = words.get(handle + 1 + at / Long.BYTES);
      }
      into[i] = (byte) (word >>> (at % Long.BYTES * Byte.SIZE));
    }
  }

  /** Frees all strings. */
  public void clear() {
    words.clear();
    end = 1;
  }
}
