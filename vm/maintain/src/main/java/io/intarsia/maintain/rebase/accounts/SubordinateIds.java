package io.intarsia.maintain.rebase.accounts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A line of {@code /etc/subuid} or {@code /etc/subgid}. Two users must not share any ID. */
record SubordinateIds(String user, long first, long count) {
  private static final Pattern LINE = Pattern.compile("([^:]+):(\\d{1,10}):(\\d{1,10})\\s*");

  /**
   * The new base's lines, by user, with a new range moved if it overlaps one of the image's. If a
   * changed range does, it counts as unchanged.
   */
  static Map<String, String> beside(
      Map<String, String> ours, Map<String, String> common, Map<String, String> theirs) {
    List<SubordinateIds> own = parse(ours);
    List<SubordinateIds> offered = parse(theirs);
    long free =
        Stream.concat(own.stream(), offered.stream())
            .mapToLong(SubordinateIds::end)
            .max()
            .orElse(0);
    Map<String, String> lines = new LinkedHashMap<>(theirs);
    for (SubordinateIds range : offered) {
      if (own.stream().anyMatch(range::collidesWith)) {
        lines.put(
            range.user,
            common.getOrDefault(range.user, range.user + ":" + free + ":" + range.count + "\n"));
        free += range.count;
      }
    }
    return lines;
  }

  private static List<SubordinateIds> parse(Map<String, String> lines) {
    return lines.values().stream()
        .flatMap(String::lines)
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(line ->
            new SubordinateIds(
                line.group(1), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))))
        .toList();
  }

  private long end() {
    return first + count;
  }

  private boolean collidesWith(SubordinateIds other) {
    return !user.equals(other.user) && first < other.end() && other.first < end();
  }
}
