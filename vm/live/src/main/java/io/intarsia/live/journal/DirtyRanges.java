package io.intarsia.live.journal;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A set of whole blocks, which includes more than was added if it would take too much memory. */
final class DirtyRanges {
  static final int MAX_RANGES = 1 << 14;

  private final long size;

  /** Maps starts to ends. No two ranges touch. */
  private NavigableMap<Long, Long> ranges = new TreeMap<>();

  private long granuleBytes = 4096;

  /** Takes the size of the disk. */
  DirtyRanges(long size) {
    this.size = size;
  }

  void add(long offset, long length) {
    merge(offset, offset + length);
    while (ranges.size() > MAX_RANGES) {
      NavigableMap<Long, Long> fine = ranges;
      ranges = new TreeMap<>();
      granuleBytes *= 4;
      fine.forEach(this::merge);
    }
  }

  private void merge(long offset, long end) {
    long from = offset / granuleBytes * granuleBytes;
    long to = Math.min(size, Math.ceilDiv(end, granuleBytes) * granuleBytes);
    for (Map.Entry<Long, Long> other = ranges.floorEntry(to);
        other != null && other.getValue() >= from;
        other = ranges.floorEntry(to)) {
      from = Math.min(from, other.getKey());
      to = Math.max(to, other.getValue());
      ranges.remove(other.getKey());
    }
    ranges.put(from, to);
  }

  /** The start and the end of the first range from an offset on; null if there is none. */
  Map.@Nullable Entry<Long, Long> next(long offset) {
    Map.Entry<Long, Long> around = ranges.floorEntry(offset);
    return around != null && around.getValue() > offset
        ? Map.entry(offset, around.getValue())
        : ranges.higherEntry(offset);
  }
}
