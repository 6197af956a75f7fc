package io.intarsia.server.search;

import io.intarsia.library.search.PackageCondition;
import io.intarsia.packages.InstalledPackage;
import java.util.List;

/**
 * Version bounds as users type them, in upstream numbering. A package's version may add an epoch
 * and a revision, as in {@code 1:9.2p1-2}.
 */
record VersionConstraint(List<PackageCondition.Bound> bounds) {
  private static final List<String> WITH_EQUAL = List.of("=", "==", "<=", ">=");

  /** Whether all bounds hold for a version of a package. */
  boolean matches(String manager, String version) {
    return bounds.stream().allMatch(bound -> holds(bound, manager, version));
  }

  private static boolean holds(PackageCondition.Bound bound, String manager, String version) {
    String compared = bound.version().contains(":") ? version : version.replaceFirst("^\\d+:", "");
    return (WITH_EQUAL.contains(bound.relation()) && hasPrefix(compared, bound.version()))
        || new PackageCondition(null, "*", List.of(bound))
            .matches(InstalledPackage.of(manager, "any", version));
  }

  /** {@code 3.0.1-2} begins with {@code 3.0.1}; {@code 3.0.11} does not. */
  private static boolean hasPrefix(String version, String typed) {
    int end = typed.length();
    return version.startsWith(typed)
        && (version.length() == end
            || !Character.isDigit(version.charAt(end))
            || !Character.isDigit(typed.charAt(end - 1)));
  }
}
