package io.intarsia.store.gc;

import io.intarsia.store.GcPolicy;
import io.intarsia.store.PackId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses dependent packs to recompress so that their bases can be freed. While too much of the
 * store is reclaimable, it takes the packs that save most per byte, along with those worth
 * rewriting for their own garbage.
 */
final class BaseReplacement {
  private final Set<PackId> dependentPacks = new HashSet<>();
  private double savedBytes;
  private double keptBytes;

  /** Packs that save space together; empty if the saving is only a pack's own garbage. */
  private record Item(
      List<PackId> dependentPacks,
      double savedBytes,
      double length,
      double deadBytes,
      double writtenBytes) {
    double savingRatio() {
      return (savedBytes + deadBytes) / Math.max(1, length);
    }

    double costPerSavedByte() {
      return writtenBytes / Math.max(1, savedBytes + deadBytes);
    }
  }

  /**
   * Makes the choice.
   *
   * @param candidates rewritable packs with live data
   * @param rewritten packs that are rewritten in any case
   * @param allLiveBytes stored bytes in the whole store that are live other than as bases
   */
  static BaseReplacement of(
      Collection<BaseGroups.Group> groups,
      Collection<PackUse> candidates,
      Collection<PackUse> rewritten,
      double allLiveBytes,
      GcPolicy policy,
      RewriteBudget budget) {
    BaseReplacement choice = new BaseReplacement();
    List<Item> items = items(groups, candidates, rewritten, policy.rewriteBelow() / 100.0);
    items.sort(Comparator.comparingDouble(Item::savingRatio).reversed());
    double left = 0;
    for (Item item : items) {
      left += item.savedBytes + item.deadBytes;
    }
    List<Item> wanted = new ArrayList<>();
    for (Item item : items) {
      if (left > allLiveBytes * policy.slack() / 100) {
        left -= item.savedBytes + item.deadBytes;
        wanted.add(item);
      } else {
        choice.keptBytes += item.savedBytes;
      }
    }
    List<PackUse> mostlyDead =
        candidates.stream()
            .filter(use -> use.liveFraction() < policy.rewriteBelow() / 100.0)
            .toList();
    choice.addAffordable(wanted, mostlyDead, budget);
    return choice;
  }

  /** Pays for groups of packs, but leaves enough for the single packs that save more per byte. */
  private void addAffordable(List<Item> wanted, List<PackUse> mostlyDead, RewriteBudget budget) {
    wanted.sort(Comparator.comparingDouble(Item::costPerSavedByte));
    double reserved = liveBytes(mostlyDead);
    double shortage =
        budget.shortageBytes() - mostlyDead.stream().mapToDouble(PackUse::deadStoredBytes).sum();
    for (Item item : wanted) {
      if (item.dependentPacks.isEmpty()) {
        reserved += item.writtenBytes;
      } else if (shortage > 0 || budget.covers(reserved + item.writtenBytes)) {
        budget.spendWithoutDebt(item.writtenBytes);
        dependentPacks.addAll(item.dependentPacks);
        savedBytes += item.savedBytes;
      } else {
        budget.defer(item.savedBytes);
      }
      shortage -= item.savedBytes + item.deadBytes;
    }
  }

  private static List<Item> items(
      Collection<BaseGroups.Group> groups,
      Collection<PackUse> candidates,
      Collection<PackUse> rewritten,
      double rewriteBelow) {
    Map<PackId, PackUse> uses = new HashMap<>();
    candidates.forEach(use -> uses.put(use.pack().id(), use));
    Set<PackId> free = new HashSet<>();
    rewritten.forEach(use -> free.add(use.pack().id()));
    for (PackUse use : candidates) {
      if (use.liveFraction() < rewriteBelow) {
        free.add(use.pack().id());
      }
    }
    List<Item> items = new ArrayList<>();
    Set<PackId> grouped = new HashSet<>();
    for (BaseGroups.Group group : groups) {
      double length = group.savedBytes();
      double dead = 0;
      double written = group.baseBytes();
      boolean possible = group.savedBytes() > 0;
      for (PackId pack : group.packs()) {
        PackUse use = uses.get(pack);
        possible &= use != null || free.contains(pack);
        written += use == null ? 0 : use.liveStoredBytes();
        if (use != null && !free.contains(pack)) {
          dead += use.deadStoredBytes();
          length += use.pack().length();
        }
      }
      if (possible) {
        items.add(new Item(group.packs(), group.savedBytes(), length, dead, written));
        grouped.addAll(group.packs());
      }
    }
    for (PackUse use : candidates) {
      if (!free.contains(use.pack().id()) && !grouped.contains(use.pack().id())) {
        items.add(
            new Item(
                List.of(), 0, use.pack().length(), use.deadStoredBytes(), use.liveStoredBytes()));
      }
    }
    return items;
  }

  Set<PackId> dependentPacks() {
    return dependentPacks;
  }

  /**
   * A chunk that replaces a base is stored whole, which offsets part of the saving.
   *
   * @param uses {@code marked} without the bases being replaced
   */
  double newBaseBytes(Collection<PackUse> marked, Collection<PackUse> uses) {
    return Math.max(0, liveBytes(marked) - liveBytes(uses) - savedBytes);
  }

  private static double liveBytes(Collection<PackUse> uses) {
    return uses.stream().mapToDouble(PackUse::liveStoredBytes).sum();
  }

  /** Stored bytes that could be saved and are not. */
  double keptBytes() {
    return keptBytes;
  }
}
