package io.intarsia.directory.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Where the bytes of an open file are. Reads and writes may run at once; nothing runs beside
 * truncating and closing.
 */
sealed interface OpenBytes extends Closeable permits HostFile, OverlayBytes, ContentBytes {

  /** Fills the buffer, which ends inside the file. */
  void read(long offset, ByteBuffer into) throws IOException;

  /** Writes bytes; returns false if nothing can be written here. */
  boolean write(long offset, ByteBuffer bytes) throws IOException;

  /** Makes a range inside the file read as zeros; returns false if nothing can be written here. */
  boolean zero(long offset, long length) throws IOException;

  /**
   * Cuts the file, or makes it longer by zeros.
   *
   * @param before its size until then
   */
  void truncate(long before, long size) throws IOException;

  /**
   * The next offset that is data, or a hole.
   *
   * @param size of the file, which is the answer if there is none
   */
  long next(boolean data, long offset, long size) throws IOException;

  /** Returns when what was written is durable. */
  void sync() throws IOException;
}
