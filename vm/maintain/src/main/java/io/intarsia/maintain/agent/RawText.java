package io.intarsia.maintain.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Strings with one character for each byte. Paths need them, because they may not be UTF-8. */
public final class RawText {
  private RawText() {}

  public static String of(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  /** The UTF-8 bytes of a text, or of a host path. */
  public static String encode(Object text) {
    return of(text.toString().getBytes(UTF_8));
  }

  public static String decode(String raw) {
    return new String(bytes(raw), UTF_8);
  }

  public static byte[] bytes(String raw) {
    return raw.getBytes(ISO_8859_1);
  }
}
