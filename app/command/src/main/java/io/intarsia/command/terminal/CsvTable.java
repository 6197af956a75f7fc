package io.intarsia.command.terminal;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A table in a file, as RFC 4180 and in UTF-8. The file appears under its name, in place of an
 * older one, when the table is whole.
 */
public final class CsvTable implements AutoCloseable {
  /** Where a formula may begin. Spreadsheets also part cells at semicolons, tabs and line ends. */
  private static final Pattern FORMULA =
      Pattern.compile("^(?=[\\t\\r\\n])|(?:^|(?<=[;\\t\\r\\n]))(?=[ \"]*+[-=+@])");

  private final WholeFile file;
  private final BufferedWriter out;
  private final int columns;
  private final int headingBytes;
  private final boolean isForSpreadsheets;
  private long rows = -1; // the heading is none

  /**
   * Begins a file with the names of the columns, which need no quotes.
   *
   * @param isForSpreadsheets whether it begins with a byte order mark, by which Excel knows UTF-8,
   *     and has an apostrophe before each text that would be computed
   */
  public CsvTable(Path file, boolean isForSpreadsheets, String... columns) throws IOException {
    this.isForSpreadsheets = isForSpreadsheets;
    this.file = new WholeFile(file);
    this.columns = columns.length;
    out = new BufferedWriter(Channels.newWriter(this.file.channel(), StandardCharsets.UTF_8));
    out.write(isForSpreadsheets ? "\uFEFF" : "");
    row((Object[]) columns);
    headingBytes =
        ((isForSpreadsheets ? "\uFEFF" : "") + String.join(",", columns) + "\r\n")
            .getBytes(StandardCharsets.UTF_8)
            .length;
  }

  /** Adds a row of texts, numbers and truths; null is an empty cell. */
  public void row(@Nullable Object... cells) throws IOException {
    if (cells.length != columns) {
      throw new IllegalArgumentException("a row has " + cells.length + " cells");
    }
    for (int i = 0; i < cells.length; i++) {
      if (i > 0) {
        out.write(',');
      }
      Object cell = cells[i];
      if (cell instanceof String text) {
        text(isForSpreadsheets ? FORMULA.matcher(text).replaceAll("'") : text);
      } else if (cell != null) {
        out.write(cell.toString());
      }
    }
    out.write("\r\n");
    rows++;
  }

  private void text(String text) throws IOException {
    boolean isPlain = true;
    for (int i = 0; isPlain && i < text.length(); i++) {
      char c = text.charAt(i);
      isPlain = c != ',' && c != '"' && c != '\r' && c != '\n';
    }
    out.write(isPlain ? text : '"' + text.replace("\"", "\"\"") + '"');
  }

  /** A name as text, with U+FFFD for what is no UTF-8. */
  public static @Nullable String text(byte @Nullable [] name) {
    return name == null ? null : new String(name, StandardCharsets.UTF_8);
  }

  /** The bytes of a name in base64 where they are no UTF-8; else null. */
  public static @Nullable String bytes(byte @Nullable [] name) {
    return name == null || JsonOutput.isUtf8(name)
        ? null
        : Base64.getEncoder().encodeToString(name);
  }

  /** Adds the rows of a file that was begun in the same way as this one. */
  public void append(Path table, long tableRows) throws IOException {
    out.flush();
    try (FileChannel from = FileChannel.open(table)) {
      for (long at = headingBytes; at < from.size(); ) {
        at += from.transferTo(at, from.size() - at, file.channel());
      }
    }
    rows += tableRows;
  }

  /** Ends the table; returns how many rows it has. */
  public long finish() throws IOException {
    out.flush();
    file.finish();
    return rows;
  }

  /** Deletes the file if it was not finished. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
