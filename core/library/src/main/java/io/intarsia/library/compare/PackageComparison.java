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
 * Which packages differ between two versions, each by manager and name. Versions that the manager
 * takes for equal do not differ.
 *
 * @param added packages that only the second has
 * @param removed packages that only the first has
 * @param upgraded packages that are newer in the second
 * @param downgraded packages that are older there
 */
public record PackageComparison(
    List<InstalledPackage> added,
    List<InstalledPackage> removed,
    List<Change> upgraded,
    List<Change> downgraded) {

  /** A package in two versions. */
  public record Change(InstalledPackage from, InstalledPackage to) {}

  private record Name(String manager, String name) implements Comparable<Name> {
    private static final Comparator<Name> ORDER =
        Comparator.comparing(Name::manager).thenComparing(Name::name);

    @Override
    public int compareTo(Name other) {
      return ORDER.compare(this, other);
    }
  }

  /** What only one of two versions has of one name. */
  private record Both(List<InstalledPackage> before, List<InstalledPackage> after) {
    Both() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  /** Compares the packages of two versions. */
  public static PackageComparison of(List<InstalledPackage> a, List<InstalledPackage> b) {
    Map<Name, Both> names = new TreeMap<>();
    a.forEach(each -> addDistinct(both(names, each).before, each));
    b.forEach(each -> addDistinct(both(names, each).after, each));
    PackageComparison found =
        new PackageComparison(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    names.values().forEach(found::add);
    return found;
  }

  private static Both both(Map<Name, Both> names, InstalledPackage each) {
    return names.computeIfAbsent(new Name(each.manager(), each.name()), _ -> new Both());
  }

  /** Programs of Node and Java bring the same library along in many places. */
  private static void addDistinct(List<InstalledPackage> all, InstalledPackage each) {
    if (all.stream().noneMatch(other -> isSame(other, each))) {
      all.add(each);
    }
  }

  private static boolean isSame(InstalledPackage a, InstalledPackage b) {
    return isOfSameArchitecture(a, b) && order(a, b) == 0;
  }

  private static boolean isOfSameArchitecture(InstalledPackage a, InstalledPackage b) {
    return a.architecture().equals(b.architecture());
  }

  private static int order(InstalledPackage a, InstalledPackage b) {
    return VersionOrder.of(a.manager()).compare(a.version(), b.version());
  }

  private void add(Both both) {
    pairs(both, PackageComparison::isSame);
    List<Change> changes = pairs(both, PackageComparison::isOfSameArchitecture);
    changes.addAll(pairs(both, (_, _) -> true));
    for (Change change : changes) {
      int order = order(change.from, change.to);
      if (order != 0) {
        (order < 0 ? upgraded : downgraded).add(change);
      }
    }
    removed.addAll(both.before);
    added.addAll(both.after);
  }

  /** Takes out packages that go together. */
  private static List<Change> pairs(
      Both both, BiPredicate<InstalledPackage, InstalledPackage> together) {
    List<Change> pairs = new ArrayList<>();
    for (InstalledPackage after : List.copyOf(both.after)) {
      both.before.stream()
          .filter(before -> together.test(before, after))
          .findFirst()
          .ifPresent(before -> {
            both.before.remove(before);
            both.after.remove(after);
            pairs.add(new Change(before, after));
          });
    }
    return pairs;
  }
}
