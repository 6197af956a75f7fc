package io.intarsia.formats.filesystem.ext4;

/**
 * Numbers of inodes that something was done for, so that it is done about once: a bit each. Where
 * two threads add numbers at the same time, one may be lost, and is then new once more.
 */
final class InodeSet {
  /** 2 MiB of bits; numbers past them are always new. */
  private static final int MAX_BITS = 1 << 24;

  private final long[] bits;

  /**
   * @param count of the file system's inodes
   */
  InodeSet(long count) {
    this.bits = new long[(int) (Math.min(count, MAX_BITS) / Long.SIZE + 1)];
  }

  /** Whether the number was not there. */
  boolean add(long number) {
    if (number / Long.SIZE >= bits.length) {
      return true;
    }
    int word = (int) (number / Long.SIZE);
    long before = bits[word];
    long after = before | 1L << number;
    bits[word] = after;
    return after != before;
  }
}
