package io.intarsia.server.page;

import io.intarsia.catalog.ImageLabel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Labels as the text of a form: one {@code KEY=VALUE} or {@code KEY} on each line. */
public final class LabelLines {
  private LabelLines() {}

  public static String of(Map<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> label.getKey() + (label.getValue().isEmpty() ? "" : "=" + label.getValue()))
        .collect(Collectors.joining("\n"));
  }

  /** The labels that were added, changed or removed between two texts. */
  static List<ImageLabel> changes(String initial, String edited) {
    Map<String, String> before = parse(initial);
    Map<String, String> after = parse(edited);
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(before.get(key), after.get(key)))
        .map(key -> new ImageLabel(key, after.get(key)))
        .toList();
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> labels = new LinkedHashMap<>();
    for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
      String[] pair = line.split("=", 2);
      labels.put(pair[0].strip(), pair.length == 1 ? "" : pair[1].strip());
    }
    return labels;
  }
}
