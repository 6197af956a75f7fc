package io.intarsia.maintain.rebase.changes;

import io.intarsia.library.edited.LineCounts;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells whether a text has the lines that somebody added, and lacks those that they removed. */
final class Lines {
  private static final Pattern SETTING =
      Pattern.compile("([\\w.-]++)(\\s*+=.*|\\s++((?i)yes|no|on|off|true|false|\\d++))");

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
    Map<String, Integer> found = LineCounts.gains(before, result);
    Map<String, Integer> others = LineCounts.gains(before, other == null ? before : other);
    return LineCounts.gains(before, changed).entrySet().stream()
        .allMatch(line -> {
          int gain = line.getValue();
          int actual = found.getOrDefault(line.getKey(), 0);
          int otherGain = others.getOrDefault(line.getKey(), 0);
          return gain > 0
              ? actual >= gain + Math.min(0, otherGain)
              : actual <= gain + Math.max(0, otherGain);
        });
  }

  /** Whether a text has this line as a comment. */
  static boolean isCommentIn(String text, String line) {
    return text.lines()
        .map(String::strip)
        .anyMatch(each -> each.startsWith("#") && each.replaceFirst("^#+\\s*", "").equals(line));
  }

  /** Whether a line has a form such as {@code NAME=VALUE} or {@code NAME yes}. */
  static boolean isSetting(String line) {
    return SETTING.matcher(line).matches();
  }

  /** Whether a line starts with the name of a setting. */
  static boolean sets(String line, String name) {
    return line.regionMatches(true, 0, name, 0, name.length())
        && line.length() > name.length()
        && " \t=".indexOf(line.charAt(name.length())) >= 0;
  }
}
