package io.intarsia.library.checkin.base;

import io.intarsia.library.checkin.plan.ImagePlan;
import java.io.IOException;

/**
 * The ranges in which a disk is known to match a stored disk. It caches the last range of each
 * kind, since files are queried in disk order. Not thread-safe.
 */
public final class UnchangedRanges {

  /** Finds the first matching offset at or after the given one. */
  @FunctionalInterface
  public interface Search {
    long next(long offset) throws IOException;
  }

  private final Search changed;
  private final Search same;
  private final ImagePlan plan;
  private final long end;
  private long from;
  private long to;
  private long changedFrom;
  private long changedTo;

  /** Dropped ranges, and all bytes beyond {@code storedBytes}, also count as changed. */
  public UnchangedRanges(Search changed, Search same, ImagePlan plan, long storedBytes) {
    this.changed = changed;
    this.same = same;
    this.plan = plan;
    this.end = Math.min(storedBytes, plan.bytes().size());
  }

  /** Whether the whole range is unchanged. */
  boolean isSame(long start, long stop) throws IOException {
    return nextChanged(start) >= stop;
  }

  /** The number of bytes in a range that may differ. */
  long changedBytes(long start, long stop) throws IOException {
    long bytes = 0;
    for (long pos = nextChanged(start); pos < stop; ) {
      long changedEnd = Math.clamp(nextSame(pos), pos + 1, stop);
      bytes += changedEnd - pos;
      pos = changedEnd == stop ? stop : nextChanged(changedEnd);
    }
    return bytes;
  }

  /** The first offset at or after this one whose byte may differ, or the size of the disk. */
  public long nextChanged(long offset) throws IOException {
    if (offset >= end) {
      return offset;
    }
    if (offset < from || offset >= to) {
      from = offset;
      to = Math.min(end, Math.min(changed.next(offset), plan.nextDropped(offset)));
    }
    return to;
  }

  /** The first offset at or after this one whose byte is the same, or the size of the disk. */
  public long nextSame(long offset) throws IOException {
    if (offset >= changedFrom && offset < changedTo) {
      return changedTo;
    }
    long pos = offset;
    while (pos < end) {
      long unchanged = same.next(pos);
      pos = plan.nextKept(unchanged);
      if (pos == unchanged) {
        break;
      }
    }
    changedFrom = offset;
    changedTo = pos < end ? pos : plan.bytes().size();
    return changedTo;
  }
}
