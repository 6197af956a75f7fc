package io.intarsia.nightly.settings;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file of variables, such as /etc/default/intarsia-backup. The syntax is that of
 * EnvironmentFile in systemd.exec(5), and also allows {@code export} and comments after values.
 */
final class EnvironmentFile {
  private static final Pattern ASSIGNMENT =
      Pattern.compile("[ \\t]*(?:export[ \\t]+)?([A-Za-z_]\\w*)[ \\t]*=[ \\t]*");

  /**
   * @param value has a {@link OptionWords#CONTINUED} where a backslash continues a line
   * @param comment the one after a closing quote, which systemd appends to the value
   */
  record Variable(String value, String comment, Path file, int line) {
    /** Whether a value in the environment is what systemd made of this one. */
    boolean isOriginOf(String handedOver) {
      return letters(handedOver).equals(letters(value + comment))
          || letters(handedOver).equals(letters(value));
    }

    private static String letters(String text) {
      return text.replaceAll("[\\s\\\\\u00A0]", "");
    }
  }

  private final String text;
  private int at;

  private EnvironmentFile(String text) {
    this.text = text;
  }

  /** The last assignment of each variable. Intarsia's own may be written in any case. */
  static Map<String, Variable> read(Path file, Assignments found) {
    return new EnvironmentFile(SettingsText.read(file, found)).variables(file, found);
  }

  static String canonical(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    return upper.startsWith("INTARSIA_") ? upper : name;
  }

  private Map<String, Variable> variables(Path file, Assignments found) {
    Map<String, Variable> variables = new LinkedHashMap<>();
    int line = 1;
    for (int start = 0; start < text.length(); start = ++at) {
      Matcher assignment = ASSIGNMENT.matcher(text).region(start, text.length());
      if (assignment.lookingAt()) {
        at = assignment.end();
        String name = canonical(assignment.group(1));
        StringBuilder value = new StringBuilder();
        if (!readValue(value)) {
          found.problem(file + ":" + line, name + " has no closing quote");
          at = assignment.end() + 1;
          value.replace(0, value.length(), restOfLine());
        }
        variables.put(name, new Variable(value.toString(), restOfLine(), file, line));
      } else if (!restOfLine().strip().matches("(?s)|[#;].*")) {
        found.problem(
            file + ":" + line, "expected NAME=VALUE; put a value that spans lines in quotes");
      }
      line += (int) text.substring(start, at).chars().filter(c -> c == '\n').count() + 1;
    }
    return variables;
  }

  private String restOfLine() {
    int start = at;
    int end = text.indexOf('\n', at);
    at = end < 0 ? text.length() : end;
    return text.substring(start, at);
  }

  /** Reads up to the end of the value or its comment. Returns false if a quote is not closed. */
  private boolean readValue(StringBuilder value) {
    boolean wasQuoted = false;
    while (isAt('"') || isAt('\'')) {
      char quote = text.charAt(at++);
      while (at < text.length() && !isAt(quote)) {
        append(value, quote == '"' ? "\"\\`$\n" : "");
      }
      if (at++ >= text.length()) {
        return false;
      }
      wasQuoted = true;
      while (isAt(' ') || isAt('\t')) {
        at++;
      }
    }
    while (at < text.length() && !isAt('\n') && !(wasQuoted && isAt('#'))) {
      wasQuoted = false;
      append(value, text.substring(at + 1, Math.min(at + 2, text.length())));
    }
    return true;
  }

  /**
   * @param escapable the characters that a backslash escapes here
   */
  private void append(StringBuilder value, String escapable) {
    char c = text.charAt(at++);
    if (c == '\\' && at < text.length() && escapable.indexOf(text.charAt(at)) >= 0) {
      char next = text.charAt(at++);
      value.append(next == '\n' ? OptionWords.CONTINUED : next);
    } else {
      value.append(c);
    }
  }

  private boolean isAt(char c) {
    return at < text.length() && text.charAt(at) == c;
  }
}
