package io.intarsia.formats.filesystem.udf;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import java.io.IOException;
import java.util.List;

/** A partition of the logical volume, as extents of the source that {@code where} describes. */
record Partition(String where, List<Extent> pieces) {

  /** Visits the source extents of a range that starts at {@code fileOffset} in its file. */
  void map(long offset, long length, long fileOffset, ExtentVisitor visitor) throws IOException {
    long done = 0;
    for (Extent piece : pieces) {
      long at = offset + done - piece.fileOffset();
      if (done < length && at >= 0 && at < piece.length()) {
        long count = Math.min(length - done, piece.length() - at);
        long start = piece.diskOffset() + at;
        visitor.extent(new Extent(fileOffset + done, count, Extent.Kind.PLAIN, start));
        done += count;
      }
    }
    if (done < length) {
      throw new MalformedException(where, "an extent runs past the end of its partition");
    }
  }
}
