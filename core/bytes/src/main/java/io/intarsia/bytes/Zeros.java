package io.intarsia.bytes;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Finds and writes runs of zeros. */
public final class Zeros {
  /** Small enough to stay in the processor's first cache. */
  private static final byte[] ZEROS = new byte[4096];

  private Zeros() {}

  public static boolean isZero(byte[] bytes, int offset, int length) {
    // Array comparison is a vectorized intrinsic, so it needs no JIT warm-up.
    int end = offset + length;
    for (int from = offset; from < end; from += ZEROS.length) {
      int to = Math.min(from + ZEROS.length, end);
      if (!Arrays.equals(bytes, from, to, ZEROS, 0, to - from)) {
        return false;
      }
    }
    return true;
  }

  /** Zeroes a range of a buffer, whose position stays. */
  public static void fill(ByteBuffer buffer, int index, int length) {
    for (int done = 0; done < length; done += ZEROS.length) {
      buffer.put(index + done, ZEROS, 0, Math.min(ZEROS.length, length - done));
    }
  }
}
