package io.intarsia.cli.command.other;

import io.intarsia.cli.command.other.HelpPage.Entry;
import io.intarsia.cli.command.other.HelpPage.Example;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Lays out help for a terminal. Lines break only at spaces, never inside an option or a path. */
final class HelpLayout {
  private static final String INDENT = "  ";
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
  private static final String CONTINUATION = " \\";

  private final StringBuilder text = new StringBuilder();
  private final int width;

  HelpLayout(int width) {
    this.width = width;
  }

  void usage(String synopsis) {
    wrap("Usage: ", INDENT.repeat(2), synopsis);
  }

  void paragraph(String paragraph) {
    text.append(text.isEmpty() ? "" : "\n");
    wrap("", "", paragraph);
  }

  /** Adds a two-column table. A term too wide for the first column gets a line of its own. */
  void table(String heading, List<Entry> entries) {
    int longest =
        entries.stream()
            .mapToInt(entry -> entry.term().length())
            .filter(length -> length < width / 3)
            .max()
            .orElse(INDENT.length());
    table(heading, entries, longest);
  }

  /** Adds a two-column table whose first column has the given width. */
  void table(String heading, List<Entry> entries, int termWidth) {
    if (!entries.isEmpty()) {
      paragraph(heading + ":");
    }
    String margin = INDENT + " ".repeat(termWidth) + INDENT;
    for (Entry entry : entries) {
      String term = INDENT + entry.term();
      if (entry.term().length() > termWidth) {
        text.append(term).append('\n');
        term = "";
      }
      wrap(term + margin.substring(term.length()), margin, entry.text());
    }
  }

  /** Adds examples that can be pasted into a shell: long ones continue with a backslash. */
  void examples(String heading, List<Example> examples) {
    paragraph(heading + ":");
    for (Example example : examples) {
      if (!example.comment().isEmpty()) {
        text.append(text.charAt(text.length() - 2) == ':' ? "" : "\n");
        wrap(INDENT + "# ", INDENT + "# ", example.comment());
      }
      wrap(INDENT, INDENT.repeat(3), words(SHELL_WORD, example.command()), CONTINUATION);
    }
  }

  private void wrap(String first, String margin, String paragraph) {
    wrap(first, margin, words(WORD, paragraph), "");
  }

  private void wrap(String first, String margin, List<String> words, String lineEnd) {
    String line = first + words.getFirst();
    for (int i = 1; i < words.size(); i++) {
      String longer = line + " " + words.get(i);
      if (longer.length() + (i == words.size() - 1 ? 0 : lineEnd.length()) <= width) {
        line = longer;
      } else {
        text.append(line).append(lineEnd).append('\n');
        line = margin + words.get(i);
      }
    }
    text.append(line).append('\n');
  }

  private static List<String> words(Pattern word, String text) {
    return word.matcher(text).results().map(MatchResult::group).toList();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
