package io.intarsia.formats.image.mapped;

import io.intarsia.formats.image.FileRuns;
import java.io.IOException;

/** Reads compressed blocks. For several threads at once. */
@FunctionalInterface
public interface PackedBlocks {

  /** Reads from the block at file position {@code place}, starting at {@code diskOffset}. */
  void read(long place, long diskOffset, byte[] target, int targetOffset, int length)
      throws IOException;

  /** Reports the file position of the block at {@code diskOffset}, if it is deflated. */
  default void visit(long place, long diskOffset, FileRuns runs) throws IOException {}
}
