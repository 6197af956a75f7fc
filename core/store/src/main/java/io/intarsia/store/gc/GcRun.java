package io.intarsia.store.gc;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.index.Compaction;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Plans and runs one collection. Safe to interrupt at any point. Requires the gc lock. */
final class GcRun {
  private final Store store;
  private final StoreParts parts;
  private final CondemnedFiles files;
  private final Duration timeout;
  private final Set<PackId> rewritten = new HashSet<>();

  /** Packs that were live when this run began to retire them. */
  private final Set<PackId> newlyRetired = new HashSet<>();

  private long freedBytes;

  GcRun(Store store, Duration timeout) {
    this.store = store;
    this.timeout = timeout;
    this.parts = store.parts();
    this.files = new CondemnedFiles(parts.blobs(), parts.coordination(), parts.sessionId());
  }

  /** Makes a plan and executes it; returns empty if {@code isDue} rejects the plan. */
  Optional<StoreOptimizeResult> run(
      RootsSource roots,
      RootsSource optimized,
      RewriteLimit limit,
      Predicate<GcPlan> isDue,
      StoreProgress progress)
      throws IOException {
    freedBytes += files.delete();
    DeletedPacks.forget(parts, files.deleted());
    GcPlan plan;
    boolean hasBegun;
    GcPlanning planning = new GcPlanning(store, roots, optimized, limit.afterFreeing(freedBytes));
    try (planning) {
      planning.markBases();
      try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
        plan = planning.plan();
        if (!isDue.test(plan)) {
          return Optional.empty();
        }
        planning.budget().prepay(plan.writtenBytes());
        hasBegun = begin(plan);
      }
    }
    Layout layout = planning.layout();
    return Optional.of(
        hasBegun
            ? finish(plan, planning, progress)
            : result(plan, layout, files.bytes(plan.changes().keySet()), 0));
  }

  /** Changes pack states under the plan's commit lock; false, with no change, if out of space. */
  private boolean begin(GcPlan plan) throws IOException {
    Condemned before = Condemned.read(parts.blobs());
    try {
      // the only copy that the plan keeps may be in an unsynced segment
      parts.blobs().sync(IndexLayout.PREFIX);
      before.change(plan.changes(), parts.blobs());
    } catch (StoreFullException e) {
      DebugLog.ignored("gc has no space to begin", e);
      return false;
    }
    plan.changes()
        .forEach((pack, state) -> {
          if (state == Condemned.RETIRED && before.isLive(pack)) {
            newlyRetired.add(pack);
          }
        });
    return true;
  }

  /** Deletes, and moves what is live in retired packs. */
  private StoreOptimizeResult finish(GcPlan plan, GcPlanning planning, StoreProgress progress)
      throws IOException {
    parts.index().refresh();
    freedBytes += files.delete(timeout); // on a full disk, rewriting needs this space
    Layout layout = planning.layout();
    Rewriting rewriting = new Rewriting(store, planning.marks(), layout, new Publishing());
    List<PackUse> blocked =
        rewriting.run(planning.uses(plan.rewritten()), planning.readFirst(), progress);
    freedBytes -= rewriting.storedBytes();
    Set<PackId> obsolete = new HashSet<>(plan.changes().keySet());
    obsolete.removeIf(pack -> !Objects.equals(plan.changes().get(pack), Condemned.CONDEMNED));
    int condemned = obsolete.size();
    obsolete.addAll(rewritten);
    reviveBlocked(blocked);
    planning.budget().settle(obsolete, plan.writtenBytes(), rewriting.storedBytes());
    if (!rewritten.isEmpty()) {
      freedBytes += files.delete(timeout);
    }
    DeletedPacks.forget(parts, files.deleted());
    compact();
    long blockedBytes = blocked.stream().mapToLong(use -> use.pack().length()).sum();
    return result(plan, layout, blockedBytes, condemned);
  }

  private StoreOptimizeResult result(GcPlan plan, Layout layout, long blockedBytes, int condemned)
      throws IOException {
    StoreGcResult done =
        new StoreGcResult(
            freedBytes,
            files.waitingBytes(),
            blockedBytes,
            condemned + rewritten.size(),
            rewritten.size(),
            plan.expected().gc().liveChunks(),
            plan.expected().gc().deferredBytes());
    return new StoreOptimizeResult(
        done, layout.neededBytes(), layout.readBytes(), layout.readBytesWithout(rewritten));
  }

  /**
   * Revives packs that there was no space to rewrite, so that check-ins do not store their data
   * again. Packs with dead objects stay retired, since their references may be gone.
   */
  private void reviveBlocked(List<PackUse> blocked) throws IOException {
    Set<PackId> revived = new HashSet<>();
    for (PackUse use : blocked) {
      if (newlyRetired.contains(use.pack().id()) && !use.hasDeadObject()) {
        revived.add(use.pack().id());
      }
    }
    if (revived.isEmpty()) {
      return;
    }
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      Condemned now = Condemned.read(parts.blobs());
      revived.removeIf(pack -> now.state(pack) != Condemned.RETIRED);
      now.replaceBy(now.without(revived), parts.blobs());
    } catch (StoreFullException e) {
      return; // they stay retired until a gc has enough space
    }
  }

  /** Merges the segments that the rounds have written, if there is space. */
  private void compact() throws IOException {
    if (Compaction.isDue(parts.index().refresh())) {
      try (var _ = parts.coordination().lock(Coordination.Lock.INDEX)) {
        Compaction.run(parts.blobs(), parts.index().refresh(), parts.segmentNames());
      } catch (StoreFullException e) {
        DebugLog.ignored("gc cannot compact the index", e);
        return;
      }
      parts.index().refresh();
    }
  }

  private final class Publishing implements Rewriting.Rounds {
    @Override
    public void publish(PendingIndex written) throws IOException {
      try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
        written.write(parts.blobs(), parts.segmentNames().next(), true);
      }
    }

    @Override
    public void rewritten(Set<PackId> packs) throws IOException {
      if (packs.isEmpty()) {
        return;
      }
      Map<PackId, Byte> changes = new HashMap<>();
      packs.forEach(pack -> changes.put(pack, Condemned.CONDEMNED));
      try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
        Condemned.read(parts.blobs()).change(changes, parts.blobs());
      }
      rewritten.addAll(packs);
      freedBytes += files.delete();
    }
  }
}
