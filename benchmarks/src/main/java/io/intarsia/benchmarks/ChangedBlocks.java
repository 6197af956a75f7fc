package io.intarsia.benchmarks;

import io.intarsia.library.checkin.ChangedRanges;
import java.util.BitSet;

/** The changed blocks of a disk, by their numbers. */
record ChangedBlocks(BitSet changed, long sizeBytes) implements ChangedRanges {
  static final int BYTES = 4 << 10;

  @Override
  public long nextChanged(long offset) {
    int next = changed.nextSetBit((int) (offset / BYTES));
    return next < 0 ? sizeBytes : Math.max(offset, (long) next * BYTES);
  }

  @Override
  public long nextSame(long offset) {
    int next = changed.nextClearBit((int) (offset / BYTES));
    return Math.min(sizeBytes, Math.max(offset, (long) next * BYTES));
  }
}
