package io.intarsia.directory.files;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.DirectoryOwner;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongSupplier;

/**
 * The size of a file that has an overlay. It is written before a request is answered, which the
 * database would be too slow for. The file's size is the larger of the two. Thread-safe.
 */
public final class OverlaySize implements Closeable {
  private static final String NAME = "size";

  /** The size and its complement. */
  private static final int BYTES = 2 * Long.BYTES;

  private final FileChannel file;

  OverlaySize(Path overlay, long size) throws IOException {
    Path path = overlay.resolve(NAME);
    file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (file.size() != BYTES) {
        DirectoryOwner.give(path);
        file.truncate(0);
        grow(() -> size);
      }
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** 0 if it is missing or damaged. */
  public static long read(Path overlay) throws IOException {
    Path path = overlay.resolve(NAME);
    if (!Files.isRegularFile(path) || Files.size(path) != BYTES) {
      return 0;
    }
    byte[] bytes = Files.readAllBytes(path);
    long size = LittleEndian.i64(bytes, 0);
    return size == ~LittleEndian.i64(bytes, Long.BYTES) ? Math.max(0, size) : 0;
  }

  /** Asks for the size only under the lock, so that concurrent appends leave the largest. */
  synchronized void grow(LongSupplier current) throws IOException {
    long size = current.getAsLong();
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.putLong(size).putLong(~size).flip();
    while (bytes.hasRemaining()) {
      file.write(bytes, bytes.position());
    }
  }

  /** Syncs, or a power failure could bring the larger size back. */
  void shrink(long size) throws IOException {
    grow(() -> size);
    file.force(false);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
