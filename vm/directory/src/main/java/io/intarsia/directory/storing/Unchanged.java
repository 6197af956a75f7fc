package io.intarsia.directory.storing;

import io.intarsia.library.checkin.ChangedRanges;

/** A disk that has all bytes of the stored one. */
public record Unchanged(long size) implements ChangedRanges {
  @Override
  public long nextChanged(long offset) {
    return size;
  }

  @Override
  public long nextSame(long offset) {
    return offset;
  }
}
