package io.intarsia.maintain.agent;

import io.intarsia.bytes.text.ControlCharacters;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;

/** The end of a program's messages, for an error message. Thread-safe. */
public final class LastLines extends OutputStream {
  private static final int KEPT_BYTES = 1 << 20;
  private static final int SHOWN_LINES = 15;

  private final StringBuilder raw = new StringBuilder();

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    for (int i = Math.max(0, length - KEPT_BYTES); i < length; i++) {
      raw.append((char) (bytes[offset + i] & 0xFF));
    }
    raw.delete(0, Math.max(0, raw.length() - KEPT_BYTES));
  }

  /** Without blank lines and control characters. */
  public synchronized List<String> lines(int count) {
    List<String> lines =
        RawText.decode(raw.toString())
            .lines()
            .map(line -> ControlCharacters.replace(line, _ -> " ").strip())
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  /** Each on a new, indented line. The stack trace that follows a kernel panic is left out. */
  public String indented() {
    List<String> all = lines(KEPT_BYTES);
    long beforePanic = all.stream().takeWhile(line -> !line.contains("Kernel panic")).count();
    return all.stream()
        .limit(beforePanic + 1)
        .skip(Math.max(0, Math.min(all.size(), beforePanic + 1) - SHOWN_LINES))
        .map(line -> "\n  " + line)
        .collect(Collectors.joining());
  }
}
