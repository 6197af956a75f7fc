package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The data extents in a range of a source. They are sent in batches, because a round trip for each
 * hole would take longer than the data.
 *
 * @param from the start of the range
 * @param to the end of the range: in a hole, or at the end of the source
 * @param bounds alternating start and end offsets of data, ascending
 */
public record Extents(long from, long to, List<Long> bounds) {
  private static final int MAX_BOUNDS = 4000;

  static final Extents NONE = new Extents(0, 0, List.of());

  /** The extents from an offset on, as many as fit in one message. */
  static Extents of(ByteSource source, long offset) throws IOException {
    return of(source, offset, source.size());
  }

  /** The same, but only those that begin before {@code end}. */
  public static Extents of(ByteSource source, long offset, long end) throws IOException {
    List<Long> bounds = new ArrayList<>();
    long data = source.nextData(offset);
    while (data < end && bounds.size() < MAX_BOUNDS) {
      long hole = source.nextHole(data);
      bounds.add(data);
      bounds.add(hole);
      data = hole < source.size() ? source.nextData(hole) : hole;
    }
    return new Extents(offset, data, bounds);
  }

  public boolean covers(long offset) {
    return offset >= from && offset < to;
  }

  public long nextData(long offset) {
    int next = firstAfter(offset);
    return next % 2 == 1 ? offset : next < bounds.size() ? bounds.get(next) : to;
  }

  public long nextHole(long offset) {
    int next = firstAfter(offset);
    return next % 2 == 1 ? bounds.get(next) : offset;
  }

  /** The index of the first bound after an offset; odd inside data. */
  private int firstAfter(long offset) {
    int found = Collections.binarySearch(bounds, offset);
    return found < 0 ? -found - 1 : found + 1;
  }
}
