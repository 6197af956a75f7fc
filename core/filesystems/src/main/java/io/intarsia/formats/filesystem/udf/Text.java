package io.intarsia.formats.filesystem.udf;

import io.intarsia.formats.filesystem.Utf16;
import org.jspecify.annotations.Nullable;

/** OSTA compressed Unicode: a first byte that says 8 or 16 bits, then the characters. */
final class Text {
  private static final int ONE_BYTE = 8;
  private static final int TWO_BYTES = 16;

  /** The compression ID of a deleted file whose directory entry remains. */
  private static final int DELETED = 254;

  private Text() {}

  /** Decodes to UTF-8; null if the text is invalid. */
  static byte @Nullable [] utf8(byte[] bytes, int at, int length) {
    if (length < 1) {
      return null;
    }
    int kind = bytes[at] & 0xFF;
    int width = kind == ONE_BYTE || kind == DELETED ? 1 : 2;
    if (width == 2 && kind != TWO_BYTES && kind != DELETED + 1) {
      return null;
    }
    char[] units = new char[(length - 1) / width];
    for (int i = 0; i < units.length; i++) {
      int from = at + 1 + i * width;
      int first = bytes[from] & 0xFF;
      units[i] = (char) (width == 1 ? first : (first << 8) | (bytes[from + 1] & 0xFF));
    }
    return Utf16.toUtf8(units, 0, units.length);
  }

  /** Decodes a dstring, a fixed-size field whose last byte is the length; null if it is empty. */
  static byte @Nullable [] field(byte[] bytes, int at, int size) {
    int length = Math.min(bytes[at + size - 1] & 0xFF, size - 1);
    byte[] text = utf8(bytes, at, length);
    return text == null || text.length == 0 ? null : text;
  }
}
