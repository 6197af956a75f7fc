package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.LittleEndian;

/**
 * Reads bits from 16-bit words, most significant first. Reads past the end return zeros and are
 * counted.
 */
final class BitReader {
  private final byte[] bytes;
  private final int end;
  private int at;
  private long window;
  private int available;
  private int wordsPastEnd;

  BitReader(byte[] bytes, int at, int end) {
    this.bytes = bytes;
    this.at = at;
    this.end = end;
  }

  private void fill(int count) {
    while (available < count) {
      int unit = 0;
      if (at + 2 <= end) {
        unit = LittleEndian.u16(bytes, at);
        at += 2;
      } else {
        wordsPastEnd++;
      }
      window = (window << Short.SIZE) | unit;
      available += Short.SIZE;
    }
  }

  /** The next bits, at most 17, without consuming them. */
  int peek(int count) {
    fill(count);
    return (int) (window >>> (available - count)) & ((1 << count) - 1);
  }

  /** Consumes bits after {@link #peek}. */
  void skip(int count) {
    available -= count;
  }

  int take(int count) {
    if (count == 0) {
      return 0;
    }
    int bits = peek(count);
    skip(count);
    return bits;
  }

  /** Prefetches one unit, which encoders rely on when they put literal bytes between units. */
  void readAhead() {
    fill(Short.SIZE);
  }

  /** The byte after the units read so far; -1 past the end. */
  int nextByte() {
    return at < end ? bytes[at++] & 0xFF : -1;
  }

  /** Skips to the next word boundary, a whole word if already aligned; returns its offset. */
  int align() {
    readAhead();
    if (available > Short.SIZE) {
      at -= Short.BYTES;
    }
    available = 0;
    return at;
  }

  /** Continues at another byte offset. */
  void seek(int offset) {
    at = offset;
    available = 0;
  }

  /** Whether the input was overrun, not counting read-ahead. */
  boolean isExhausted() {
    return wordsPastEnd > 2;
  }
}
