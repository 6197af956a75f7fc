package io.intarsia.directory.files;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.DirectoryOwner;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongSupplier;

/**
 * The size of a file that has an overlay. It is set before a request is answered, in a mapped file,
 * because even a system call would slow appends. The file's size is the larger of this and the
 * database's. Thread-safe.
 */
public final class OverlaySize implements Closeable {
  private static final String NAME = "size";
  private static final ValueLayout.OfLong WORD =
      ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int SIZE_BITS = 48;
  private static final long SIZE_MASK = (1L << SIZE_BITS) - 1;

  private final Arena arena = Arena.ofShared();
  private final MemorySegment mapped;

  OverlaySize(Path overlay, long size) throws IOException {
    Path path = overlay.resolve(NAME);
    if (!exists(path)) {
      ByteBuffer word = ByteBuffer.allocate(Long.BYTES).order(WORD.order()).putLong(encode(size));
      DirectoryOwner.give(Files.write(path, word.array()));
    }
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES, arena);
    }
  }

  private static boolean exists(Path path) throws IOException {
    return Files.isRegularFile(path) && Files.size(path) == Long.BYTES;
  }

  /** The size and its checksum share one word, so that a process cannot die between them. */
  private static long encode(long size) {
    return size | (~(size ^ (size >>> 16) ^ (size >>> 32)) << SIZE_BITS);
  }

  /** 0 if it is missing or damaged. */
  public static long read(Path overlay) throws IOException {
    Path path = overlay.resolve(NAME);
    long word = exists(path) ? LittleEndian.i64(Files.readAllBytes(path), 0) : 0;
    return word == encode(word & SIZE_MASK) ? word & SIZE_MASK : 0;
  }

  /** Asks for the size only under the lock, so that concurrent appends leave the largest. */
  synchronized void grow(LongSupplier current) {
    mapped.set(WORD, 0, encode(current.getAsLong()));
  }

  /** Syncs, or a power failure could bring the larger size back. */
  void shrink(long size) throws IOException {
    grow(() -> size);
    try {
      mapped.force();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    arena.close();
  }
}
