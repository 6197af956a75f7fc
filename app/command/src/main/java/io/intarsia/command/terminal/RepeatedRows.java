package io.intarsia.command.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the rows that many images have in common, once a terminal has shown enough of them. */
public final class RepeatedRows {
  /** Bounds the memory. Further distinct rows are always printed. */
  private static final int MAX_KEYS = 20_000;

  private final TextOutput text;
  private final Map<Object, Integer> seen = new HashMap<>();

  /** By the bytes of their label, decoded as ISO 8859-1. */
  private final Map<String, Integer> omitted = new LinkedHashMap<>();

  public RepeatedRows(TextOutput text) {
    this.text = text;
  }

  /**
   * Whether to print a row.
   *
   * @param key equal for rows that differ only in their image and versions
   * @param label names such rows in the summary; usually a path
   */
  public boolean admit(Object key, byte[] label) {
    Shortening shortening = text.shortening();
    if (!shortening.omitsRows() || (seen.size() == MAX_KEYS && !seen.containsKey(key))) {
      return true;
    }
    boolean isShown = shortening.showsRow(seen.merge(key, 1, Integer::sum));
    if (!isShown) {
      omitted.merge(new String(label, ISO_8859_1), 1, Integer::sum);
    }
    return isShown;
  }

  /** Prints one line for each label that has omitted rows. */
  public void printSummary(String indent) throws IOException {
    for (Map.Entry<String, Integer> each : omitted.entrySet()) {
      text.print(indent + "and " + Counts.text(each.getValue(), "more row", "more rows") + " for ")
          .name(each.getKey().getBytes(ISO_8859_1))
          .line();
    }
  }
}
