package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.RangeList;
import java.util.BitSet;
import java.util.List;

/**
 * The disk ranges that belong to contents: ascending, disjoint, and each with its offset in one
 * content. Everything else belongs to the skeleton.
 */
public final class OwnedRanges extends ClaimedRanges {
  private final BitSet overlapping = new BitSet();

  private OwnedRanges() {}

  /** Settles overlapping claims: a byte belongs to the claim that begins first on the disk. */
  static OwnedRanges settle(ClaimedRanges claims) {
    OwnedRanges owned = new OwnedRanges();
    long end = 0;
    int last = -1;
    for (int claim : claims.byDiskOffset()) {
      if (claims.disk(claim) < end) {
        owned.overlapping.set(claims.content(claim));
        owned.overlapping.set(last);
      }
      long start = Math.max(end, claims.disk(claim));
      long claimEnd = claims.disk(claim) + claims.length(claim);
      if (start < claimEnd) {
        long skipped = start - claims.disk(claim);
        owned.append(start, claims.file(claim) + skipped, claimEnd - start, claims.content(claim));
        end = claimEnd;
        last = claims.content(claim);
      }
    }
    return owned;
  }

  /** The intersection of these ranges with others. */
  OwnedRanges within(RangeList ranges) {
    OwnedRanges inside = new OwnedRanges();
    for (int i = 0; i < size(); i++) {
      long end = disk(i) + length(i);
      for (long pos = ranges.next(disk(i), end); pos < end; ) {
        long stop = Math.min(end, ranges.nextOutside(pos));
        inside.append(pos, file(i) + pos - disk(i), stop - pos, content(i));
        pos = ranges.next(stop, end);
      }
    }
    inside.overlapping.or(overlapping);
    return inside;
  }

  /** The union of these ranges with others. */
  OwnedRanges with(OwnedRanges others) {
    ClaimedRanges both = new ClaimedRanges();
    for (OwnedRanges each : List.of(this, others)) {
      for (int i = 0; i < each.size(); i++) {
        both.add(each.content(i), each.file(i), each.disk(i), each.length(i));
      }
    }
    OwnedRanges union = settle(both);
    union.overlapping.or(overlapping);
    return union;
  }

  private void append(long diskOffset, long fileOffset, long bytes, int contentIndex) {
    int last = size() - 1;
    if (last >= 0
        && content(last) == contentIndex
        && disk(last) + length(last) == diskOffset
        && file(last) + length(last) == fileOffset) {
      extendLast(bytes);
    } else {
      add(contentIndex, fileOffset, diskOffset, bytes);
    }
  }

  /** Whether another content claims some of the content's bytes, or it claims some twice. */
  boolean hasOverlap(int contentNumber) {
    return overlapping.get(contentNumber);
  }

  /**
   * Number of the first range that ends after the disk offset; {@link #size()} when there is none.
   */
  public int firstEndingAfter(long diskOffset) {
    return BinarySearch.first(0, size(), i -> disk(i) + length(i) > diskOffset);
  }
}
