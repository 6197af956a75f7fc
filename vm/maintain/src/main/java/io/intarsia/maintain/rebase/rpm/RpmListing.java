package io.intarsia.maintain.rebase.rpm;

import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.packages.VersionOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The packages that the image's own rpm lists.
 *
 * @param installations by {@link RpmChoice#key} and version, a value that changes if the package is
 *     reinstalled
 */
record RpmListing(Map<String, Map<String, String>> installations) {
  /** Parses lines of the form {@code NAME ARCH VERSION INSTALLATION}. */
  static RpmListing parse(String text, RpmChoice choice) {
    Map<String, Map<String, String>> installations = new TreeMap<>();
    for (String line : text.lines().toList()) {
      String[] fields = line.split(" ", -1);
      if (fields.length == 4) {
        installations
            .computeIfAbsent(choice.key(fields[0], fields[1]), _ -> new TreeMap<>())
            .put(fields[2], fields[3]);
      }
    }
    return new RpmListing(installations);
  }

  /** The changes that lead to another listing. A new kernel is not an upgrade of a removed one. */
  List<PackageChange> changesTo(RpmListing after, RpmChoice choice) {
    List<PackageChange> changes = new ArrayList<>();
    Set<String> keys = new TreeSet<>(installations.keySet());
    keys.addAll(after.installations.keySet());
    for (String key : keys) {
      NavigableSet<String> removed = versionsMissingFrom(after, key);
      NavigableSet<String> added = after.versionsMissingFrom(this, key);
      if (!choice.isInstallOnly(key) && !removed.isEmpty() && !added.isEmpty()) {
        changes.add(PackageChange.of(key, removed.pollLast(), added.pollLast(), VersionOrder.RPM));
      }
      added.forEach(version -> changes.add(new PackageChange(key, null, version)));
      removed.forEach(version -> changes.add(new PackageChange(key, version, null)));
      versions(key)
          .forEach((version, installation) -> {
            if (!after.versions(key).getOrDefault(version, installation).equals(installation)) {
              changes.add(new PackageChange(key, version, version));
            }
          });
    }
    return changes;
  }

  private Map<String, String> versions(String key) {
    return installations.getOrDefault(key, Map.of());
  }

  private NavigableSet<String> versionsMissingFrom(RpmListing other, String key) {
    NavigableSet<String> missing = new TreeSet<>(VersionOrder.RPM);
    missing.addAll(versions(key).keySet());
    other.versions(key).keySet().forEach(missing::remove);
    return missing;
  }
}
