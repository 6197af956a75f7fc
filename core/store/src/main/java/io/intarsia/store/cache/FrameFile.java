package io.intarsia.store.cache;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The open file of one cached frame: its blocks, each followed by a tag. Thread-safe. */
final class FrameFile {
  /** The plain bytes of one system call; they stay in the processor's cache until they are used. */
  private static final int STEP_BYTES = 128 << 10;

  private static final int BUFFER_BYTES = STEP_BYTES + (1 << 10);
  private static final ConcurrentLinkedDeque<byte[]> BUFFERS = new ConcurrentLinkedDeque<>();

  private final Path path;
  private final FileChannel file;
  private final BlockCodec codec;
  private final int plainLength;

  /** Whether it was read since {@link #recordUse}. A race loses one use at worst. */
  private boolean isUsed;

  FrameFile(Path path, BlockCodec codec, int plainLength) throws IOException {
    this.path = path;
    this.file = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
    this.codec = codec;
    this.plainLength = plainLength;
  }

  /** The size of the file for so many plain bytes. */
  static int encodedBytes(BlockCodec codec, int plainLength) {
    return plainLength + Math.ceilDiv(plainLength, codec.blockBytes()) * codec.tagBytes();
  }

  static void write(FileChannel file, BlockCodec codec, byte[] plain, int plainLength)
      throws IOException {
    byte[] buffer = takeBuffer();
    try {
      ByteBuffer encoded = ByteBuffer.wrap(buffer);
      for (int at = 0; at < plainLength; ) {
        int length = Math.min(codec.blockBytes(), plainLength - at);
        codec.encode(at / codec.blockBytes(), plain, at, length, encoded);
        at += length;
        if (at % STEP_BYTES == 0 || at == plainLength) {
          for (encoded.flip(); encoded.hasRemaining(); ) {
            file.write(encoded);
          }
          encoded.clear();
        }
      }
    } finally {
      BUFFERS.addFirst(buffer);
    }
  }

  /** Fills the rest of a buffer, whose position stays; false if the file is damaged. */
  boolean read(int from, ByteBuffer into) throws IOException {
    isUsed = true;
    int end = from + into.remaining();
    int blockBytes = codec.blockBytes();
    byte[] buffer = takeBuffer();
    try {
      for (int start = from / blockBytes * blockBytes; start < end; start += STEP_BYTES) {
        int stepEnd = Math.min(end, start + STEP_BYTES);
        int blocksEnd = Math.min(plainLength, Math.ceilDiv(stepEnd, blockBytes) * blockBytes);
        if (!readFully(
            encodedBytes(codec, start), buffer, encodedBytes(codec, blocksEnd - start))) {
          return false;
        }
        int offset = 0;
        for (int at = start; at < stepEnd; at += blockBytes) {
          int length = Math.min(blockBytes, plainLength - at);
          if (!codec.decode(at / blockBytes, buffer, offset, length)) {
            return false;
          }
          int first = Math.max(at, from);
          int count = Math.min(at + length, end) - first;
          into.put(into.position() + first - from, buffer, offset + first - at, count);
          offset += length + codec.tagBytes();
        }
      }
      return true;
    } finally {
      BUFFERS.addFirst(buffer);
    }
  }

  private boolean readFully(long position, byte[] buffer, int length) throws IOException {
    ByteBuffer target = ByteBuffer.wrap(buffer, 0, length);
    while (target.hasRemaining()) {
      if (file.read(target, position + target.position()) < 0) {
        return false;
      }
    }
    return true;
  }

  private static byte[] takeBuffer() {
    byte[] idle = BUFFERS.pollFirst();
    return idle == null ? new byte[BUFFER_BYTES] : idle;
  }

  Path path() {
    return path;
  }

  /** Updates the file's time, by which files are evicted; false if it has not been used. */
  boolean recordUse() {
    boolean wasUsed = isUsed;
    isUsed = false;
    try {
      if (wasUsed) {
        Files.setLastModifiedTime(path, FileTime.from(Instant.now()));
      }
      return wasUsed;
    } catch (IOException e) {
      CacheErrors.ignore(e);
      return false;
    }
  }

  void close() {
    try {
      file.close();
    } catch (IOException e) {
      CacheErrors.ignore(e); // nothing was written
    }
  }
}
