package io.intarsia.formats.filesystem.xfs;

import java.io.IOException;

/** Takes the runs of a fork's map, in ascending order of logical blocks. */
@FunctionalInterface
interface RunVisitor {
  /** A run of at least one block, numbered as in {@link Volume}; unwritten runs read as zeros. */
  void run(long logical, long physical, long count, boolean written) throws IOException;
}
