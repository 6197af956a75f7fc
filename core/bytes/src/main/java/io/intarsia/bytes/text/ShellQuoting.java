package io.intarsia.bytes.text;

import java.util.List;
import java.util.stream.Collectors;

/** Commands that people copy into a shell. */
public final class ShellQuoting {
  private ShellQuoting() {}

  /** Quotes one word for a shell. */
  public static String of(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** A command of these words. */
  public static String of(List<String> words) {
    return words.stream().map(ShellQuoting::of).collect(Collectors.joining(" "));
  }
}
