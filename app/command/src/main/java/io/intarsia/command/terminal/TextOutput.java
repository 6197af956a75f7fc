package io.intarsia.command.terminal;

import io.intarsia.bytes.ControlCharacters;
import io.intarsia.library.reference.NameBytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A result for people. File names come out in the bytes in which they went in; only on a terminal
 * are characters escaped that would move its cursor or turn the direction of writing.
 */
public final class TextOutput implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

  private final OutputStream out;
  private final boolean terminal;

  public TextOutput(OutputStream out, boolean terminal) {
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.terminal = terminal;
  }

  public TextOutput print(String text) throws IOException {
    return text(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The bytes of a file's name. */
  public TextOutput name(byte[] name) throws IOException {
    return bytes(name, false);
  }

  /** The bytes of a text, whose lines and tabs stay also on a terminal. */
  public TextOutput text(byte[] text) throws IOException {
    return bytes(text, true);
  }

  private TextOutput bytes(byte[] bytes, boolean withLines) throws IOException {
    if (!terminal) {
      out.write(bytes);
      return this;
    }
    String text = NameBytes.decode(bytes);
    StringBuilder shown = new StringBuilder(text.length());
    for (int point : text.codePoints().toArray()) {
      boolean stays = withLines && (point == '\n' || point == '\t');
      if (!stays && (ControlCharacters.has(point) || isControlByte(point))) {
        shown.append(ESCAPES.formatHex(NameBytes.encode(Character.toString(point))));
      } else {
        shown.appendCodePoint(point);
      }
    }
    out.write(NameBytes.encode(shown.toString()));
    return this;
  }

  /** A byte from 0x80 to 0x9f that is no UTF-8: terminals of 8 bits obey it. */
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

  /** A line {@code key: value} of a block whose keys are up to {@code width} long. */
  public TextOutput pair(int width, String key, String value) throws IOException {
    return print(key).print(" ".repeat(Math.max(0, width - key.length()) + 1)).line(value);
  }

  /**
   * Rows in columns as wide as their widest cell.
   *
   * @param rows the first one is the heading; all have as many cells
   * @param rightAligned columns of numbers, one letter each: {@code r} or {@code l}
   */
  public void table(List<String[]> rows, String rightAligned) throws IOException {
    List<Integer> widths = new ArrayList<>();
    for (int column = 0; column < rightAligned.length(); column++) {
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
        line.append(column == 0 ? "" : "  ");
        line.append(rightAligned.charAt(column) == 'r' ? pad + row[column] : row[column] + pad);
      }
      line(line.toString().stripTrailing());
    }
  }

  @Override
  public void close() throws IOException {
    out.flush();
  }
}
