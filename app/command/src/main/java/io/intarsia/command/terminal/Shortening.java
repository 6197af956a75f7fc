package io.intarsia.command.terminal;

import io.intarsia.bytes.text.NameList;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the text of one command readable in a large library, and remembers what it has left out.
 * Lists are shortened and rows omitted only on a terminal, because a program that reads the text
 * needs all of it.
 */
public final class Shortening {
  /** Longer lines are shortened. With the prefix of a message, they have 200 characters. */
  static final int MAX_LINE_CHARS = 190;

  static final int MAX_ROWS = 50;

  /** A list of a few names stays whole, even if the rest of its line is long. */
  private static final int MIN_LIST_CHARS = 30;

  private final boolean isEnabled;
  private volatile boolean hasShortenedLists;
  private volatile boolean hasOmittedRows;

  private Shortening(boolean isEnabled) {
    this.isEnabled = isEnabled;
  }

  /** Leaves everything complete. */
  public static Shortening none() {
    return new Shortening(false);
  }

  public static Shortening forTerminal() {
    return new Shortening(true);
  }

  /** A line that contains a list. */
  public String line(String before, NameList names, String after) {
    int roomChars = MAX_LINE_CHARS - before.length() - after.length();
    String whole = names.toString();
    return before + (whole.length() <= roomChars ? whole : shorten(names, roomChars)) + after;
  }

  /** A list in a line whose other parts are not known. */
  public String part(NameList names) {
    return shorten(names, NameList.SHORT_CHARS);
  }

  String shorten(NameList names, int roomChars) {
    String whole = names.toString();
    String text = isEnabled ? names.within(width(roomChars)) : whole;
    if (!text.equals(whole)) {
      hasShortenedLists = true;
    }
    return text;
  }

  static int width(int roomChars) {
    return Math.clamp(roomChars, MIN_LIST_CHARS, NameList.SHORT_CHARS);
  }

  /**
   * Like {@link #line}, but continues a long list on indented lines. For names that users search
   * for, and for reports that cannot be repeated with {@code --json}.
   */
  public static List<String> wrapped(String before, NameList names) {
    String whole = before + names;
    if (whole.length() <= MAX_LINE_CHARS) {
      return List.of(whole);
    }
    List<String> lines = new ArrayList<>();
    for (String part : names.wrapped(NameList.SHORT_CHARS)) {
      lines.add((lines.isEmpty() ? before : " ".repeat(before.length())) + part);
    }
    return lines;
  }

  /** The rows to print of a table that has one for each image. */
  public <T> List<T> firstRows(List<T> rows) {
    return showsRow(rows.size()) ? rows : rows.subList(0, MAX_ROWS);
  }

  public boolean omitsRows() {
    return isEnabled;
  }

  /** Whether to print the row with this number, counted from 1. */
  boolean showsRow(int number) {
    if (isEnabled && number > MAX_ROWS) {
      hasOmittedRows = true;
      return false;
    }
    return true;
  }

  /** The warnings that tell the user how to see what was left out. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (hasOmittedRows) {
      warnings.add("some rows were omitted; to see all, pipe the output to less, or add --json");
    }
    if (hasShortenedLists) {
      warnings.add(
          "long lists were shortened; to see them in full, pipe the output to less, or add --json");
    }
    return warnings;
  }
}
