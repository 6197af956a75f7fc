package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreParts;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.heal.ParityBlobs;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Garbage collection: a plan, and its execution. See docs/guides/gc.md. */
public final class Gc {
  private Gc() {}

  /**
   * Frees unreferenced data, concurrently with check-ins and readers; a second gc waits. Concurrent
   * readers must use their own {@link Store}, or they may miss moved data. Safe to interrupt.
   *
   * @param timeout how long to wait, at most twice, for sessions that may still read old packs
   * @param progress receives the bytes of packs rewritten
   * @throws io.intarsia.store.error.StoreException if live data is unreadable; nothing is condemned
   */
  public static StoreGcResult run(
      Store store, RootsSource roots, RewriteLimit limit, Duration timeout, StoreProgress progress)
      throws IOException {
    return run(store, roots, RootsSource.NONE, limit, _ -> true, timeout, progress)
        .orElseThrow()
        .gc();
  }

  /** Runs without a limit, without waiting for sessions and without progress reports. */
  public static StoreGcResult run(Store store, RootsSource roots) throws IOException {
    return run(store, roots, RewriteLimit.NONE, Duration.ZERO, (_, _) -> {});
  }

  /**
   * Like {@link #run}, but has no limit, and also defragments the {@code optimized} subset of the
   * roots.
   */
  public static StoreOptimizeResult optimize(
      Store store,
      RootsSource roots,
      RootsSource optimized,
      Duration timeout,
      StoreProgress progress)
      throws IOException {
    return run(store, roots, optimized, RewriteLimit.NONE, _ -> true, timeout, progress)
        .orElseThrow();
  }

  /** Runs only if at least {@code deadPart} (0 to 1) of all pack bytes are dead. */
  public static Optional<StoreGcResult> runIfDead(
      Store store, RootsSource roots, RewriteLimit limit, double deadPart, StoreProgress progress)
      throws IOException {
    return run(
            store,
            roots,
            RootsSource.NONE,
            limit,
            plan -> plan.deadPart() >= deadPart,
            Duration.ZERO,
            progress)
        .map(StoreOptimizeResult::gc);
  }

  /**
   * Deletes packs that an earlier gc had to leave for sessions that have since ended. Call this
   * whenever a session ends. A running gc deletes them itself.
   */
  public static void deleteCondemned(StoreBackend location, StoreKeys keys) throws IOException {
    Coordination coordination = location.coordination();
    ParityBlobs files = new ParityBlobs(location.blobs(), 0, Runnable::run);
    CondemnedFiles condemned = new CondemnedFiles(keys.blobs(files), coordination, 0);
    // recheck after unlocking: sessions that ended while we held the lock could not do this
    while (condemned.deletableBytes() > 0) {
      try (Coordination.Held held = coordination.tryLock(Coordination.Lock.GC)) {
        if (held == null) {
          return;
        }
        condemned.delete();
        Set<String> deleted =
            condemned.deleted().stream().map(PackId::toString).collect(Collectors.toSet());
        new CacheDirectory(location.directory()).discard(deleted::contains);
      }
    }
  }

  /** The stored bytes added since the last run; 0 unless a run has had a {@link RewriteLimit}. */
  public static long newBytes(Store store) throws IOException {
    store.requireIntact();
    return new RewriteBudget(store, store.parts().index().refresh(), RewriteLimit.NONE).newBytes();
  }

  /** A dry run of {@link #run}; read access is enough. */
  public static GcPlan plan(Store store, RootsSource roots, RewriteLimit limit) throws IOException {
    return plan(store, roots, RootsSource.NONE, limit);
  }

  /** A dry run without a limit. */
  public static GcPlan plan(Store store, RootsSource roots) throws IOException {
    return plan(store, roots, RewriteLimit.NONE);
  }

  /** A dry run of {@link #optimize}. */
  public static GcPlan plan(Store store, RootsSource roots, RootsSource optimized)
      throws IOException {
    return plan(store, roots, optimized, RewriteLimit.NONE);
  }

  private static GcPlan plan(
      Store store, RootsSource roots, RootsSource optimized, RewriteLimit limit)
      throws IOException {
    store.requireIntact();
    store.publishOrphans();
    Coordination coordination = store.parts().coordination();
    try (var _ = coordination.lock(Coordination.Lock.GC);
        GcPlanning planning = new GcPlanning(store, roots, optimized, limit)) {
      planning.markBases();
      try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
        return planning.plan();
      }
    }
  }

  private static Optional<StoreOptimizeResult> run(
      Store store,
      RootsSource roots,
      RootsSource optimized,
      RewriteLimit limit,
      Predicate<GcPlan> isDue,
      Duration timeout,
      StoreProgress progress)
      throws IOException {
    store.requireWritable();
    store.publishOrphans(); // a lost index segment leaves unindexed packs, but no dead session
    StoreParts parts = store.parts();
    RootsSource durable =
        () -> {
          // removals must be durable before their data is freed
          parts.blobs().sync(RecordFile.PREFIX);
          return roots.roots();
        };
    try (var _ = parts.coordination().lock(Coordination.Lock.GC)) {
      parts.reserve().release();
      store.files().postpone();
      try {
        Optional<StoreOptimizeResult> result =
            new GcRun(store, timeout).run(durable, optimized, limit, isDue, progress);
        store.pruneReadCache();
        return result;
      } finally {
        parts.reserve().restore();
        store.files().catchUp();
      }
    }
  }
}
