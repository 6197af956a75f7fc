package io.intarsia.store.heal;

/**
 * How the blocks of a pack are dealt to stripes, such that neighbours are in different ones.
 *
 * @param blocks of the pack, at least 1
 * @param width blocks that are dealt before the first stripe gets another one; at most {@code
 *     blocks}
 */
record StripeLayout(int blocks, int width) {
  /** Bytes of a block; the last one of a pack is filled up with zeros. */
  static final int BLOCK = 4096;

  /** Blocks of the pack that a stripe has at most. */
  static final int ROWS = 247;

  /** The deal of a pack that was measured in so many sums. */
  static StripeLayout of(int blocks, int sums) {
    return new StripeLayout(blocks, Math.min(blocks, sums));
  }

  /** How many blocks a file has. */
  static long blocks(long length) {
    return Math.ceilDiv(length, BLOCK);
  }

  /** Rows that each column of the deal takes. */
  private int used() {
    return Math.ceilDiv(blocks, width);
  }

  int stripes() {
    return Math.ceilDiv(width, ROWS / used());
  }

  /** Parity blocks of each stripe: as many lost blocks can be solved for. */
  int parities() {
    return Math.min(Field.PARITY_BLOCKS, blocks);
  }

  int stripe(int block) {
    return block % width % stripes();
  }

  /** The row in its stripe. */
  int row(int block) {
    return block / width + shift(block % width);
  }

  /** The row in the stripe at which a column of the deal begins. */
  int shift(int column) {
    return column / stripes() * used();
  }
}
