package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import java.util.Comparator;
import java.util.TreeMap;

/** Counts pending cancellations. Earlier changes must not be replayed, as blocks may be reused. */
final class CancelledBuffers {
  private static final int MAX_BUFFERS = 1 << 18;

  private final ByteSource fileSystem;
  private final TreeMap<Buffer, Integer> buffers = new TreeMap<>(Buffer.ORDER);

  /** A place and a length in blocks of 512 bytes. */
  private record Buffer(long place, long length) {
    static final Comparator<Buffer> ORDER =
        Comparator.comparingLong(Buffer::place).thenComparingLong(Buffer::length);
  }

  CancelledBuffers(ByteSource fileSystem) {
    this.fileSystem = fileSystem;
  }

  /** First pass: counts a cancellation. */
  void add(long place, long length) throws UnsupportedException {
    buffers.merge(new Buffer(place, length), 1, Integer::sum);
    if (buffers.size() > MAX_BUFFERS) {
      throw new UnsupportedException(
          fileSystem.description(), "more than " + MAX_BUFFERS + " cancelled buffers in the log");
    }
  }

  /** Second pass: consumes a cancellation. */
  void passed(long place, long length) {
    buffers.computeIfPresent(
        new Buffer(place, length), (buffer, times) -> times == 1 ? null : times - 1);
  }

  /** Whether a cancellation of the buffer is still pending. */
  boolean contains(long place, long length) {
    return buffers.containsKey(new Buffer(place, length));
  }

  /** Whether a cancellation is pending for any buffer that starts in the range. */
  boolean anyIn(long place, long length) {
    Buffer next = buffers.ceilingKey(new Buffer(place, 0));
    return next != null && next.place() < place + length;
  }
}
