package io.intarsia.library.checkout;

import java.io.IOException;

/**
 * The destination of a disk. It accepts concurrent writes in any order; unwritten ranges read as
 * zeros.
 */
public interface DiskSink extends AutoCloseable {

  /**
   * Called once, before anything is written.
   *
   * @param bytes a lower bound for the amount of data
   */
  default void expect(long bytes) {}

  /**
   * Writes bytes of the disk.
   *
   * @param zeros so many zeros follow on the disk, up to the end of a block of 4 KiB; they need not
   *     be written
   */
  void write(long diskOffset, byte[] bytes, int offset, int length, int zeros) throws IOException;

  /** Whether zeros must be written too, because the target holds other bytes. */
  boolean wantsZeros();

  /** Completes the target. It does not appear under its name before that. */
  void finish() throws IOException;

  /** Discards unfinished output. */
  @Override
  void close() throws IOException;
}
