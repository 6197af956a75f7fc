package io.intarsia.store.frame;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The checksum of all store files: CRC-32C in the low half, zlib's CRC-32 in the high half. Both
 * are JVM intrinsics, so unlike other hashes they are fast without warm-up. Not thread-safe.
 */
public final class TwinCrc {
  private final CRC32C low = new CRC32C();
  private final CRC32 high = new CRC32();

  /** The checksum of {@code bytes[offset, offset + length)}. Any thread. */
  public static long of(byte[] bytes, int offset, int length) {
    TwinCrc crc = new TwinCrc();
    crc.update(bytes, offset, length);
    return crc.value();
  }

  public void update(byte[] bytes, int offset, int length) {
    low.update(bytes, offset, length);
    high.update(bytes, offset, length);
  }

  public void update(ByteBuffer bytes) {
    low.update(bytes.duplicate());
    high.update(bytes);
  }

  public long value() {
    return high.getValue() << 32 | low.getValue();
  }
}
