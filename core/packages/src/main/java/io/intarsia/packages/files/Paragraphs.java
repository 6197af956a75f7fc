package io.intarsia.packages.files;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Paragraphs of {@code Key: value} with an empty line between them, as Debian, Python and Java have
 * them. Of a value in several lines only the first one counts.
 */
public final class Paragraphs {
  private Paragraphs() {}

  @FunctionalInterface
  public interface Visitor {
    void paragraph(Map<String, String> values) throws IOException;
  }

  /** Visits the paragraphs that have any of these lower-case keys. */
  public static void read(ByteSource source, Set<String> keys, Visitor visitor) throws IOException {
    Map<String, String> values = new HashMap<>();
    Iterator<String> lines = TextFile.lines(source).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      if (line.isBlank()) {
        visit(values, visitor);
        values = new HashMap<>();
        continue;
      }
      int colon = line.indexOf(':');
      if (colon > 0 && !Character.isWhitespace(line.charAt(0))) {
        String key = line.substring(0, colon).toLowerCase(Locale.ROOT);
        if (keys.contains(key)) {
          values.putIfAbsent(key, TextFile.value(line.substring(colon + 1)));
        }
      }
    }
    visit(values, visitor);
  }

  private static void visit(Map<String, String> values, Visitor visitor) throws IOException {
    if (!values.isEmpty()) {
      visitor.paragraph(values);
    }
  }
}
