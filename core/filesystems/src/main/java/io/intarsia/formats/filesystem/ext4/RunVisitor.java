package io.intarsia.formats.filesystem.ext4;

import java.io.IOException;

/** Takes the runs of a file's map, in ascending order of logical blocks. */
@FunctionalInterface
interface RunVisitor {
  /** A run of at least one block; unwritten runs read as zeros. */
  void run(long logical, long physical, long count, boolean written) throws IOException;
}
