package io.intarsia.cli.command.other;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a partially typed command line into words, without executing anything. */
final class ShellWords {
  private static final Pattern VARIABLE = Pattern.compile("^~(?=/)|\\$\\{?(\\w+)}?");

  private ShellWords() {}

  /** Removes quotes and expands {@code ~/} and variables. The last word may be empty. */
  static List<String> of(String line, Map<String, String> environment) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (quote == 0 && Character.isWhitespace(c)) {
        if (inWord) {
          words.add(expanded(word, environment));
        }
        word.setLength(0);
        inWord = false;
        continue;
      }
      inWord = true;
      if (c == '\\' && quote != '\'' && i + 1 < line.length()) {
        word.append(line.charAt(++i));
      } else if (quote == 0 ? c == '\'' || c == '"' : c == quote) {
        quote = quote == 0 ? c : 0;
      } else {
        word.append(c);
      }
    }
    words.add(word.toString());
    return words;
  }

  private static String expanded(CharSequence word, Map<String, String> environment) {
    return VARIABLE
        .matcher(word)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                environment.getOrDefault(
                    found.group(1) == null ? "HOME" : found.group(1), found.group())));
  }
}
