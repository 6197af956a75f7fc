package io.intarsia.formats.filesystem.ntfs;

import org.jspecify.annotations.Nullable;

/**
 * A canonical Huffman code, decoded with a single table lookup of {@code maxBits} bits.
 *
 * @param lengths the code length for each table index; 0 if no code matches
 */
record HuffmanTable(short[] symbols, byte[] lengths, int maxBits) {
  /** Builds a table from code lengths (0 if unused); returns null if they are oversubscribed. */
  static @Nullable HuffmanTable of(byte[] lengths, int from, int count, int maxBits) {
    int size = 1 << maxBits;
    short[] symbols = new short[size];
    byte[] bits = new byte[size];
    int at = 0;
    for (int length = 1; length <= maxBits; length++) {
      int span = 1 << (maxBits - length);
      for (int symbol = 0; symbol < count; symbol++) {
        if (lengths[from + symbol] == length) {
          if (at + span > size) {
            return null;
          }
          for (int i = at; i < at + span; i++) {
            symbols[i] = (short) symbol;
            bits[i] = (byte) length;
          }
          at += span;
        }
      }
    }
    return new HuffmanTable(symbols, bits, maxBits);
  }

  /** The next symbol, or -1 when the bits match no code. */
  int next(BitReader in) {
    int code = in.peek(maxBits);
    int length = lengths[code];
    in.skip(length);
    return length == 0 ? -1 : symbols[code];
  }
}
