package io.intarsia.store.cache;

import io.intarsia.store.FrameId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Protects each block of one cached frame with a tag that follows it. The tag also covers the
 * frame's identity and the block's number, so intact bytes in the wrong place are rejected too.
 * Thread-safe.
 */
sealed interface BlockCodec permits ChecksumCodec, CipherCodec {
  int blockBytes();

  int tagBytes();

  /** Writes a block and its tag to the start of {@code encoded}'s free space. */
  void encode(int number, byte[] plain, int offset, int length, ByteBuffer encoded);

  /** Replaces a block and its tag by the plain bytes; false if they are damaged. */
  boolean decode(int number, byte[] bytes, int offset, int plainLength);

  /** What distinguishes a frame from all others. */
  static byte[] identity(FrameId frame) {
    return ByteBuffer.allocate(32)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(frame.pack().session())
        .putInt(frame.pack().number())
        .putInt(frame.plainLength())
        .putLong(frame.offset())
        .putLong(frame.checksum())
        .array();
  }
}
