package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Buffers that were given up, with how often they still will be: nothing of them that was logged
 * before may be replayed, as their blocks may have had another use since.
 */
final class CancelledBuffers {
  private static final int MAX_BUFFERS = 1 << 18;

  private final ByteSource fileSystem;
  private final TreeMap<Buffer, Integer> buffers = new TreeMap<>(Buffer.ORDER);

  /** A place and a length in blocks of 512 bytes. */
  private record Buffer(long place, long length) {
    static final Comparator<Buffer> ORDER =
        Comparator.comparingLong(Buffer::place).thenComparingLong(Buffer::length);
  }

  /**
   * @param fileSystem for messages
   */
  CancelledBuffers(ByteSource fileSystem) {
    this.fileSystem = fileSystem;
  }

  /** First pass: the buffer will be given up. */
  void add(long place, long length) throws UnsupportedException {
    buffers.merge(new Buffer(place, length), 1, Integer::sum);
    if (buffers.size() > MAX_BUFFERS) {
      throw new UnsupportedException(
          fileSystem.description(), "more than " + MAX_BUFFERS + " cancelled buffers in the log");
    }
  }

  /** Second pass: the buffer has been given up once. */
  void passed(long place, long length) {
    buffers.computeIfPresent(
        new Buffer(place, length), (buffer, times) -> times == 1 ? null : times - 1);
  }

  /** Whether the buffer will still be given up. */
  boolean contains(long place, long length) {
    return buffers.containsKey(new Buffer(place, length));
  }

  /** Whether any buffer that begins in the range will still be given up. */
  boolean anyIn(long place, long length) {
    Buffer next = buffers.ceilingKey(new Buffer(place, 0));
    return next != null && next.place() < place + length;
  }
}
