package io.intarsia.bytes.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** This process's standard input, without a buffer, for passing it on to another program. */
public final class StandardInput {
  private static final int EBADF = 9;
  private static final int SEEK_CUR = 1;
  private static final int POLLIN = 1;
  private static final int SPLICE_F_NONBLOCK = 2;

  private StandardInput() {}

  /** The next bytes; {@code remains} tells whether they are still in the input. */
  public static final class Chunk {
    private final byte[] bytes;
    private final boolean remains;

    private Chunk(byte[] bytes, boolean remains) {
      this.bytes = bytes;
      this.remains = remains;
    }

    public byte[] bytes() {
      return bytes;
    }

    /** Removes them from the input. */
    public void consume() throws IOException {
      if (remains) {
        read(bytes.length);
      }
    }
  }

  /** Whether a read would return at once. */
  public static boolean isReady() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry = arena.allocateFrom(ValueLayout.JAVA_INT, 0, POLLIN);
      return Linux.call(LibC.POLL, entry.address(), 1, 0, 0, true) > 0;
    }
  }

  /**
   * Returns an empty array at the end, and if the input is not open for reading, as under nohup.
   */
  public static byte[] read(int maxBytes) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(maxBytes);
      long length = Linux.call(LibC.READ, 0, buffer.address(), maxBytes, 0, false);
      if (length < 0 && length != -EBADF) {
        throw Linux.failure("cannot read standard input", length);
      }
      return buffer.asSlice(0, Math.max(0, length)).toArray(ValueLayout.JAVA_BYTE);
    }
  }

  /** Like {@link #read}, but leaves the bytes in a file or a pipe. */
  public static Chunk peek(int maxBytes) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(maxBytes);
      long offset = Linux.lseek(0, 0, SEEK_CUR);
      long length =
          offset >= 0 ? Linux.pread(0, buffer, maxBytes, offset) : copyFromPipe(buffer, arena);
      return length < 0
          ? new Chunk(read(maxBytes), false)
          : new Chunk(buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE), true);
    }
  }

  private static long copyFromPipe(MemorySegment buffer, Arena arena) {
    MemorySegment ends = arena.allocate(ValueLayout.JAVA_INT, 2);
    if (Linux.call(LibC.PIPE2, ends.address(), Linux.O_CLOEXEC, 0, 0, true) < 0) {
      return -1;
    }
    int reader = ends.getAtIndex(ValueLayout.JAVA_INT, 0);
    int writer = ends.getAtIndex(ValueLayout.JAVA_INT, 1);
    long length = Linux.call(LibC.TEE, 0, writer, buffer.byteSize(), SPLICE_F_NONBLOCK, false);
    if (length > 0) {
      length = Linux.call(LibC.READ, reader, buffer.address(), length, 0, false);
    }
    Linux.close(reader);
    Linux.close(writer);
    return length;
  }
}
