package io.intarsia.formats.filesystem.ext4;

import io.intarsia.bytes.BinarySearch;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The blocks that the file system's own structures take, as {@link MetadataScan} found them. */
final class MetadataBlocks {

  /** Blocks {@code [start, end)}. */
  record Range(long start, long end) {}

  private final List<Range> ranges;
  private final @Nullable IOException problem;

  /** The ranges are ascending and disjoint; {@code problem} says why some may be missing. */
  MetadataBlocks(List<Range> ranges, @Nullable IOException problem) {
    this.ranges = ranges;
    this.problem = problem;
  }

  /** Ascending; ranges do not overlap or touch. */
  List<Range> ranges() {
    return ranges;
  }

  /** Throws if some may be missing: metadata is out of range, or the journal is unreadable. */
  void requireAll() throws IOException {
    if (problem != null) {
      throw problem;
    }
  }

  /** The first of these blocks at or after the given one, or {@link Long#MAX_VALUE}. */
  long next(long block) {
    int next = BinarySearch.first(0, ranges.size(), i -> ranges.get(i).end() > block);
    return next == ranges.size() ? Long.MAX_VALUE : Math.max(block, ranges.get(next).start());
  }
}
