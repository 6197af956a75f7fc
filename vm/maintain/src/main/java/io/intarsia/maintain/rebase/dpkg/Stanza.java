package io.intarsia.maintain.rebase.dpkg;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A paragraph of a dpkg or apt database: fields and their continuation lines. */
final class Stanza {
  private final Map<String, String> fields = new LinkedHashMap<>();

  static List<Stanza> all(String text) {
    List<Stanza> all = new ArrayList<>();
    Stanza current = new Stanza();
    String name = "";
    for (String line : text.split("\n", -1)) {
      int colon = line.indexOf(':');
      if (line.isBlank()) {
        if (!current.fields.isEmpty()) {
          all.add(current);
          current = new Stanza();
        }
      } else if (Character.isWhitespace(line.charAt(0))) {
        current.fields.computeIfPresent(name, (_, value) -> value + "\n" + line);
      } else if (colon > 0) {
        name = line.substring(0, colon);
        current.fields.put(name, line.substring(colon + 1));
      }
    }
    if (!current.fields.isEmpty()) {
      all.add(current);
    }
    return all;
  }

  /** The trimmed value of a field; empty if it is missing. */
  String get(String field) {
    return fields.getOrDefault(field, "").strip();
  }

  Stanza without(String... names) {
    Stanza changed = new Stanza();
    changed.fields.putAll(fields);
    changed.fields.keySet().removeAll(Set.of(names));
    return changed;
  }

  /** The stanza as in the file, followed by an empty line. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    fields.forEach((name, value) -> text.append(name).append(':').append(value).append('\n'));
    return text.append('\n').toString();
  }
}
