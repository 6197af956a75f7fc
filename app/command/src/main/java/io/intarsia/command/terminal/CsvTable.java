package io.intarsia.command.terminal;

import io.intarsia.library.checkout.NewFile;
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
 * Writes a CSV file (RFC 4180, UTF-8). The file replaces any older one atomically when it is
 * complete.
 */
public final class CsvTable implements AutoCloseable {
  /** Where a formula may begin. Spreadsheets also split cells at semicolons, tabs and newlines. */
  private static final Pattern FORMULA =
      Pattern.compile("^(?=[\\t\\r\\n])|(?:^|(?<=[;\\t\\r\\n]))(?=[ \"]*+[-=+@])");

  private final NewFile file;
  private final BufferedWriter out;
  private final int columns;
  private final int headerBytes;
  private final boolean isForSpreadsheets;
  private long rows = -1; // the header does not count

  /**
   * Creates the file and writes the column names, which must not need quoting.
   *
   * @param isForSpreadsheets whether to write a byte order mark, so that Excel detects UTF-8, and
   *     an apostrophe before text that would be evaluated as a formula
   */
  public CsvTable(Path file, boolean isForSpreadsheets, String... columns) throws IOException {
    this.isForSpreadsheets = isForSpreadsheets;
    this.file = NewFile.createPrivate(file);
    this.columns = columns.length;
    out = new BufferedWriter(Channels.newWriter(this.file.channel(), StandardCharsets.UTF_8));
    out.write(isForSpreadsheets ? "\uFEFF" : "");
    row((Object[]) columns);
    headerBytes =
        ((isForSpreadsheets ? "\uFEFF" : "") + String.join(",", columns) + "\r\n")
            .getBytes(StandardCharsets.UTF_8)
            .length;
  }

  /** Adds a row of strings, numbers and booleans; null is an empty cell. */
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

  /** Decodes a name, replacing invalid UTF-8 with U+FFFD. */
  public static @Nullable String text(byte @Nullable [] name) {
    return name == null ? null : new String(name, StandardCharsets.UTF_8);
  }

  /** Returns the name in base64 if it is not valid UTF-8, and null otherwise. */
  public static @Nullable String bytes(byte @Nullable [] name) {
    return name == null || JsonOutput.isUtf8(name)
        ? null
        : Base64.getEncoder().encodeToString(name);
  }

  /** Appends the rows of a file with the same header. */
  public void append(Path table, long tableRows) throws IOException {
    out.flush();
    try (FileChannel from = FileChannel.open(table)) {
      for (long at = headerBytes; at < from.size(); ) {
        at += from.transferTo(at, from.size() - at, file.channel());
      }
    }
    rows += tableRows;
  }

  /** Completes the file and returns the number of rows. */
  public long finish() throws IOException {
    out.flush();
    file.keep();
    return rows;
  }

  /** Deletes the file if it was not finished. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
