package io.intarsia.maintain.rebase.merge;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan of a rebase: removals deepest first, then changes with parents before children. */
public record MergePlan(
    List<Change.Removal> removals, List<Change> changes, List<PathConflict> conflicts) {
  /** The paths that it removes or changes. */
  public Set<String> paths() {
    return Stream.concat(removals.stream(), changes.stream())
        .map(Change::path)
        .collect(Collectors.toSet());
  }
}
