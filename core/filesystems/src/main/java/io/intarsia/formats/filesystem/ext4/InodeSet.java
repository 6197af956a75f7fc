package io.intarsia.formats.filesystem.ext4;

/** A bit set of inode numbers. Racing additions may be lost, which only repeats some work. */
final class InodeSet {
  /** 2 MiB of bits; numbers past them are always new. */
  private static final int MAX_BITS = 1 << 24;

  private final long[] bits;

  InodeSet(long count) {
    this.bits = new long[(int) (Math.min(count, MAX_BITS) / Long.SIZE + 1)];
  }

  /** Adds a number, and returns whether it was absent. */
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
