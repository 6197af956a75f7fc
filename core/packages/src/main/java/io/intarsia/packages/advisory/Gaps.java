package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.PackageOrigin.Publisher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The packages of a version that no advisory covers. */
final class Gaps {
  private static final String NO_DATABASE = "no package database was found";

  private final InstalledSoftware software;

  /** The packages by reason. */
  private final Map<String, List<InstalledPackage>> packages = new TreeMap<>();

  private final Predicate<String> isAccepted;
  private final List<String> accepted = new ArrayList<>();
  private final Set<String> reasonsWithoutFeed = new HashSet<>();
  private final Map<String, String> namesByReason = new HashMap<>();
  private boolean canAcceptMore;

  Gaps(InstalledSoftware software, Predicate<String> isAccepted) {
    this.isAccepted = isAccepted;
    this.software = software;
  }

  /** The {@code names} are those that advisories would use for the package. */
  void add(InstalledPackage each, List<Subject> names) {
    boolean isAcceptable = names.isEmpty() && !DistributionPackages.isSystemPackage(each);
    if (isAcceptable && isAccepted.test(each.fullLocation())) {
      accepted.add(each.name() + " in " + each.fullLocation());
    } else {
      canAcceptMore |= isAcceptable;
      String reason = reason(each, names);
      packages.computeIfAbsent(reason, _ -> new ArrayList<>()).add(each);
      OperatingSystem system = software.systemOf(each);
      if (system != null && (hasNoFeed(each) || each.manager().equals("windows"))) {
        reasonsWithoutFeed.add(reason);
        namesByReason.put(reason, system.releaseName());
      } else {
        namesByReason.put(
            reason, names.isEmpty() ? each.manager() : names.getFirst().ecosystem().family());
      }
    }
  }

  /** Whether it belongs to an identified distribution for which no advisories are published. */
  private boolean hasNoFeed(InstalledPackage each) {
    OperatingSystem system = software.systemOf(each);
    return DistributionPackages.isSystemPackage(each)
        && !each.manager().equals("windows")
        && system != null
        && Ecosystem.of(system) == null;
  }

  private String reason(InstalledPackage each, List<Subject> names) {
    if (each.manager().equals("windows")) {
      return "Windows (not covered by the advisories)";
    }
    if (each.manager().equals("java") && names.isEmpty() && each.name().indexOf(':') <= 0) {
      return "Java archives (could not be identified)";
    }
    if (Subject.lacksVersion(each) && !hasNoFeed(each)) {
      return each.manager() + " (no version is recorded)";
    }
    if (DistributionPackages.isSystemPackage(each)) {
      String booted = software.system() == null ? "an unknown system" : software.system().name();
      return (each.otherSystem() == null ? booted : OtherSystem.label(each.otherSystem()))
          + (hasNoFeed(each) ? " (no feed exists)" : " (not covered by the advisories)");
    }
    if (!names.isEmpty()) {
      return names.getFirst().ecosystem().family() + " (not covered by the advisories)";
    }
    return each.manager() + " (not supported by this version of Intarsia)";
  }

  List<String> texts() {
    List<String> texts = new ArrayList<>();
    if (software.packages().stream()
        .filter(each -> each.otherSystem() == null)
        .noneMatch(DistributionPackages::isSystemPackage)) {
      texts.add(NO_DATABASE);
    }
    packages.forEach((reason, all) -> texts.add(count(all) + " from " + reason));
    texts.addAll(software.notes());
    return texts;
  }

  /** The system, feed or package manager that each of the {@link #texts} concerns, if any. */
  Map<String, String> names() {
    Map<String, String> names = new HashMap<>();
    packages.forEach(
        (reason, all) -> names.put(count(all) + " from " + reason, namesByReason.get(reason)));
    if (software.system() != null) {
      names.put(NO_DATABASE, software.system().releaseName());
    }
    return names;
  }

  /** Those of the {@link #texts} that concern a distribution for which no feed exists. */
  List<String> withoutFeed() {
    return packages.entrySet().stream()
        .filter(each -> reasonsWithoutFeed.contains(each.getKey()))
        .map(each -> count(each.getValue()) + " from " + each.getKey())
        .toList();
  }

  List<Unchecked> unchecked() {
    List<Unchecked> unchecked = new ArrayList<>();
    packages.forEach((reason, all) -> {
      String text = count(all) + " from " + reason;
      all.forEach(each -> unchecked.add(new Unchecked(each, text)));
    });
    return unchecked;
  }

  /** The software that no feed can cover. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    accepted.forEach(each -> notes.add("not checked, but accepted by the ignore file: " + each));
    if (canAcceptMore) {
      notes.add(
          "to accept an unidentified or unversioned library, list its path in an --ignorefile");
    }
    for (String each : software.containers()) {
      notes.add("system packages are not examined in " + each);
    }
    Map<String, Set<String>> byVendor = new TreeMap<>();
    for (InstalledPackage each : software.packages()) {
      if (DistributionPackages.isSystemPackage(each) && each.publisher() == Publisher.THIRD_PARTY) {
        byVendor
            .computeIfAbsent(
                Objects.requireNonNullElse(each.vendor(), "an unknown vendor"),
                _ -> new TreeSet<>())
            .add(each.name());
      }
    }
    byVendor.forEach((vendor, names) ->
        notes.add(
            "the distribution's advisories do not cover %s from %s: %s"
                .formatted(count(names), vendor, String.join(", ", names))));
    return notes;
  }

  private static String count(Collection<?> packages) {
    return packages.size() + (packages.size() == 1 ? " package" : " packages");
  }
}
