package io.intarsia.live.overlay;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The bytes of the blocks of a layer: plain or encrypted. Positions of buffers stay. Thread-safe.
 */
interface BlockBytes {

  /** Reads an arbitrary, unaligned range. */
  void read(long offset, ByteBuffer target) throws IOException;

  /** Writes whole blocks. */
  void write(long offset, ByteBuffer source) throws IOException;
}
