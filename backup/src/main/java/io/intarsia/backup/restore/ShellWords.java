package io.intarsia.backup.restore;

import java.util.List;
import java.util.stream.Collectors;

/** Commands that people copy into a shell. */
public final class ShellWords {
  private ShellWords() {}

  /** One word, whatever it holds. */
  public static String of(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  static String of(List<String> words) {
    return words.stream().map(ShellWords::of).collect(Collectors.joining(" "));
  }
}
