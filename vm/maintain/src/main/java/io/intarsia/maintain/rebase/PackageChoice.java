package io.intarsia.maintain.rebase;

import io.intarsia.maintain.rebase.DpkgDatabase.Diversion;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What apt is asked for: the packages that the new base has and the image has not, or older, and
 * what the base's owner chose since the common version.
 *
 * @param common packages of the version that both began with
 * @param ours those of the image
 * @param theirs those of the new base
 * @param diversions what the base's owner diverted, and the image gets, too
 */
record PackageChoice(
    DpkgDatabase common, DpkgDatabase ours, DpkgDatabase theirs, List<Diversion> diversions) {
  private static final String HOLD = "hold";

  static PackageChoice of(SystemFiles common, SystemFiles ours, SystemFiles theirs)
      throws IOException {
    DpkgDatabase before = new DpkgDatabase(common);
    DpkgDatabase our = new DpkgDatabase(ours);
    DpkgDatabase their = new DpkgDatabase(theirs);
    List<Diversion> diversions = new ArrayList<>(their.newDiversions(before));
    diversions.retainAll(their.newDiversions(our));
    diversions.forEach(before::divert);
    diversions.forEach(our::divert);
    return new PackageChoice(before, our, their, diversions);
  }

  /** All packages of the image and the new base. */
  Set<String> all() {
    Set<String> all = new TreeSet<>(ours.packages().keySet());
    all.addAll(theirs.packages().keySet());
    return all;
  }

  private List<String> those(Predicate<String> which) {
    return all().stream().filter(which).toList();
  }

  /** Whether both sides have the same version. */
  boolean isSame(String key) {
    DpkgPackage our = ours.installed(key);
    DpkgPackage their = theirs.installed(key);
    return our != null && their != null && our.version().equals(their.version());
  }

  private boolean isNewer(String key) {
    DpkgPackage our = ours.installed(key);
    DpkgPackage their = theirs.installed(key);
    return our != null
        && their != null
        && VersionOrder.DPKG.compare(their.version(), our.version()) > 0;
  }

  /** Whether the new base has a newer version that the image may take. */
  boolean isUpgraded(String key) {
    return isNewer(key) && (!ours.isWanted(key, HOLD) || common.isWanted(key, HOLD));
  }

  /** Packages of the new base that apt can take. */
  List<DpkgPackage> offered() {
    List<DpkgPackage> offered = new ArrayList<>();
    for (String key : theirs.packages().keySet()) {
      DpkgPackage their = theirs.installed(key);
      if (their != null && (isNewer(key) || ours.installed(key) == null)) {
        offered.add(their);
      }
    }
    return offered;
  }

  /** What the base's owner installed. Its dependencies come by themselves. */
  List<String> added() {
    return those(key ->
        theirs.installed(key) != null
            && ours.installed(key) == null
            && common.installed(key) == null
            && !theirs.isAutomatic(key));
  }

  /**
   * What the base has no more. It goes unless the image needs it, holds it, or its owner asked for
   * what was only a dependency in the base.
   */
  List<String> removed() {
    return those(key ->
        theirs.installed(key) == null
            && ours.installed(key) != null
            && common.installed(key) != null
            && (ours.isAutomatic(key) || !common.isAutomatic(key))
            && (!ours.isWanted(key, HOLD) || common.isWanted(key, HOLD)));
  }

  /** What must not go without a word: what the image's owner installed, and what the base has. */
  List<String> kept() {
    Set<String> removed = Set.copyOf(removed());
    return those(key ->
        ours.installed(key) != null
            && !removed.contains(key)
            && (!ours.isAutomatic(key) || theirs.installed(key) != null));
  }

  /** What was held in the common version, too, and is newer in the base. */
  List<String> released() {
    return those(key -> isUpgraded(key) && ours.isWanted(key, HOLD));
  }

  /** What the base holds, as far as the image's owner did not decide. */
  List<String> held() {
    return those(key ->
        theirs.isWanted(key, HOLD) && common.isWanted(key, HOLD) == ours.isWanted(key, HOLD));
  }

  /** Whether there is nothing to do for apt. */
  boolean isEmpty() {
    return offered().isEmpty() && removed().isEmpty();
  }

  /** What apt is going to do in all likelihood: it knows the dependencies. */
  List<PackageChange> likely() {
    List<PackageChange> changes = new ArrayList<>();
    List<String> added = added();
    for (DpkgPackage each : offered()) {
      String key = theirs.key(each);
      DpkgPackage our = ours.installed(key);
      if (our == null ? added.contains(key) : isUpgraded(key)) {
        changes.add(new PackageChange(key, our == null ? null : our.version(), each.version()));
      }
    }
    return changes;
  }
}
