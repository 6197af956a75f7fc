package io.intarsia.library.checkin.cut;

import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.base.SameRanges;
import java.io.IOException;

/**
 * Tells cells of the skeleton that are taken from the stored disk from those that are read. A cell
 * in which anything may differ is read as a whole, so that it is cut as it would be in any case.
 *
 * @param end where they end
 * @param known whether they are taken
 */
record KnownCells(long end, boolean known) {

  /** Those that begin at a place of a gap that ends at {@code to}; at least one, or its rest. */
  static KnownCells at(BaseDisk base, long from, long to, Run.Grid grid) throws IOException {
    SameRanges ranges = base.ranges();
    long limit = Math.min(to, base.stepEnd(from));
    long changed = ranges.nextChanged(from);
    long same = changed >= limit ? limit : Math.max(from, grid.lineAtOrBefore(changed));
    if (same > from) {
      return new KnownCells(same, base.hasBlocks(from, same));
    }
    long changedEnd = Math.max(changed + 1, ranges.nextSame(changed));
    return new KnownCells(Math.min(to, grid.lineAtOrAfter(changedEnd)), false);
  }

  /**
   * The same where the files are not listed that did not change: only what differs is read, since a
   * cell may have bytes of these.
   */
  static KnownCells exactlyAt(BaseDisk base, long from, long to) throws IOException {
    SameRanges ranges = base.ranges();
    long changed = Math.min(to, ranges.nextChanged(from));
    return changed > from
        ? new KnownCells(changed, true)
        : new KnownCells(Math.min(to, Math.max(from + 1, ranges.nextSame(from))), false);
  }
}
