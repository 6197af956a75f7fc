package io.intarsia.bytes;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A disk that is also written. Safe for use by several threads at once. A read that begins after a
 * write returned sees what was written.
 *
 * <p>Errors of the host keep their cause: a full disk is a {@link
 * java.nio.file.FileSystemException} whose reason says so, also through layers of disks.
 */
public interface WritableDisk extends ByteSource {

  /** Writes nothing and throws {@link OutOfRangeException} if the range is not inside the disk. */
  void write(long offset, byte[] source, int sourceOffset, int length) throws IOException;

  /** Writes a buffer from its position to its limit, and changes neither. */
  default void write(long offset, ByteBuffer source) throws IOException {
    byte[] bytes = new byte[source.remaining()];
    source.get(source.position(), bytes);
    write(offset, bytes, 0, bytes.length);
  }

  /** Makes a range read as zeros, and frees its space on the host where that is possible. */
  void zero(long offset, long length) throws IOException;

  /**
   * Returns when everything that was written before the call is durable, by whichever thread. After
   * a failure the disk refuses all further requests: the kernel may have dropped data.
   */
  void flush() throws IOException;
}
