package io.intarsia.formats.image;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ASCII characters at the start of a file, for recognizing it. They are found in UTF-16 too, so
 * that a descriptor or a web page in that encoding is not mistaken for a raw disk.
 */
public final class TextSignature {
  private static final Pattern BINARY = Pattern.compile("\\x00\\x00|[\\x01-\\x08\\x0E-\\x1B]");
  private static final Pattern NOT_ASCII = Pattern.compile("[\\x00\\x80-\\xFF]");

  private TextSignature() {}

  /** The ASCII characters before the first binary data. */
  public static String of(byte[] head) {
    String bytes = new String(head, StandardCharsets.ISO_8859_1);
    Matcher binary = BINARY.matcher(bytes);
    int end = binary.find() ? binary.start() : bytes.length();
    return NOT_ASCII.matcher(bytes.substring(0, end)).replaceAll("");
  }

  /** Whether there is no binary data. */
  public static boolean isText(byte[] head) {
    return !BINARY.matcher(new String(head, StandardCharsets.ISO_8859_1)).find();
  }
}
