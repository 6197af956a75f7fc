package io.intarsia.maintain.update;

import io.intarsia.catalog.Omission;
import io.intarsia.catalog.Omission.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a check for updates has found.
 *
 * <pre>
 * withdrawn NAME VERSION  it was left out
 * sources DIGEST          of the image's source settings
 * state DIGESTS           of the lasting content of each index
 * index DIGEST URL        for each index, provided that the host can fetch them all
 * </pre>
 *
 * @param lines those that {@code update.sh} reports, and the ones above
 */
record UpdatePlan(List<String> lines) {
  static final UpdatePlan UNKNOWN = new UpdatePlan(List.of());

  /** For an index, or for all sources: inside the image, so unable to change without it. */
  static final String LOCAL = "local";

  private static final Map<String, Cause> CAUSES =
      Map.of(
          "keep", Cause.KEPT_BACK,
          "frozen", Cause.FROZEN,
          "unreachable", Cause.UNREACHABLE,
          "snap", Cause.SNAP,
          "withdrawn", Cause.WITHDRAWN);

  UpdatePlan {
    lines = List.copyOf(lines);
  }

  /** The rest of each line that starts with this word. */
  List<String> values(String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .toList();
  }

  /** The first of the {@link #values}, or empty. */
  String value(String word) {
    return values(word).stream().findFirst().orElse("");
  }

  UpdatePlan with(List<String> more) {
    return new UpdatePlan(Stream.concat(lines.stream(), more.stream()).toList());
  }

  /** As in {@link UpdateResult}. */
  List<String> pending() {
    if (lines.contains("unchanged")) {
      return List.of();
    }
    Stream<String> removed = values("remove").stream().map(name -> name + " removed");
    return Stream.concat(values("install").stream(), removed).distinct().sorted().toList();
  }

  List<Omission> omissions() {
    List<Omission> all = new ArrayList<>();
    CAUSES.forEach((word, cause) -> values(word).forEach(it -> all.add(new Omission(cause, it))));
    return all;
  }

  /** Whether it holds for as long as the image and its repositories stay the same. */
  boolean isRepeatable() {
    return values("unreachable").isEmpty() && !value("state").isEmpty();
  }

  /** Whether a new check would leave out the same versions. */
  boolean agreesWith(Predicate<String> isWithdrawn) {
    return values("withdrawn").stream().allMatch(isWithdrawn)
        && values("install").stream().noneMatch(isWithdrawn);
  }
}
