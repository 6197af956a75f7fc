package io.intarsia.bytes;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A sequence of bytes that is read by position: a file, a disk inside an image file, a partition, a
 * stored image.
 *
 * <p>Offsets and lengths are in bytes and never negative. Implementations are safe for use by
 * several threads at once, and never move a shared position.
 */
public interface ByteSource extends AutoCloseable {

  /** Number of bytes; fixed for the life of the source. */
  long size();

  /** What this is, for error messages, outermost first: {@code disk.qcow2 > disk > p2}. */
  String description();

  /**
   * Reads exactly {@code length} bytes that start at {@code offset}.
   *
   * @throws OutOfRangeException when the range does not lie inside the source; nothing is read then
   * @throws IOException when the medium below fails
   */
  void read(long offset, byte[] target, int targetOffset, int length) throws IOException;

  /**
   * Fills a buffer from its position to its limit, and changes neither. The disks that VMs run from
   * fill a direct buffer without a copy on the heap.
   */
  default void read(long offset, ByteBuffer target) throws IOException {
    if (target.hasArray()) {
      read(offset, target.array(), target.arrayOffset() + target.position(), target.remaining());
    } else {
      target.put(target.position(), read(offset, target.remaining()));
    }
  }

  /** Whether each read is a round trip, so that small reads are best made many at a time. */
  default boolean isRemote() {
    return false;
  }

  /**
   * The first offset at or after {@code offset} that may hold anything but zeros, or {@link
   * #size()} when there is none. Everything between the two reads as zeros. A source that knows no
   * holes returns {@code offset}.
   */
  default long nextData(long offset) throws IOException {
    return offset;
  }

  /**
   * The first offset at or after {@code offset} where a hole begins (bytes known to be zero without
   * reading them), or {@link #size()}.
   */
  default long nextHole(long offset) throws IOException {
    return size();
  }

  /**
   * Like {@link #nextData} if {@code data} is true, else {@link #nextHole}, for callers that look
   * no further than {@code end}. A result at or after {@code end} only says that there is none
   * before that result. Sources whose search can be long stop there.
   */
  default long seek(boolean data, long offset, long end) throws IOException {
    return data ? nextData(offset) : nextHole(offset);
  }

  /** Reads into a new array; the caller must have bounded {@code length}. */
  default byte[] read(long offset, int length) throws IOException {
    Ranges.check(this, offset, length);
    byte[] bytes = new byte[length];
    read(offset, bytes, 0, length);
    return bytes;
  }

  /**
   * A view whose description ends in {@code name}. Closing it does not close this source.
   *
   * @throws OutOfRangeException if the range is not inside this source
   */
  default ByteSource slice(String name, long offset, long length) throws IOException {
    return new SlicedSource(this, name, offset, length);
  }

  @Override
  void close() throws IOException;
}
