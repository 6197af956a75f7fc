package io.intarsia.library.checkin;

import java.io.IOException;

/**
 * The changes of a disk that has a base of its own, in place of {@link GivenMachine#base}. The disk
 * may be larger than its base if the ranges include all the rest. A server does not accept it.
 *
 * @param base the id of a version, or of the base of a live image
 */
public record ChangesToOwnBase(String base, ChangedRanges ranges) implements ChangedRanges {
  @Override
  public long nextChanged(long offset) throws IOException {
    return ranges.nextChanged(offset);
  }

  @Override
  public long nextSame(long offset) throws IOException {
    return ranges.nextSame(offset);
  }
}
