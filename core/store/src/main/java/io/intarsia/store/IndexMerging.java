package io.intarsia.store;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.index.Compaction;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Merges index segments in the background while a check-in reads and compresses. Thread-safe. */
final class IndexMerging {
  private final StoreParts parts;
  private @Nullable FutureTask<?> running;

  IndexMerging(StoreParts parts) {
    this.parts = parts;
  }

  /** Begins a merge if there are too many segments and none is running. */
  synchronized void startIfDue() {
    boolean idle = running == null || running.isDone();
    if (idle && Compaction.isDue(parts.index().view())) {
      FutureTask<?> task = new FutureTask<>(this::merge, null);
      running = task;
      parts.workers().sealers().execute(task);
    }
  }

  private void merge() {
    try (var _ = parts.coordination().lock(Coordination.Lock.INDEX)) {
      while (Compaction.isDue(parts.index().refresh())) {
        Compaction.run(parts.blobs(), parts.index().view(), parts.segmentNames());
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot merge index segments", e);
      // harmless: lookups search more segments, and readers report any damage
      return;
    }
  }

  /** Waits for the running merge. */
  void await() {
    FutureTask<?> task;
    synchronized (this) {
      task = running;
    }
    if (task == null) {
      return;
    }
    try {
      task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
