package io.intarsia.library.checkin.guide;

import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports where another version had its chunks. Must be queried in ascending order of offset. Not
 * thread-safe.
 */
public interface Guide {

  /**
   * The first chunk that touches {@code [from, to)}, or null. It may begin before {@code from} and
   * end after {@code to}.
   *
   * @param from not less than in the call before
   */
  @Nullable GuideChunk next(long from, long to) throws IOException;

  /**
   * The chunk parts, in order, that made up data that was not a chunk itself; null if unknown. Only
   * cells near the most recent queries are remembered.
   *
   * @param fingerprint the fingerprint that this data would have as a chunk
   */
  default @Nullable List<GuidePart> parts(Fingerprint fingerprint) {
    return null;
  }

  /** A guide without hints. */
  static Guide none() {
    return (from, to) -> null;
  }
}
