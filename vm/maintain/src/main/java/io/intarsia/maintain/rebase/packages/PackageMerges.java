package io.intarsia.maintain.rebase.packages;

import io.intarsia.maintain.rebase.merge.Conflict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The merges of all packages of a system.
 *
 * @param bySlot a slot holds one build on each side. It is the package's name, and includes the
 *     version if several can be installed at once.
 * @param slotOf finds the slot that a change concerns
 */
public record PackageMerges(
    SortedMap<String, PackageMerge> bySlot, Function<PackageChange, String> slotOf) {

  public PackageMerge get(String slot) {
    return Objects.requireNonNull(bySlot.get(slot));
  }

  public List<String> slots(Predicate<PackageMerge> condition) {
    return bySlot.keySet().stream().filter(slot -> condition.test(get(slot))).toList();
  }

  /** The conflicts, given what the package manager did. */
  public List<PackageConflict> conflicts(List<PackageChange> changes) {
    Map<String, PackageChange> changed = new HashMap<>();
    changes.forEach(each -> changed.put(slotOf.apply(each), each));
    List<PackageConflict> conflicts = new ArrayList<>();
    bySlot.forEach((slot, merge) -> {
      PackageConflict conflict = merge.conflict(changed.get(slot));
      if (conflict != null) {
        conflicts.add(conflict);
      }
    });
    return conflicts;
  }

  /** The conflicts in which the image's choice has prevailed, although nothing holds it. */
  public List<PackageConflict> keptWithoutHold(List<PackageChange> changes) {
    SortedMap<String, PackageMerge> free = new TreeMap<>(bySlot);
    free.values().removeIf(merge -> merge.mark() == PackageMerge.Mark.HELD);
    return new PackageMerges(free, slotOf)
        .conflicts(changes).stream()
            .filter(each -> each.resolution() == Conflict.Resolution.OURS)
            .toList();
  }

  /** Names the packages that stay older than in the base, and that no conflict mentions. */
  public List<String> warnings(List<PackageChange> changes) {
    List<String> names = new ArrayList<>(slots(PackageMerge::isBehind));
    names.removeAll(changes.stream().map(slotOf).toList());
    return names.isEmpty()
        ? List.of()
        : List.of(
            "these packages stay older than in the base image, which did not change them: "
                + String.join(", ", names));
  }
}
