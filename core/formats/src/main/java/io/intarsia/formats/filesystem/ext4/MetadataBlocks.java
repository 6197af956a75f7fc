package io.intarsia.formats.filesystem.ext4;

import io.intarsia.bytes.RangeList;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that the file system's own structures take, as {@link MetadataScan} found them.
 *
 * @param problem why some may be missing
 */
record MetadataBlocks(RangeList ranges, @Nullable IOException problem) {

  /** Throws if some may be missing: metadata is out of range, or the journal is unreadable. */
  void requireAll() throws IOException {
    if (problem != null) {
      throw problem;
    }
  }
}
