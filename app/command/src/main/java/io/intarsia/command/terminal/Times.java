package io.intarsia.command.terminal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Times for people: {@code 2026-12-20 19:26}. They are in UTC, as the day in {@code NAME@DAY}. */
public final class Times {
  /** Characters of a time. */
  public static final int WIDTH = "2026-12-20 19:26".length();

  private Times() {}

  /** A time in the years 0 to 9999. */
  public static String text(Instant time) {
    return text(time.toString());
  }

  /** A time of RFC 3339 in UTC; {@code -} for none. */
  public static String text(@Nullable String standard) {
    return standard == null || standard.length() < WIDTH
        ? "-"
        : MessageLine.printable(standard.substring(0, WIDTH).replace('T', ' '));
  }
}
