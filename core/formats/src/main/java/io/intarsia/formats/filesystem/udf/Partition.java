package io.intarsia.formats.filesystem.udf;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import java.io.IOException;
import java.util.List;

/**
 * A partition of the logical volume.
 *
 * @param where description of the source
 * @param pieces of the source that are the partition's bytes; {@link Extent#fileOffset} counts from
 *     the partition's first byte
 */
record Partition(String where, List<Extent> pieces) {

  /**
   * Visits the places of a range on the source.
   *
   * @param fileOffset what the first byte of the range is in the file that has it
   */
  void map(long offset, long length, long fileOffset, ExtentVisitor visitor) throws IOException {
    long done = 0;
    for (Extent piece : pieces) {
      long at = offset + done - piece.fileOffset();
      if (done < length && at >= 0 && at < piece.length()) {
        long count = Math.min(length - done, piece.length() - at);
        long place = piece.diskOffset() + at;
        visitor.extent(new Extent(fileOffset + done, count, Extent.Kind.PLAIN, place));
        done += count;
      }
    }
    if (done < length) {
      throw new MalformedException(where, "something reaches past the end of its partition");
    }
  }
}
