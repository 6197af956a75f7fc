package io.intarsia.maintain.rebase.changes;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells whether a text has the lines that somebody added, and lacks those that they removed. */
final class Lines {
  private Lines() {}

  /**
   * Ignores order, indentation and comments. False if any text but {@code other} is null.
   *
   * @param other what somebody else has made of {@code before}, which may explain a line's count
   */
  static boolean haveChange(
      @Nullable String result,
      @Nullable String before,
      @Nullable String changed,
      @Nullable String other) {
    if (result == null || before == null || changed == null) {
      return false;
    }
    Map<String, Integer> found = gains(before, result);
    Map<String, Integer> others = gains(before, other == null ? before : other);
    return gains(before, changed).entrySet().stream()
        .allMatch(line -> {
          int gain = line.getValue();
          int actual = found.getOrDefault(line.getKey(), 0);
          int otherGain = others.getOrDefault(line.getKey(), 0);
          return gain > 0
              ? actual >= gain + Math.min(0, otherGain)
              : actual <= gain + Math.max(0, otherGain);
        });
  }

  /** Whether a line that {@code changed} added or removed, and {@code kept} too, is as before. */
  static boolean undo(String result, String before, String changed, String kept) {
    Map<String, Integer> still = gains(before, kept);
    Map<String, Integer> found = gains(before, result);
    return gains(before, changed).entrySet().stream()
        .anyMatch(line ->
            line.getValue() * (long) still.getOrDefault(line.getKey(), 0) > 0
                && line.getValue() * (long) found.getOrDefault(line.getKey(), 0) <= 0);
  }

  /** How much more often each line occurs; never zero. */
  private static Map<String, Integer> gains(String before, String after) {
    Map<String, Integer> gains = new HashMap<>();
    after.lines().forEach(line -> gains.merge(line.strip(), 1, Integer::sum));
    before.lines().forEach(line -> gains.merge(line.strip(), -1, Integer::sum));
    gains.entrySet().removeIf(line -> line.getValue() == 0 || isComment(line.getKey()));
    return gains;
  }

  private static boolean isComment(String line) {
    return line.isEmpty() || line.equals("#") || line.startsWith("# ");
  }
}
