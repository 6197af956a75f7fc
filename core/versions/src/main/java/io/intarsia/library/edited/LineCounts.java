package io.intarsia.library.edited;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;

/** The lines of a text, without regard to order, indentation and comments. */
public final class LineCounts {
  /** Only the names of its accounts count. */
  public static final String USERS = "/etc/passwd";

  /** Too short to identify a line, which may be a secret. */
  private static final int CHECKSUM_MASK = 0xFFFFFF;

  private LineCounts() {}

  /** How often each line occurs. */
  public static Map<String, Integer> of(String text) {
    Map<String, Integer> counts = new HashMap<>();
    text.lines()
        .map(String::strip)
        .filter(line -> !(line.isEmpty() || line.equals("#") || line.startsWith("# ")))
        .forEach(line -> counts.merge(line, 1, Integer::sum));
    return counts;
  }

  /** How much more often each line occurs afterwards; never zero. */
  public static Map<String, Integer> gains(String before, String after) {
    Map<String, Integer> gains = of(after);
    of(before).forEach((line, count) -> gains.merge(line, -count, Integer::sum));
    gains.values().removeIf(gain -> gain == 0);
    return gains;
  }

  /** The form in which a line is recorded. It has one character per byte. */
  public static int checksum(String line) {
    CRC32 crc = new CRC32();
    crc.update(line.getBytes(ISO_8859_1));
    return (int) crc.getValue() & CHECKSUM_MASK;
  }
}
