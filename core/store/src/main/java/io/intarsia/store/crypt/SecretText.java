package io.intarsia.store.crypt;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The rules for secrets that are text. Key slots depend on them, so they must not change. Specified
 * in docs/internals/formats/encryption.md.
 */
final class SecretText {
  static final String BYTE_ORDER_MARK = "\uFEFF";

  private SecretText() {}

  /** Returns null unless the bytes are UTF-8 or UTF-16. */
  static @Nullable String decode(byte[] bytes) {
    int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    Charset charset = StandardCharsets.UTF_8;
    if (mark == 0xFEFF || hasZeroBytesAt(bytes, 0)) {
      charset = StandardCharsets.UTF_16BE;
    } else if (mark == 0xFFFE || hasZeroBytesAt(bytes, 1)) {
      charset = StandardCharsets.UTF_16LE;
    }
    String text = decode(bytes, charset);
    return text == null
        ? null
        : (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).replace("\r\n", "\n");
  }

  static @Nullable String decode(byte[] bytes, Charset charset) {
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  /** Whether at least half of the bytes at even or odd offsets are zero, as in Latin UTF-16. */
  private static boolean hasZeroBytesAt(byte[] bytes, int first) {
    int zeros = 0;
    for (int at = first; at < bytes.length; at += 2) {
      zeros += bytes[at] == 0 ? 1 : 0;
    }
    return bytes.length > 0 && bytes.length % 2 == 0 && zeros * 4 >= bytes.length;
  }

  static boolean hasControls(String text) {
    return text.chars().anyMatch(one -> one < ' ' && one != '\n' && one != '\r' && one != '\t');
  }

  /** Maps spaces and composes accents, as RFC 8265 does for passwords, and trims the result. */
  static String normalize(String text) {
    StringBuilder mapped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char one = text.charAt(i);
      mapped.append(Character.getType(one) == Character.SPACE_SEPARATOR ? ' ' : one);
    }
    return Normalizer.normalize(mapped, Normalizer.Form.NFC).strip();
  }

  /** Null unless the text is 64 hexadecimal digits, ignoring hyphens. */
  static byte @Nullable [] hexadecimalKey(String text) {
    String digits = text.strip().replace("-", "");
    return digits.length() == 2 * Primitives.KEY_LENGTH
            && digits.chars().allMatch(HexFormat::isHexDigit)
        ? HexFormat.of().parseHex(digits)
        : null;
  }

  /** What is wrong with a passphrase in any form, or null. */
  static Secret.@Nullable Flaw flaw(String text) {
    if (text.codePoints().allMatch(SecretText::isInvisible)) {
      return Secret.Flaw.BLANK;
    }
    if (text.indexOf('\uFFFD') >= 0) {
      return Secret.Flaw.UNDECODED;
    }
    return hasControls(text) ? Secret.Flaw.CONTROLS : null;
  }

  private static boolean isInvisible(int codePoint) {
    int type = Character.getType(codePoint);
    return Character.isSpaceChar(codePoint)
        || type == Character.CONTROL
        || type == Character.FORMAT;
  }
}
