package io.intarsia.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Something that `patch` has not updated, although the user does not hold or lock it. Unless it is
/// a snap, it is the stored form of a gap.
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
    /** A package that did not get its update, or a path that did not get the change of its base. */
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

  /** The stored form of a gap of a rebase. */
  public static Omission of(Gap gap) {
    return new Omission(Cause.KEPT_BACK, gap.name());
  }

  /** Null for a snap, which no run can update. */
  public @Nullable Gap gap(String image) {
    GapKind kind =
        switch (cause) {
          case WITHDRAWN -> GapKind.WITHDRAWN;
          case UNREACHABLE -> GapKind.UNREACHABLE;
          case KEPT_BACK -> name.startsWith("/") ? GapKind.BASE_CHANGE : GapKind.KEPT_BACK;
          case FROZEN -> GapKind.FROZEN;
          case SNAP -> null;
        };
    return kind == null ? null : Gap.of(kind, image, null, name, reason(name));
  }

  public static List<Gap> gaps(String image, List<Omission> all) {
    return all.stream().flatMap(each -> Stream.ofNullable(each.gap(image))).toList();
  }

  /** Explains it, or several like it, and says what the user can do. */
  public String reason(String names) {
    return switch (cause) {
      case WITHDRAWN -> "a rollback keeps out " + names + " (--retry overrides it)";
      case UNREACHABLE ->
          "cannot read the repository "
              + names
              + " ('intarsia show NAME --attempt latest' has the cause; correct or remove the"
              + " source with 'intarsia edit', or permit a loopback address with --allow-address)";
      case KEPT_BACK ->
          name.startsWith("/")
              ? "the base's change to " + names + " was not applied (make it in the running guest)"
              : "a dependency or the image's own build prevents the update of "
                  + names
                  + " (resolve it, or hold the package, with 'intarsia edit --chroot')";
      case FROZEN ->
          "a frozen repository lacks the update of "
              + names
              + " (change or delete /etc/dnf/vars/releasever with 'intarsia edit')";
      case SNAP -> "snaps are refreshed only by a running guest: " + names;
    };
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
