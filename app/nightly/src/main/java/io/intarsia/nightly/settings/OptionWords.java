package io.intarsia.nightly.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits the value of a variable into words. Quotes group them; nothing is expanded. */
final class OptionWords {
  /** Stands for a line break that a backslash has continued. It still ends a comment. */
  static final char CONTINUED = '\f';

  private static final Pattern SEVERAL_OPTIONS = Pattern.compile("--\\w.*\\s--\\w");

  /**
   * @param line counted from 0
   */
  record Word(String text, int line) {}

  private final String text;
  private final List<Word> words = new ArrayList<>();
  private int at;
  private int line;
  private boolean hasUnmatchedQuote;
  private boolean mayHideOptions;

  OptionWords(String text) {
    this.text = text;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '#') {
        skipComment();
      } else if (isBlank(at) || (c == '\\' && isBlank(at + 1))) {
        line += isBreak(at++) ? 1 : 0;
      } else {
        readWord();
      }
    }
  }

  List<Word> words() {
    return words;
  }

  /** Such a quote is taken literally. */
  boolean hasUnmatchedQuote() {
    return hasUnmatchedQuote;
  }

  /** systemd joins continued lines, so a comment among them swallows the lines after it. */
  boolean mayHideOptions() {
    return mayHideOptions;
  }

  private void skipComment() {
    int start = at;
    while (at < text.length() && !isBreak(at)) {
      at++;
    }
    boolean followsWord = !words.isEmpty() && words.getLast().line() == line;
    mayHideOptions |= followsWord && SEVERAL_OPTIONS.matcher(text.substring(start, at)).find();
  }

  /** systemd appends a comment after the closing quote to the last word. */
  private void readWord() {
    StringBuilder word = new StringBuilder();
    int firstLine = line;
    while (!isBlank(at) && !(text.charAt(at) == '#' && isBlank(at + 1))) {
      char c = text.charAt(at++);
      int end = c == '"' || c == '\'' ? text.indexOf(c, at) : at;
      if (end < 0) {
        hasUnmatchedQuote = true;
        word.append(c);
      } else if (c == '"' || c == '\'') {
        for (; at < end; at++) {
          line += isBreak(at) ? 1 : 0;
          word.append(text.charAt(at));
        }
        at++;
      } else if (c != '\\') {
        word.append(c);
      } else if (at < text.length() && !isBreak(at)) {
        word.append(text.charAt(at++));
      }
    }
    words.add(new Word(word.toString(), firstLine));
  }

  private boolean isBlank(int index) {
    return index >= text.length()
        || Character.isWhitespace(text.charAt(index))
        || text.charAt(index) == '\u00A0';
  }

  private boolean isBreak(int index) {
    return text.charAt(index) == '\n' || text.charAt(index) == CONTINUED;
  }
}
