package io.intarsia.formats.filesystem;

import io.intarsia.formats.filesystem.FileSystem.RangeVisitor;
import java.io.IOException;
import java.util.BitSet;

/** Merges ascending free ranges, or the clear bits of bitmaps, into maximal ranges. */
public final class FreeRanges {
  private final ExtentJoiner joiner;

  public FreeRanges(RangeVisitor visitor) {
    this.joiner = new ExtentJoiner(free -> visitor.range(free.diskOffset(), free.length()));
  }

  /** Adds the bytes {@code [from, to)}, if there are any. */
  public void add(long from, long to) throws IOException {
    if (from < to) {
      joiner.add(from, to - from, Extent.Kind.PLAIN, from);
    }
  }

  /**
   * Adds the free units in a bitmap of the bytes {@code [from, to)}, whose last unit may be short.
   * Returns the number of clear bits.
   */
  public long addClear(BitSet used, long from, long to, long unitBytes) throws IOException {
    int count = (int) Math.ceilDiv(to - from, unitBytes);
    long clear = 0;
    for (int start = used.nextClearBit(0); start < count; ) {
      int next = used.nextSetBit(start);
      int end = next < 0 ? count : Math.min(next, count);
      add(from + start * unitBytes, Math.min(to, from + end * unitBytes));
      clear += end - start;
      start = used.nextClearBit(end);
    }
    return clear;
  }

  /** Emits the last range. */
  public void finish() throws IOException {
    joiner.finish();
  }
}
