package io.intarsia.command.terminal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Formats times such as {@code 2026-12-20 19:26}. They are in UTC, like dates in {@code NAME@V}.
 */
public final class Times {
  public static final int WIDTH = "2026-12-20 19:26".length();
  public static final int ZONED_WIDTH = "2026-12-20 19:26 UTC".length();

  private Times() {}

  /** For a time that is not under a column heading that names the zone. */
  public static String withZone(Instant time) {
    return withZone(time.toString());
  }

  public static String withZone(@Nullable String standard) {
    String text = text(standard);
    return text.equals("-") ? text : text + " UTC";
  }

  /** A time in the years 0 to 9999. */
  public static String text(Instant time) {
    return text(time.toString());
  }

  /** Formats an RFC 3339 time in UTC, or returns {@code -} for null. */
  public static String text(@Nullable String standard) {
    return standard == null || standard.length() < WIDTH
        ? "-"
        : MessageLine.printable(standard.substring(0, WIDTH).replace('T', ' '));
  }
}
