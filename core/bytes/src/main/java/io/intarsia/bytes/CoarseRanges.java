package io.intarsia.bytes;

/**
 * Gathers ranges in order, in bounded memory. When they become too many, the smallest gaps between
 * them count as parts of them.
 */
public final class CoarseRanges {
  private final int limit;
  private RangeList ranges = new RangeList();
  private long bridged;

  /**
   * @param limit of their number, at least 1
   */
  public CoarseRanges(int limit) {
    this.limit = limit;
  }

  /**
   * Adds a range that is not empty.
   *
   * @param from not before the end of the last range
   */
  public void add(long from, long to) {
    append(from, to);
    while (ranges.count() > limit) {
      bridged = Math.max(1, 2 * bridged);
      RangeList fine = ranges;
      ranges = new RangeList();
      for (int i = 0; i < fine.count(); i++) {
        append(fine.from(i), fine.to(i));
      }
    }
  }

  private void append(long from, long to) {
    long end = ranges.count() == 0 ? from : ranges.to(ranges.count() - 1);
    ranges.add(from - end <= bridged ? end : from, to);
  }

  /** All that was added, and perhaps more. */
  public RangeList list() {
    return ranges;
  }
}
