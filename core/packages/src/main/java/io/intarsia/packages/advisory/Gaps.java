package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OtherSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The packages of a version that no advisory covers. */
final class Gaps {
  private final InstalledSoftware software;

  /** Package counts by reason. */
  private final Map<String, Integer> packages = new TreeMap<>();

  Gaps(InstalledSoftware software) {
    this.software = software;
  }

  /** The {@code names} are those that advisories would use for the package. */
  void add(InstalledPackage each, List<Subject> names) {
    packages.merge(reason(each, names), 1, Integer::sum);
  }

  private String reason(InstalledPackage each, List<Subject> names) {
    if (each.manager().equals("windows")) {
      return "Windows (not covered by the advisories)";
    }
    if (each.version().isEmpty()) {
      return each.manager() + " (no version is recorded)";
    }
    if (DistributionPackages.isSystemPackage(each)) {
      String booted = software.system() == null ? "an unknown system" : software.system().name();
      return (each.otherSystem() == null ? booted : OtherSystem.label(each.otherSystem()))
          + " (not covered by the advisories)";
    }
    if (!names.isEmpty()) {
      return names.getFirst().ecosystem().family() + " (not covered by the advisories)";
    }
    return each.manager().equals("java")
        ? "Java archives (no Maven group id is recorded)"
        : each.manager() + " (not supported by this version of Intarsia)";
  }

  List<String> texts() {
    List<String> texts = new ArrayList<>();
    if (software.packages().stream()
        .filter(each -> each.otherSystem() == null)
        .noneMatch(DistributionPackages::isSystemPackage)) {
      texts.add("no package database was found");
    }
    packages.forEach((reason, count) ->
        texts.add(count + (count == 1 ? " package from " : " packages from ") + reason));
    texts.addAll(software.notes());
    return texts;
  }
}
