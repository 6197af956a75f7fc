package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds language packages that the distribution ships and patches without a new version. */
final class DistributionPackages {
  private static final Set<String> SYSTEM =
      Set.of("dpkg", "rpm", "apk", "pacman", "opkg", "windows");
  private static final Set<String> PATCHED_BY_DISTRIBUTION = Set.of("python", "node", "ruby");

  /** Where {@code npm --global} installs, too, if Node does not come from the distribution. */
  private static final Pattern GLOBAL =
      Pattern.compile("/usr/lib/node_modules/(@[^/]+/)?([^/]+)/.*");

  private static final Pattern PREFIX = Pattern.compile("^node(js)?\\d*-");

  private final boolean isSystem;
  private final boolean isAlpine;
  private final Set<String> names = new HashSet<>();

  DistributionPackages(InstalledSoftware software) {
    this.isSystem = software.system() != null;
    this.isAlpine = software.system() != null && software.system().id().equals("alpine");
    for (InstalledPackage each : software.packages()) {
      if (isSystemPackage(each)) {
        names.add(PREFIX.matcher(each.name()).replaceFirst(""));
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
    if (!isSystem
        || isSystemPackage(each)
        || !path.startsWith("/usr/")
        || path.startsWith("/usr/local/")
        // On Alpine, pip and gem install into the system's directories.
        || (isAlpine && PATCHED_BY_DISTRIBUTION.contains(each.manager()))) {
      return false;
    }
    Matcher global = GLOBAL.matcher(path);
    return !global.matches() || names.contains(global.group(2));
  }
}
