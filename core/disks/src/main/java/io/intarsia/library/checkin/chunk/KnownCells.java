package io.intarsia.library.checkin.chunk;

import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.base.UnchangedRanges;
import java.io.IOException;

/**
 * A run of skeleton cells up to {@code end} that are either reused from the stored disk or read. A
 * cell with any change is read whole, so that it is chunked as in a full check-in.
 */
record KnownCells(long end, boolean known) {

  /**
   * The cells that start at an offset in a gap ending at {@code to}: at least one cell, or the rest
   * of it.
   */
  static KnownCells at(BaseDisk base, long from, long to, Run.Grid grid) throws IOException {
    UnchangedRanges ranges = base.ranges();
    long limit = Math.min(to, base.stepEnd(from));
    long changed = ranges.nextChanged(from);
    long same = changed >= limit ? limit : Math.max(from, grid.boundaryAtOrBefore(changed));
    if (same > from) {
      return new KnownCells(same, base.hasBlocks(from, same));
    }
    long changedEnd = Math.max(changed + 1, ranges.nextSame(changed));
    return new KnownCells(Math.min(to, grid.boundaryAtOrAfter(changedEnd)), false);
  }

  /**
   * Like {@link #at}, for plans that omit unchanged files. Only changed bytes are read, because a
   * cell may contain parts of those files.
   */
  static KnownCells exactlyAt(BaseDisk base, long from, long to) throws IOException {
    UnchangedRanges ranges = base.ranges();
    long changed = Math.min(to, ranges.nextChanged(from));
    return changed > from
        ? new KnownCells(changed, true)
        : new KnownCells(Math.min(to, Math.max(from + 1, ranges.nextSame(from))), false);
  }
}
