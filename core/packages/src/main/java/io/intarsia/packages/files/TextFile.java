package io.intarsia.packages.files;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Text as people and tools save it: lines end as on any system, a byte order mark may be first. */
public final class TextFile {
  private static final int MAX_BYTES = 32 << 20;
  private static final int MAX_VALUE = 1000;
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private TextFile() {}

  /**
   * All of a text.
   *
   * @throws InvalidFileException if it is larger than 32 MiB
   */
  public static String read(ByteSource source) throws IOException {
    return new String(bytes(source, MAX_BYTES), StandardCharsets.UTF_8);
  }

  /** Its lines, without their ends. */
  public static Stream<String> lines(ByteSource source) throws IOException {
    String text = read(source);
    return (text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text).lines();
  }

  /**
   * All bytes of a source.
   *
   * @throws InvalidFileException if there are more than {@code max}
   */
  public static byte[] bytes(ByteSource source, int max) throws IOException {
    if (source.size() > max) {
      throw new InvalidFileException("it is larger than " + max + " bytes");
    }
    return source.read(0, (int) source.size());
  }

  /**
   * A value in one line, without blanks around it, of up to 1000 characters. Characters that would
   * move the cursor of a terminal become {@code U+FFFD}.
   */
  public static String value(String text) {
    String line = text.strip().lines().findFirst().orElse("");
    return printable(line.length() > MAX_VALUE ? line.substring(0, MAX_VALUE) : line);
  }

  /** A text without control characters. */
  public static String printable(String text) {
    return text.chars().noneMatch(Character::isISOControl)
        ? text
        : text.replaceAll("\\p{Cntrl}|[\\x{80}-\\x{9f}]", "\uFFFD");
  }
}
