package io.intarsia.cli.scan;

import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.filter.Component;
import io.intarsia.packages.filter.Suppression;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An advisory that affects one version of a package, in any number of files and images. Each bit
 * set holds indexes into the list of scanned versions.
 */
final class Finding {
  /** Malware first, then fixable findings, then the most severe. Higher IDs tend to be newer. */
  static final Comparator<Finding> ORDER =
      Comparator.comparing((Finding each) -> !each.advisory.rating().isMalware())
          .thenComparing(each -> !each.isFixable())
          .thenComparing(each -> each.advisory.severity(), Comparator.reverseOrder())
          .thenComparing(each -> OtherSystem.label(each.installed.otherSystem()))
          .thenComparing(each -> source(each.installed))
          .thenComparing(each -> each.advisory.id(), Comparator.reverseOrder())
          .thenComparing(each -> each.installed.name());

  final InstalledPackage installed;
  final Component firstCopy;
  final Advisory advisory;

  /** The versions for which it is reported. */
  final BitSet images = new BitSet();

  /** The versions in which the package belongs to a kernel that does not boot by default. */
  final BitSet nonDefaultKernel = new BitSet();

  final Map<String, BitSet> files = new TreeMap<>();
  final Map<Origin, BitSet> origins = new LinkedHashMap<>(2);

  final Map<Suppression, BitSet> suppressed = new EnumMap<>(Suppression.class);

  /** Identifies it in the store. A change of its text would revoke every acceptance. */
  final int mark;

  Finding(Component firstCopy, Advisory advisory) {
    this.installed = firstCopy.installed();
    this.firstCopy = firstCopy;
    this.advisory = advisory;
    this.mark =
        ScanOutcome.mark(
            advisory.id() + " in " + installed.name(),
            advisory.severity(),
            advisory.fixed() != null);
  }

  static String source(InstalledPackage each) {
    return Objects.requireNonNullElse(each.source(), each.name());
  }

  /** Whether the path of a package is only that of the distribution's package database. */
  static boolean isSystemPackage(InstalledPackage each) {
    return switch (each.manager()) {
      case "dpkg", "rpm", "apk", "pacman", "opkg", "windows" -> true;
      default -> false;
    };
  }

  /** The CVEs of an advisory, or else its ID. */
  static List<String> vulnerabilities(Advisory advisory) {
    List<String> cves = advisory.cves();
    return cves.isEmpty() ? List.of(advisory.id()) : cves;
  }

  void add(int image, String file, @Nullable Origin origin) {
    if (!images.get(image)) {
      setOrigin(image, origin);
    } else {
      // Of several copies, the one that a rebase helps least decides.
      boolean isInherited = origins.values().stream().anyMatch(each -> each.get(image));
      if (isInherited && (origin == null || origin.fixedIn() == null)) {
        origins.values().forEach(each -> each.clear(image));
        origins.values().removeIf(BitSet::isEmpty);
        setOrigin(image, origin);
      }
    }
    images.set(image);
    files.computeIfAbsent(file, _ -> new BitSet()).set(image);
  }

  private void setOrigin(int image, @Nullable Origin origin) {
    if (origin != null) {
      origins.computeIfAbsent(origin, _ -> new BitSet()).set(image);
    }
  }

  boolean isSuppressedIn(int image) {
    return !suppressed.isEmpty() && suppressed.values().stream().anyMatch(each -> each.get(image));
  }

  boolean isSuppressedBy(Suppression reason, int image) {
    BitSet versions = suppressed.get(reason);
    return versions != null && versions.get(image);
  }

  boolean isFixable() {
    return advisory.fixed() != null;
  }

  /** Describes it for an alert. */
  String example() {
    List<String> names = vulnerabilities(advisory);
    return "%s in %s (%s, %s)"
        .formatted(
            names.size() == 1 ? names.getFirst() : advisory.id(),
            source(installed),
            advisory.rating().isMalware() ? "malware" : advisory.severity().label() + " severity",
            isFixable() ? "fixed in " + advisory.fixed() : "no fix");
  }
}
