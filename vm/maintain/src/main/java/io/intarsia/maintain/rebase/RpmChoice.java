package io.intarsia.maintain.rebase;

import io.intarsia.packages.VersionOrder;
import io.intarsia.packages.rpm.RpmPackage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What to request from the package manager. A system may have several versions of a package, as
 * with kernels, and several architectures.
 */
final class RpmChoice {
  private static final Comparator<RpmPackage> BY_VERSION =
      Comparator.comparing(RpmPackage::version, VersionOrder.RPM);

  private final RpmSystem common;
  private final RpmSystem ours;
  private final RpmSystem theirs;

  /** The names that some side has for more than one architecture. */
  private final Set<String> multilib = new TreeSet<>();

  private final Map<String, RpmPackage> commonNewest;
  private final Map<String, RpmPackage> ourNewest;
  private final Map<String, RpmPackage> theirNewest;

  RpmChoice(RpmSystem common, RpmSystem ours, RpmSystem theirs) {
    this.common = common;
    this.ours = ours;
    this.theirs = theirs;
    Map<String, String> architectures = new HashMap<>();
    Stream.of(common, ours, theirs)
        .flatMap(system -> system.packages().values().stream())
        .filter(each -> !each.architecture().equals("noarch"))
        .forEach(each -> {
          String other = architectures.put(each.name(), each.architecture());
          if (other != null && !other.equals(each.architecture())) {
            multilib.add(each.name());
          }
        });
    this.commonNewest = newest(common.packages().values());
    this.ourNewest = newest(ours.packages().values());
    this.theirNewest = newest(theirs.packages().values());
  }

  RpmSystem common() {
    return common;
  }

  RpmSystem ours() {
    return ours;
  }

  RpmSystem theirs() {
    return theirs;
  }

  private String key(RpmPackage pkg) {
    return key(pkg.name(), pkg.architecture());
  }

  /** The name, qualified with the architecture if there are several. */
  String key(String name, String architecture) {
    return multilib.contains(name) ? name + "." + architecture : name;
  }

  private Map<String, RpmPackage> newest(Collection<RpmPackage> packages) {
    Map<String, RpmPackage> newest = new HashMap<>();
    for (RpmPackage each : packages) {
      newest.merge(key(each), each, (a, b) -> BY_VERSION.compare(a, b) < 0 ? b : a);
    }
    return newest;
  }

  /** The base's packages that are newer than the image's, or missing from it. */
  List<RpmPackage> offered() {
    return theirs.packages().values().stream()
        .filter(their -> {
          RpmPackage our = ourNewest.get(key(their));
          return our == null || BY_VERSION.compare(their, our) > 0;
        })
        .toList();
  }

  /** The offered packages, except for those that the image removed. */
  List<RpmPackage> wanted() {
    return offered().stream()
        .filter(each -> ourNewest.containsKey(key(each)) || !commonNewest.containsKey(key(each)))
        .toList();
  }

  /** The packages that the image inherited and the base no longer has in that version. */
  List<RpmPackage> dropped() {
    return ours.packages().values().stream()
        .filter(each -> common.has(each) && !theirs.has(each))
        .toList();
  }

  /** The base's newest version of a package, or null. */
  @Nullable RpmPackage successor(RpmPackage pkg) {
    return theirNewest.get(key(pkg));
  }

  /** Whether the base itself removed every version of the package with this key. */
  boolean isRemovedInBase(String key) {
    return commonNewest.containsKey(key) && !theirNewest.containsKey(key);
  }

  /** The public keys that the base has imported since the common version. */
  List<RpmPackage> newKeys() {
    return theirs.keys().values().stream()
        .filter(each ->
            !common.keys().containsKey(each.version()) && !ours.keys().containsKey(each.version()))
        .toList();
  }

  boolean isEmpty() {
    return wanted().isEmpty() && dropped().isEmpty() && newKeys().isEmpty();
  }

  List<PackageChange> estimatedChanges() {
    List<PackageChange> changes = new ArrayList<>();
    for (RpmPackage each : wanted()) {
      RpmPackage our = ourNewest.get(key(each));
      changes.add(new PackageChange(key(each), our == null ? null : our.version(), each.version()));
    }
    return changes;
  }

  /** Whether the changes install this package. */
  boolean isInstalledBy(List<PackageChange> changes, RpmPackage pkg) {
    String key = key(pkg);
    return changes.stream()
        .anyMatch(each -> each.name().equals(key) && pkg.version().equals(each.to()));
  }
}
