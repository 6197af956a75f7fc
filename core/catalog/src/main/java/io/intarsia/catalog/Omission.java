package io.intarsia.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Something that `patch` has not updated, although the user does not hold or lock it.
///
/// @param cause `withdrawn`, `unreachable`, `kept-back`, `frozen` or `snap`; see [Incomplete
///   runs](releases.md#incomplete-runs)
/// @param name a package, base, repository or snap; at most 200 for each cause
public record Omission(Cause cause, String name) {
  private static final int MAX_PER_CAUSE = 200;

  public enum Cause {
    /** A package version, or a base, that came with a withdrawn release. */
    WITHDRAWN,
    /** A repository that could not be read. */
    UNREACHABLE,
    /** A package whose update a dependency prevents. */
    KEPT_BACK,
    /** A package whose update is only in a later version of a frozen repository. */
    FROZEN,
    /** A snap, which the running guest refreshes. */
    SNAP;

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public Omission {
    name = VersionStatus.cut(name, VersionStatus.MAX_NAME);
  }

  /** Whether it makes the run incomplete. */
  public boolean needsAction() {
    return cause != Cause.SNAP;
  }

  /** Sorted, without duplicates, and with the first 200 of each cause. */
  public static List<Omission> bounded(List<Omission> all) {
    return all.isEmpty()
        ? List.of()
        : List.of(Cause.values()).stream()
            .flatMap(cause ->
                all.stream()
                    .filter(each -> each.cause == cause)
                    .distinct()
                    .sorted(Comparator.comparing(Omission::name))
                    .limit(MAX_PER_CAUSE))
            .toList();
  }
}
