package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Utf16;
import java.nio.charset.StandardCharsets;

/** Converts UTF-16LE names to WTF-8 as ntfs-3g does, so that lone surrogates stay distinct. */
final class Names {
  private Names() {}

  /** Converts {@code units} 16-bit units at offset {@code from}, which must be in bounds. */
  static byte[] utf8(byte[] bytes, int from, int units) {
    byte[] ascii = new byte[units];
    for (int i = 0, at = from; i < units; i++, at += 2) {
      if (bytes[at] < 0 || bytes[at + 1] != 0) {
        return transcode(bytes, from, units);
      }
      ascii[i] = bytes[at];
    }
    return ascii;
  }

  private static byte[] transcode(byte[] bytes, int from, int units) {
    char[] chars = new char[units];
    for (int i = 0; i < units; i++) {
      chars[i] = (char) LittleEndian.u16(bytes, from + 2 * i);
    }
    return Utf16.toUtf8(chars, 0, units);
  }

  /** Encodes text as on disk, in UTF-16LE. */
  static byte[] utf16(String ascii) {
    return ascii.getBytes(StandardCharsets.UTF_16LE);
  }
}
