package io.intarsia.maintain.rebase.identity;

import io.intarsia.maintain.rebase.files.SystemFiles;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replaces identifiers in text that has one character per byte, in a single pass. */
final class Replacements {
  /** Longest first, so that {@code /dev/group/root} takes precedence over {@code group/root}. */
  private final SortedMap<String, String> targets =
      new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(each -> each));

  private final Map<String, String> patterns = new HashMap<>();
  private @Nullable Pattern any;

  /** For a random identifier, which may be part of a longer name. */
  void addUnique(String from, String to) {
    add(from, to, "(?<!\\p{XDigit})", "(?!\\p{XDigit})");
  }

  /** For a name that someone chose, which counts only as a whole word. */
  void addName(String from, String to) {
    add(from, to, "(?<![\\w-])", "(?![\\w/-]|\\.\\w)");
  }

  /** For a host name, which may be followed by its domain. */
  void addHost(String from, String to) {
    add(from, to, "(?<![\\w./-])", "(?![\\w/-]|\\.(?:com|net|org)\\b)");
  }

  /** The first replacement for a text counts, even if it changes nothing. */
  private void add(String from, String to, String before, String after) {
    String key = SystemFiles.text(from.getBytes(StandardCharsets.UTF_8));
    if (!from.isEmpty() && !to.isEmpty() && !targets.containsKey(key)) {
      targets.put(key, SystemFiles.text(to.getBytes(StandardCharsets.UTF_8)));
      patterns.put(key, before + Pattern.quote(key) + after);
      any = null;
    }
  }

  boolean changesNothing() {
    return targets.entrySet().stream().allMatch(each -> each.getKey().equals(each.getValue()));
  }

  boolean occursIn(String text) {
    return targets.keySet().stream().anyMatch(text::contains) && pattern().matcher(text).find();
  }

  String apply(String text) {
    return occursIn(text)
        ? pattern()
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(targets.getOrDefault(found.group(), "")))
        : text;
  }

  private Pattern pattern() {
    if (any == null) {
      any =
          Pattern.compile(
              targets.keySet().stream().map(patterns::get).collect(Collectors.joining("|")));
    }
    return any;
  }
}
