package io.intarsia.formats.filesystem.ext4;

import io.intarsia.bytes.RangeList;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The metadata blocks that {@link MetadataScan} found.
 *
 * @param problem why the list may be incomplete, or null
 */
record MetadataBlocks(RangeList ranges, @Nullable IOException problem) {

  /** Throws if some may be missing: metadata is out of range, or the journal is unreadable. */
  void requireAll() throws IOException {
    if (problem != null) {
      throw problem;
    }
  }
}
