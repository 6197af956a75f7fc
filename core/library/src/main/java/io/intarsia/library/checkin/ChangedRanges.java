package io.intarsia.library.checkin;

import io.intarsia.bytes.RangeList;
import java.io.IOException;

/**
 * The byte ranges of a disk that may differ from those of a stored version. Bytes outside of them
 * are known to be the same, and need not be read.
 */
public interface ChangedRanges {

  /** The first offset at or after {@code offset} that may differ, or the size of the disk. */
  long nextChanged(long offset) throws IOException;

  /** The first offset at or after {@code offset} that is the same, or the size of the disk. */
  long nextSame(long offset) throws IOException;

  /**
   * The ranges of a list.
   *
   * @param changed not changed afterwards
   */
  static ChangedRanges of(RangeList changed, long diskBytes) {
    return new ChangedRanges() {
      @Override
      public long nextChanged(long offset) {
        return changed.next(offset, diskBytes);
      }

      @Override
      public long nextSame(long offset) {
        return Math.min(diskBytes, changed.nextOutside(offset));
      }
    };
  }
}
