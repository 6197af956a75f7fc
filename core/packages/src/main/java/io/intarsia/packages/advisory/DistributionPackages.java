package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.OtherSystem;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds language packages that the distribution ships and patches without a new version. */
final class DistributionPackages {
  private static final Set<String> SYSTEM =
      Set.of("dpkg", "rpm", "apk", "pacman", "opkg", "windows");
  private static final Set<String> PATCHED_BY_DISTRIBUTION = Set.of("python", "node", "ruby");

  /** Where {@code npm --global} installs, too, if Node does not come from the distribution. */
  private static final Pattern GLOBAL =
      Pattern.compile("/usr/lib/node_modules/(@[^/]+/)?([^/]+)/.*");

  private static final Pattern PREFIX = Pattern.compile("^node(js)?\\d*-");

  private final InstalledSoftware software;
  private final Set<Name> names = new HashSet<>();

  private record Name(@Nullable OtherSystem system, String name) {}

  DistributionPackages(InstalledSoftware software) {
    this.software = software;
    for (InstalledPackage each : software.packages()) {
      if (isSystemPackage(each)) {
        names.add(new Name(each.otherSystem(), PREFIX.matcher(each.name()).replaceFirst("")));
      }
    }
  }

  /** Whether the system's own package manager has installed it. */
  static boolean isSystemPackage(InstalledPackage each) {
    return SYSTEM.contains(each.manager());
  }

  /** Whether only the distribution's advisories apply, not those of its language. */
  boolean isPatchedByDistribution(InstalledPackage each) {
    return PATCHED_BY_DISTRIBUTION.contains(each.manager()) && isCovered(each);
  }

  /** Whether the distribution's advisories cover this language package. */
  boolean isCovered(InstalledPackage each) {
    String path = each.path();
    OperatingSystem system = software.systemOf(each);
    if (system == null
        || isSystemPackage(each)
        || !path.startsWith("/usr/")
        || path.startsWith("/usr/local/")
        // On Alpine, pip and gem install into the system's directories.
        || (system.id().equals("alpine") && PATCHED_BY_DISTRIBUTION.contains(each.manager()))) {
      return false;
    }
    Matcher global = GLOBAL.matcher(path);
    return !global.matches() || names.contains(new Name(each.otherSystem(), global.group(2)));
  }
}
