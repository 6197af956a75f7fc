package io.intarsia.formats.image.mapped;

import java.io.IOException;

/**
 * Writes a new image. Which blocks hold data was announced, so that every byte has its place at
 * once: data may be written in any order, by several threads; what is not written reads as zeros.
 */
public interface BlockWriter {

  /** Size of the disk in the image: at least what was asked for, padded as the format needs it. */
  long virtualSize();

  /** Writes a range of the disk, all of whose blocks must have been announced. */
  void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException;

  /** Writes tables and headers, without syncing. Call this last, from one thread. */
  void finish() throws IOException;
}
