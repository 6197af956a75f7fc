package io.intarsia.bytes;

import java.util.Arrays;

/** Finds runs of zeros. */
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
}
