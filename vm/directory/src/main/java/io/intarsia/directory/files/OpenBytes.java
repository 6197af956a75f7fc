package io.intarsia.directory.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/** The storage of an open file. Reads and writes may overlap; truncate and close are exclusive. */
sealed interface OpenBytes extends Closeable permits HostFile, OverlayBytes, ContentBytes {

  /** Fills the buffer, which ends inside the file. */
  void read(long offset, ByteBuffer into) throws IOException;

  /** Writes bytes; returns false if nothing can be written here. */
  boolean write(long offset, ByteBuffer bytes) throws IOException;

  /** Makes a range inside the file read as zeros; returns false if nothing can be written here. */
  boolean zero(long offset, long length) throws IOException;

  /** Changes the size from {@code before}, extending with zeros. */
  void truncate(long before, long size) throws IOException;

  /** Keeps the size after a write beyond the end, unless the storage itself shows it. */
  default void grown(LongSupplier size) {}

  /** The next offset that is data (or a hole), else {@code size}. */
  long next(boolean data, long offset, long size) throws IOException;

  /** Returns when what was written is durable. */
  void sync() throws IOException;
}
