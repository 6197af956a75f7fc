package io.intarsia.command.terminal;

import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.library.reference.NameBytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Human-readable output. File names are written as their original bytes. On a terminal, characters
 * that would move the cursor or change the text direction are escaped.
 */
public final class TextOutput implements AutoCloseable {
  /** The space between the columns of a table. */
  static final String GAP = "  ";

  private static final int BUFFER_BYTES = 64 << 10;
  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

  private final OutputStream out;
  private final boolean terminal;
  private final Shortening shortening;

  /** An output that shortens nothing. */
  public TextOutput(OutputStream out, boolean terminal) {
    this(out, terminal, Shortening.none());
  }

  public TextOutput(OutputStream out, boolean terminal, Shortening shortening) {
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.terminal = terminal;
    this.shortening = shortening;
  }

  public Shortening shortening() {
    return shortening;
  }

  public TextOutput print(String text) throws IOException {
    return text(text.getBytes(StandardCharsets.UTF_8));
  }

  public TextOutput name(byte[] name) throws IOException {
    return bytes(name, false);
  }

  /** Writes text. Newlines and tabs are not escaped. */
  public TextOutput text(byte[] text) throws IOException {
    return bytes(text, true);
  }

  private TextOutput bytes(byte[] bytes, boolean allowsNewlines) throws IOException {
    if (!terminal) {
      out.write(bytes);
      return this;
    }
    String text = NameBytes.decode(bytes);
    StringBuilder shown = new StringBuilder(text.length());
    for (int point : text.codePoints().toArray()) {
      boolean isAllowed = allowsNewlines && (point == '\n' || point == '\t');
      if (!isAllowed && (ControlCharacters.has(point) || isControlByte(point))) {
        shown.append(ESCAPES.formatHex(NameBytes.encode(Character.toString(point))));
      } else {
        shown.appendCodePoint(point);
      }
    }
    out.write(NameBytes.encode(shown.toString()));
    return this;
  }

  /** A stray byte from 0x80 to 0x9f, which 8-bit terminals treat as a control code. */
  private static boolean isControlByte(int point) {
    return point >= 0xDC80 && point <= 0xDC9F;
  }

  public TextOutput line() throws IOException {
    out.write('\n');
    return this;
  }

  public TextOutput line(String text) throws IOException {
    return print(text).line();
  }

  /** Writes a key and a value, with the key padded to {@code width}. */
  public TextOutput pair(int width, String key, String value) throws IOException {
    return print(key).print(" ".repeat(Math.max(0, width - key.length()) + 1)).line(value);
  }

  /**
   * Writes a table whose columns are as wide as their widest cell.
   *
   * @param rows the header, then the data; all have the same number of cells
   * @param alignments one letter per column: {@code r} for right-aligned, {@code l} for left
   */
  public void table(List<String[]> rows, String alignments) throws IOException {
    List<Integer> widths = new ArrayList<>();
    for (int column = 0; column < alignments.length(); column++) {
      int width = 0;
      for (String[] row : rows) {
        width = Math.max(width, row[column].length());
      }
      widths.add(width);
    }
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.length; column++) {
        String pad = " ".repeat(widths.get(column) - row[column].length());
        line.append(column == 0 ? "" : GAP);
        line.append(alignments.charAt(column) == 'r' ? pad + row[column] : row[column] + pad);
      }
      line(line.toString().stripTrailing());
    }
  }

  @Override
  public void close() throws IOException {
    out.flush();
  }
}
