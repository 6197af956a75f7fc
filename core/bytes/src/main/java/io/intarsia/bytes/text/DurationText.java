package io.intarsia.bytes.text;

import java.time.Duration;

/** Formats a timeout for an error message. */
public final class DurationText {
  private DurationText() {}

  /** Returns {@code 4 minutes} or {@code 90 seconds}. */
  public static String of(Duration timeout) {
    long seconds = timeout.toSeconds();
    boolean inMinutes = seconds > 0 && seconds % 60 == 0;
    long count = inMinutes ? seconds / 60 : seconds;
    return count + (inMinutes ? " minute" : " second") + (count == 1 ? "" : "s");
  }
}
