package io.intarsia.bytes;

import java.io.IOException;
import java.util.Arrays;

/** Ranges of bytes in order, which neither overlap nor touch. */
public final class RangeList {
  private static final int FIRST_LENGTH = 16;

  /** Start and end of each in turn, ascending. */
  private long[] bounds = new long[FIRST_LENGTH];

  private int length;

  @FunctionalInterface
  public interface Visitor {
    void range(long from, long to) throws IOException;
  }

  public static RangeList of(long from, long to) {
    RangeList list = new RangeList();
    list.add(from, to);
    return list;
  }

  /** Adds a possibly empty range that does not start before the end of the previous one. */
  public void add(long from, long to) {
    if (from >= to) {
      return;
    }
    if (length > 0 && from <= bounds[length - 1]) {
      if (from < bounds[length - 1]) {
        throw new IllegalArgumentException(from + " is before " + bounds[length - 1]);
      }
      bounds[length - 1] = to;
      return;
    }
    if (length == bounds.length) {
      bounds = Arrays.copyOf(bounds, 2 * length);
    }
    bounds[length++] = from;
    bounds[length++] = to;
  }

  /** Sum of all ranges. */
  public long bytes() {
    long bytes = 0;
    for (int i = 0; i < length; i += 2) {
      bytes += bounds[i + 1] - bounds[i];
    }
    return bytes;
  }

  /** The first byte at or after an offset that is in a range, or {@code end} if there is none. */
  public long next(long offset, long end) {
    int range = boundAfter(offset);
    return range == length ? end : Math.min(end, Math.max(offset, bounds[range]));
  }

  /** Visits the parts of the ranges within {@code [from, to)}. */
  public void visit(long from, long to, Visitor visitor) throws IOException {
    for (int i = boundAfter(from); i < length && bounds[i] < to; i += 2) {
      visitor.range(Math.max(from, bounds[i]), Math.min(to, bounds[i + 1]));
    }
  }

  /** The ranges of this list minus those of another. */
  public RangeList without(RangeList other) {
    RangeList rest = new RangeList();
    for (int i = 0; i < length; i += 2) {
      long pos = bounds[i];
      for (int j = other.boundAfter(pos); j < other.length && pos < bounds[i + 1]; j += 2) {
        rest.add(pos, Math.min(bounds[i + 1], other.bounds[j]));
        pos = Math.max(pos, other.bounds[j + 1]);
      }
      rest.add(pos, bounds[i + 1]);
    }
    return rest;
  }

  /** The first byte at or after an offset that is outside all ranges. */
  public long nextOutside(long offset) {
    int range = boundAfter(offset);
    return range < length && bounds[range] <= offset ? bounds[range + 1] : offset;
  }

  /** Whether {@code [from, to)} overlaps any range. */
  public boolean overlaps(long from, long to) {
    int range = boundAfter(from);
    return range < length && bounds[range] < to;
  }

  public int count() {
    return length / 2;
  }

  /** Where a range begins; they are numbered from 0. */
  public long from(int range) {
    return bounds[2 * range];
  }

  /** Where a range ends. */
  public long to(int range) {
    return bounds[2 * range + 1];
  }

  /** Number of the first range that ends after an offset, or their count. */
  int firstEndingAfter(long offset) {
    return boundAfter(offset) / 2;
  }

  /** The part in {@code [from, to)}, with offsets relative to {@code from}. */
  public RangeList slice(long from, long to) {
    RangeList inside = new RangeList();
    for (int i = boundAfter(from); i < length && bounds[i] < to; i += 2) {
      inside.add(Math.max(from, bounds[i]) - from, Math.min(to, bounds[i + 1]) - from);
    }
    return inside;
  }

  /** The ranges with both ends moved outwards to multiples of a unit. */
  public RangeList widened(long unit) {
    RangeList wide = new RangeList();
    long end = 0;
    for (int i = 0; i < length; i += 2) {
      long from = Math.max(end, bounds[i] - bounds[i] % unit);
      end = Math.ceilDiv(bounds[i + 1], unit) * unit;
      wide.add(from, end);
    }
    return wide;
  }

  /** Index of the first range that ends after an offset. */
  private int boundAfter(long offset) {
    int found = Arrays.binarySearch(bounds, 0, length, offset);
    // ends are exclusive, so an odd insertion point is inside a range
    int next = found >= 0 ? found + 1 : -found - 1;
    return next % 2 == 0 ? next : next - 1;
  }
}
