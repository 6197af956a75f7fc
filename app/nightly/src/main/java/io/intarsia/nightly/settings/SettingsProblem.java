package io.intarsia.nightly.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A wrong setting, worded for someone who does not have the file open. */
public record SettingsProblem(String cause, String remedy) {
  private static final Pattern LOCATED = Pattern.compile("(?s)([^:]+):(\\d+): (.+)");

  /**
   * @param problem one of {@link NightlySettings#problems}
   */
  public static SettingsProblem of(String problem) {
    Matcher parts = LOCATED.matcher(problem);
    if (!parts.matches()) {
      return new SettingsProblem(problem, "correct or remove this setting");
    }
    String[] named = parts.group(3).split(": ", 2);
    return new SettingsProblem(
        named.length == 2 && Key.named(named[0]) != null
            ? "the setting '%s' is wrong: %s".formatted(named[0], named[1])
            : "a setting is wrong: " + parts.group(3),
        "correct or remove it in %s (line %s)".formatted(parts.group(1), parts.group(2)));
  }

  /** The cause and the remedy. A message that names no line stays as it is. */
  public static String sentence(String problem) {
    SettingsProblem found = of(problem);
    return found.cause.equals(problem)
        ? problem
        : found.cause + (found.cause.endsWith("?") ? " Please " : "; ") + found.remedy;
  }
}
