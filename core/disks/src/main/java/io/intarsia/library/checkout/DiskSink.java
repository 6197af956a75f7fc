package io.intarsia.library.checkout;

import io.intarsia.store.read.FrameWindow;
import java.io.IOException;

/**
 * The destination of a disk. It accepts concurrent writes in any order; unwritten ranges read as
 * zeros.
 */
public interface DiskSink extends FrameWindow.Output, AutoCloseable {

  /** Whether zeros must be written too, because the target holds other bytes. */
  default boolean wantsZeros() {
    return false;
  }

  /** Completes the target. It does not appear under its name before that. */
  void finish() throws IOException;

  /** Discards unfinished output. */
  @Override
  void close() throws IOException;
}
