package io.intarsia.store.gc;

import io.intarsia.store.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.StoreParts;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.heal.HealedBlobs;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Garbage collection: a plan, and its execution. See docs/guides/gc.md. */
public final class Gc {
  private Gc() {}

  /**
   * Frees what no version needs. Check-ins and readers go on meanwhile; a second gc waits. Readers
   * that use this very {@code store} at the same time may miss what moves: they open one of their
   * own. Ended at any moment, it leaves a valid store, and the next one goes on.
   *
   * @param store open for writing
   * @param timeout how long to wait, twice at most, for sessions that may still read what goes
   * @param progress receives the bytes of packs rewritten
   * @throws io.intarsia.store.error.StoreException if something that a version needs cannot be
   *     read; nothing was condemned then
   */
  public static GcResult run(Store store, RootsSource roots, Duration timeout, Progress progress)
      throws IOException {
    return optimize(store, roots, RootsSource.NONE, timeout, progress).gc();
  }

  /** Runs without waiting for sessions and without progress reports. */
  public static GcResult run(Store store, RootsSource roots) throws IOException {
    return run(store, roots, Duration.ZERO, (_, _) -> {});
  }

  /**
   * As {@link #run}, and brings together what some versions need, where it is so scattered that
   * reading them reads much else: packs are rewritten such that no frame holds both.
   *
   * @param favoured the versions, some of {@code roots}
   * @param progress receives the bytes of packs rewritten
   */
  public static OptimizeResult optimize(
      Store store, RootsSource roots, RootsSource favoured, Duration timeout, Progress progress)
      throws IOException {
    return run(store, roots, favoured, _ -> true, timeout, progress).orElseThrow();
  }

  /**
   * As {@link #run}, but only looks how much is dead as long as that is little.
   *
   * @param deadPart of the bytes of all packs, 0 to 1, from which on gc runs
   * @param progress receives the bytes of packs rewritten
   * @return what was done; empty if less is dead
   */
  public static Optional<GcResult> runIfDead(
      Store store, RootsSource roots, double deadPart, Progress progress) throws IOException {
    return run(
            store,
            roots,
            RootsSource.NONE,
            plan -> plan.deadPart() >= deadPart,
            Duration.ZERO,
            progress)
        .map(OptimizeResult::gc);
  }

  /**
   * Deletes packs that an earlier gc condemned, where it had to wait for sessions that are over by
   * now. To be called by each that ends a session. While a gc is running, that does it.
   *
   * @param keys of the store
   */
  public static void deleteCondemned(StoreLocation location, StoreKeys keys) throws IOException {
    Coordination coordination = location.coordination();
    HealedBlobs files = new HealedBlobs(location.blobs(), 0, Runnable::run);
    CondemnedFiles condemned = new CondemnedFiles(keys.blobs(files), coordination, 0);
    // again after the lock was released: it kept others from doing this whose sessions ended then
    while (condemned.deletableBytes() > 0) {
      try (Coordination.Held held = coordination.tryLock(Coordination.Lock.GC)) {
        if (held == null) {
          return;
        }
        condemned.delete();
      }
    }
  }

  /**
   * What {@link #run} would do. Changes nothing.
   *
   * @param store open at least for reading
   */
  public static GcPlan plan(Store store, RootsSource roots) throws IOException {
    return plan(store, roots, RootsSource.NONE);
  }

  /** What {@link #optimize} would do. Changes nothing. */
  public static GcPlan plan(Store store, RootsSource roots, RootsSource favoured)
      throws IOException {
    store.requireSound();
    Coordination coordination = store.parts().coordination();
    try (var _ = coordination.lock(Coordination.Lock.GC);
        GcPlanning planning = new GcPlanning(store, roots, favoured)) {
      planning.markBases();
      try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
        return planning.plan();
      }
    }
  }

  private static Optional<OptimizeResult> run(
      Store store,
      RootsSource roots,
      RootsSource favoured,
      Predicate<GcPlan> isDue,
      Duration timeout,
      Progress progress)
      throws IOException {
    store.requireWritable();
    StoreParts parts = store.parts();
    RootsSource durable =
        () -> {
          // a removal that is undone must not have cost anything
          parts.blobs().sync(RecordFile.PREFIX);
          return roots.roots();
        };
    try (var _ = parts.coordination().lock(Coordination.Lock.GC)) {
      parts.reserve().release();
      store.files().postpone();
      try {
        return new GcRun(store, timeout).run(durable, favoured, isDue, progress);
      } finally {
        parts.reserve().restore();
        store.files().catchUp();
      }
    }
  }
}
