package io.intarsia.command.terminal;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Durations for people. */
public final class Durations {
  private static final Pattern WRITTEN = Pattern.compile("([1-9]\\d{0,3})([hdw])");
  private static final int DAYS_OF_A_WEEK = 7;
  private static final double TENTHS = 10.0;

  private Durations() {}

  /** {@code 1.4 s}. */
  public static String text(double seconds) {
    return Math.round(seconds * TENTHS) / TENTHS + " s";
  }

  /** Reads {@code 12h}, {@code 30d} or {@code 8w}. */
  public static Duration parse(String text) {
    Matcher matcher = WRITTEN.matcher(text);
    if (!matcher.matches()) {
      throw new TypeConversionException(
          "invalid duration '" + text + "': expected hours, days or weeks, such as 12h, 30d or 8w");
    }
    int number = Integer.parseInt(matcher.group(1));
    return switch (matcher.group(2)) {
      case "h" -> Duration.ofHours(number);
      case "d" -> Duration.ofDays(number);
      default -> Duration.ofDays((long) number * DAYS_OF_A_WEEK);
    };
  }
}
