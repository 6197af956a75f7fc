package io.intarsia.library.compare;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.VersionOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The package differences between two versions, matched by system, manager and name. Package
 * versions that the manager considers equal do not differ.
 *
 * @param added packages only in the second version
 * @param removed packages only in the first version
 * @param upgraded packages that are newer in the second version
 * @param downgraded packages that are older in the second version
 */
public record PackageComparison(
    List<InstalledPackage> added,
    List<InstalledPackage> removed,
    List<Change> upgraded,
    List<Change> downgraded) {

  /** A package in two versions. */
  public record Change(InstalledPackage from, InstalledPackage to) {}

  private record Name(String partition, String manager, String name) implements Comparable<Name> {
    private static final Comparator<Name> ORDER =
        Comparator.comparing(Name::partition)
            .thenComparing(Name::manager)
            .thenComparing(Name::name);

    @Override
    public int compareTo(Name other) {
      return ORDER.compare(this, other);
    }
  }

  /** The packages of one name that only one of the two versions has. */
  private record Sides(List<InstalledPackage> before, List<InstalledPackage> after) {
    Sides() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  public static PackageComparison of(List<InstalledPackage> a, List<InstalledPackage> b) {
    Map<Name, Sides> names = new TreeMap<>();
    a.forEach(each -> addDistinct(sides(names, each).before, each));
    b.forEach(each -> addDistinct(sides(names, each).after, each));
    PackageComparison found =
        new PackageComparison(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    names.values().forEach(found::add);
    return found;
  }

  private static Sides sides(Map<Name, Sides> names, InstalledPackage each) {
    String partition = each.otherSystem() == null ? "" : each.otherSystem().partition();
    return names.computeIfAbsent(
        new Name(partition, each.manager(), each.name()), _ -> new Sides());
  }

  /** Node and Java programs often bundle the same library in many places. */
  private static void addDistinct(List<InstalledPackage> all, InstalledPackage each) {
    if (all.stream().noneMatch(other -> isSame(other, each))) {
      all.add(each);
    }
  }

  private static boolean isSame(InstalledPackage a, InstalledPackage b) {
    return hasSameArchitecture(a, b) && order(a, b) == 0;
  }

  private static boolean hasSameArchitecture(InstalledPackage a, InstalledPackage b) {
    return a.architecture().equals(b.architecture());
  }

  private static int order(InstalledPackage a, InstalledPackage b) {
    return VersionOrder.of(a.manager()).compare(a.version(), b.version());
  }

  private void add(Sides sides) {
    pairs(sides, PackageComparison::isSame);
    List<Change> changes = pairs(sides, PackageComparison::hasSameArchitecture);
    changes.addAll(pairs(sides, (_, _) -> true));
    for (Change change : changes) {
      int order = order(change.from, change.to);
      if (order != 0) {
        (order < 0 ? upgraded : downgraded).add(change);
      }
    }
    removed.addAll(sides.before);
    added.addAll(sides.after);
  }

  /** Removes and returns the matching pairs. */
  private static List<Change> pairs(
      Sides sides, BiPredicate<InstalledPackage, InstalledPackage> matches) {
    List<Change> pairs = new ArrayList<>();
    for (InstalledPackage after : List.copyOf(sides.after)) {
      sides.before.stream()
          .filter(before -> matches.test(before, after))
          .findFirst()
          .ifPresent(before -> {
            sides.before.remove(before);
            sides.after.remove(after);
            pairs.add(new Change(before, after));
          });
    }
    return pairs;
  }
}
