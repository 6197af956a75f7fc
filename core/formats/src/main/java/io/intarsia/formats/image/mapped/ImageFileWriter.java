package io.intarsia.formats.image.mapped;

import io.intarsia.bytes.file.FullWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;

/** Positional writes, serialized because the kernel does so anyway but spins. Thread-safe. */
public final class ImageFileWriter {
  private final FileChannel out;
  private final ReentrantLock oneWriter = new ReentrantLock();

  /** Resets a regular file to {@code size} bytes of zeros. The channel stays open. */
  public ImageFileWriter(FileChannel out, long size) throws IOException {
    this.out = out;
    out.truncate(0);
    if (size > 0) {
      put(new byte[1], size - 1);
    }
  }

  public void put(byte[] bytes, long fileOffset) throws IOException {
    put(bytes, 0, bytes.length, fileOffset);
  }

  public void put(byte[] bytes, int offset, int length, long fileOffset) throws IOException {
    oneWriter.lock();
    try {
      FullWrites.write(out, ByteBuffer.wrap(bytes, offset, length), fileOffset);
    } finally {
      oneWriter.unlock();
    }
  }

  /**
   * Writes disk data to its blocks; {@code blockOffsets} maps a block's ordinal to its file offset.
   */
  public void putBlocks(
      DataBlocks data,
      LongUnaryOperator blockOffsets,
      long disk,
      byte[] bytes,
      int offset,
      int length)
      throws IOException {
    int done = 0;
    while (done < length) {
      long at = disk + done;
      long fileOffset = blockOffsets.applyAsLong(data.ordinal(data.require(at)));
      int inBlock = (int) (at % data.blockBytes());
      int n = Math.min(length - done, data.blockBytes() - inBlock);
      put(bytes, offset + done, n, fileOffset + inBlock);
      done += n;
    }
  }
}
