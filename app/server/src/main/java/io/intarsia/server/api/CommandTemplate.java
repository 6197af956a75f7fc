package io.intarsia.server.api;

import io.intarsia.command.table.CommandType;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command line behind a route.
 *
 * @param template its words, with placeholders for path parameters or else query parameters
 * @param options the options that the query may set
 */
record CommandTemplate(List<String> template, Set<String> options) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

  static CommandTemplate of(String template, String... options) {
    var names = List.of(options.length == 0 ? options : String.join(" ", options).split(" "));
    return new CommandTemplate(List.of(template.split(" ")), Set.copyOf(names));
  }

  String name() {
    return template.getFirst();
  }

  CommandType type() {
    return Objects.requireNonNull(CommandType.named(name()), name());
  }

  List<String> names() {
    return template.stream()
        .flatMap(word -> PLACEHOLDER.matcher(word).results())
        .map(part -> part.group(1))
        .toList();
  }

  /**
   * Builds the command line for a request. Request values cannot inject options: each option is
   * joined with its value in one word, and everything else follows {@code --}.
   *
   * @throws MalformedMessageException for an option that this route does not allow
   */
  List<String> fill(Map<String, String> parts, Map<String, List<String>> query)
      throws MalformedMessageException {
    List<String> words = new ArrayList<>();
    List<String> positional = new ArrayList<>();
    for (String word : template) {
      if (word.startsWith("--") && !word.endsWith("}")) {
        words.add(word);
      } else if (word.startsWith("--")) {
        String name = word.substring(word.indexOf('{') + 1, word.length() - 1);
        for (String value : query.getOrDefault(name, List.of())) {
          words.add(word.substring(0, word.indexOf('{')) + value);
        }
      } else {
        positional.addAll(values(word, parts, query));
      }
    }
    words.addFirst(positional.removeFirst());
    for (Map.Entry<String, List<String>> option : query.entrySet()) {
      String name = option.getKey();
      if (options.contains(name)) {
        for (String value : option.getValue()) {
          words.add(
              (name.length() == 1 ? "-" : "--") + name + (value.isEmpty() ? "" : "=" + value));
        }
      } else if (!names().contains(name) || parts.containsKey(name)) {
        Set<String> validNames = new TreeSet<>(options);
        validNames.addAll(names());
        validNames.removeAll(parts.keySet());
        throw new MalformedMessageException(
            "unknown parameter '"
                + name
                + "'"
                + (validNames.isEmpty()
                    ? ""
                    : "; valid parameters: " + String.join(", ", validNames)));
      }
    }
    words.add("--");
    words.addAll(positional);
    return words;
  }

  /** Expands a word: once for each value of a repeated parameter, or to nothing if it is absent. */
  private static List<String> values(
      String word, Map<String, String> parts, Map<String, List<String>> query) {
    Matcher whole = PLACEHOLDER.matcher(word);
    if (whole.matches() && !parts.containsKey(whole.group(1))) {
      return query.getOrDefault(whole.group(1), List.of());
    }
    String text = word;
    for (String version : List.of("version", "to")) {
      text = "default".equals(parts.get(version)) ? text.replace("@{" + version + "}", "") : text;
    }
    return List.of(
        PLACEHOLDER
            .matcher(text)
            .replaceAll(part -> Matcher.quoteReplacement(parts.getOrDefault(part.group(1), ""))));
  }
}
