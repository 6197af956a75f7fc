package io.intarsia.command.terminal;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

public final class Durations {
  private static final Pattern SYNTAX = Pattern.compile("([1-9]\\d{0,3})([hdw])");
  private static final int DAYS_PER_WEEK = 7;
  private static final double TENTHS = 10.0;

  private Durations() {}

  /** {@code 1.4 s}. */
  public static String text(double seconds) {
    return Math.round(seconds * TENTHS) / TENTHS + " s";
  }

  /** Reads {@code 12h}, {@code 30d} or {@code 8w}. */
  public static Duration parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    if (!matcher.matches()) {
      throw new TypeConversionException(
          "invalid duration '" + text + "': expected hours, days or weeks, such as 12h, 30d or 8w");
    }
    int number = Integer.parseInt(matcher.group(1));
    return switch (matcher.group(2)) {
      case "h" -> Duration.ofHours(number);
      case "d" -> Duration.ofDays(number);
      default -> Duration.ofDays((long) number * DAYS_PER_WEEK);
    };
  }
}
