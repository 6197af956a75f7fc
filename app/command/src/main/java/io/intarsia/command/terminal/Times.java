package io.intarsia.command.terminal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Formats times such as {@code 2026-12-20 19:26}. They are in UTC, like dates in {@code NAME@V}.
 */
public final class Times {
  public static final int WIDTH = "2026-12-20 19:26".length();

  private Times() {}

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
