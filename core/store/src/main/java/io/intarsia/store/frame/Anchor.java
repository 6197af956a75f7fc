package io.intarsia.store.frame;

import io.intarsia.bytes.Zeros;

/**
 * A short hash of a chunk's first block. It lets a check-in find stored data that has moved or was
 * chunked differently. It is only a hint: the caller compares bytes.
 */
public final class Anchor {
  public static final int BLOCK = 4096;

  public static final long NONE = 0;

  private Anchor() {}

  public static boolean isOf(byte[] bytes, int offset, int length) {
    return length >= BLOCK && !Zeros.isZero(bytes, offset, BLOCK);
  }

  /** The anchor of the chunks that begin with the block at {@code offset}, which is not zeros. */
  public static long ofBlock(byte[] bytes, int offset) {
    long hash = TwinCrc.of(bytes, offset, BLOCK);
    return hash == NONE ? 1 : hash;
  }
}
