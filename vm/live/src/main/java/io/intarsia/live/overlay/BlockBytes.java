package io.intarsia.live.overlay;

import java.io.IOException;

/** The bytes of the blocks of a layer: plain or encrypted. Thread-safe. */
interface BlockBytes {

  /** Reads an arbitrary, unaligned range. */
  void read(long offset, byte[] target, int targetOffset, int length) throws IOException;

  /** Writes whole blocks. */
  void write(long offset, byte[] source, int sourceOffset, int length) throws IOException;
}
