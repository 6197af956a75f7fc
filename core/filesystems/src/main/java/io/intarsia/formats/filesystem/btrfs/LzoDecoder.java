package io.intarsia.formats.filesystem.btrfs;

import io.airlift.compress.lzo.LzoDecompressor;
import io.intarsia.bytes.LittleEndian;

/**
 * The btrfs framing of LZO1X: a u32 total length that includes itself, then a u32 length and a
 * compressed segment for each sector of the file. A length field never straddles sectors: if fewer
 * than four bytes remain in a sector, it starts the next one.
 *
 * <p>A class of its own, so that the library is loaded only when needed.
 */
final class LzoDecoder {
  private LzoDecoder() {}

  /** Fills the target from its start, and says whether it could. */
  static boolean decode(byte[] source, int sectorSize, byte[] target) {
    if (source.length < Integer.BYTES) {
      return false;
    }
    long total = LittleEndian.u32(source, 0);
    if (total > source.length) {
      return false;
    }
    LzoDecompressor decompressor = new LzoDecompressor();
    int at = Integer.BYTES;
    int done = 0;
    while (done < target.length && at + Integer.BYTES <= total) {
      long length = LittleEndian.u32(source, at);
      at += Integer.BYTES;
      if (length == 0 || length > total - at) {
        return false;
      }
      int capacity = Math.min(sectorSize, target.length - done);
      try {
        done += decompressor.decompress(source, at, (int) length, target, done, capacity);
      } catch (RuntimeException e) {
        // The library throws various exceptions for damaged data.
        return false;
      }
      at += (int) length;
      int left = sectorSize - at % sectorSize;
      at += left < Integer.BYTES ? left : 0;
    }
    return true;
  }
}
