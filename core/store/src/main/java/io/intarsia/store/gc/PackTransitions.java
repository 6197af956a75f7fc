package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Decides new pack states. Requires the commit lock; see docs/internals/formats/session.md. */
final class PackTransitions {
  private final Map<PackId, PackUse> uses;
  private final Condemned condemned;
  private final Predicate<PackId> isCandidate;
  private final Map<PackId, Byte> changes = new HashMap<>();

  private PackTransitions(Map<PackId, PackUse> uses, IndexView now, Predicate<PackId> isCandidate) {
    this.uses = uses;
    this.condemned = now.condemned();
    this.isCandidate = isCandidate;
  }

  /** Chooses the dependent packs to recompress; candidates are the packs of dead sessions. */
  static BaseReplacement chooseReplacement(
      Map<PackId, PackUse> uses,
      List<BaseGroups.Group> groups,
      double keptBytes,
      IndexView now,
      Predicate<PackId> isCandidate,
      StoreSettings settings,
      RewriteBudget budget) {
    List<PackUse> candidates = new ArrayList<>();
    List<PackUse> retired = new ArrayList<>();
    double liveBytes = 0;
    for (PackUse use : uses.values()) {
      PackId id = use.pack().id();
      byte state = now.condemned().state(id);
      liveBytes += use.liveStoredBytes();
      if (!use.isDead() && isCandidate.test(id)) {
        (state == 0 ? candidates : retired).add(use);
      }
    }
    return BaseReplacement.of(
        groups, candidates, retired, liveBytes - keptBytes, settings.gc(), budget);
  }

  /**
   * Returns the state changes.
   *
   * @param uses {@code marked} without the delta bases being replaced
   * @param now the index, read under the commit lock
   * @param orphans unindexed packs of dead sessions
   * @param isCandidate whether a pack's session is dead
   */
  static Map<PackId, Byte> of(
      Map<PackId, PackUse> marked,
      Map<PackId, PackUse> uses,
      BaseReplacement replacement,
      IndexView now,
      Collection<PackId> orphans,
      Predicate<PackId> isCandidate,
      StoreSettings settings,
      Layout layout,
      RewriteBudget budget)
      throws DamagedException {
    PackTransitions transitions = new PackTransitions(uses, now, isCandidate);
    marked.values().forEach(transitions::classify);
    transitions.retire(replacement, settings, layout, budget);
    if (!transitions.changes.isEmpty()) {
      for (IndexSegment segment : now.segments()) {
        segment.packs().forEach(transitions::retireObjects);
      }
    }
    orphans.forEach(orphan -> transitions.changes.put(orphan, Condemned.CONDEMNED));
    return transitions.changes;
  }

  private void classify(PackUse use) {
    PackId id = use.pack().id();
    byte state = condemned.state(id);
    if (!isCandidate.test(id)) {
      return;
    }
    if (use.isDead() && state != Condemned.CONDEMNED) {
      changes.put(id, Condemned.CONDEMNED);
    } else if (!use.isDead() && state == Condemned.CONDEMNED) {
      changes.put(id, Condemned.RETIRED);
    }
  }

  private void retire(
      BaseReplacement replacement, StoreSettings settings, Layout layout, RewriteBudget budget) {
    List<PackUse> candidates = new ArrayList<>();
    double liveBytes = 0;
    for (PackUse use : uses.values()) {
      PackId id = use.pack().id();
      liveBytes += use.liveStoredBytes();
      if (!changes.containsKey(id) && condemned.isLive(id) && isCandidate.test(id)) {
        candidates.add(use);
      }
    }
    Set<PackId> forced = new HashSet<>(replacement.dependentPacks());
    forced.removeIf(id -> !condemned.isLive(id));
    RewriteChoice choice =
        RewriteChoice.of(
            candidates,
            forced,
            liveBytes,
            replacement.keptBytes(),
            settings.gc(),
            settings.options().packSize());
    List<PackUse> unpaid =
        candidates.stream().filter(use -> !forced.contains(use.pack().id())).toList();
    candidates.stream()
        .filter(use -> forced.contains(use.pack().id()))
        .forEach(use -> budget.free(use.deadStoredBytes()));
    Set<PackId> chosen = new HashSet<>(forced);
    chosen.addAll(
        AffordablePacks.of(unpaid, choice, !changes.isEmpty() || !forced.isEmpty(), budget));
    chosen.addAll(layout.choose(candidates));
    chosen.forEach(id -> changes.put(id, Condemned.RETIRED));
  }

  /** A dead object may have lost data that it references, so check-ins must not reuse it. */
  private void retireObjects(SegmentPack pack) {
    PackUse use = uses.get(pack.id());
    boolean allLive = use != null && !use.hasDeadEntry();
    if (pack.kind() == PackLayout.OBJECTS && condemned.isLive(pack.id()) && !allLive) {
      changes.putIfAbsent(pack.id(), Condemned.RETIRED);
    }
  }
}
