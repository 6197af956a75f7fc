package io.intarsia.library.checkout;

import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the objects of a block map in parallel. Each incremental backup puts some of them in a
 * pack of its own, so a walk in disk order would wait for one round trip after another.
 */
final class MapPrefetch {
  private static final int THREADS = 16;
  private static final long STEP_BYTES = 4 * BlockMap.SEGMENT_BYTES;

  private MapPrefetch() {}

  static void run(BlockMap map) throws IOException {
    AtomicLong next = new AtomicLong();
    ExecutorService threads = Threads.start("download-map", THREADS);
    try {
      List<Future<?>> workers = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        workers.add(threads.submit(() -> visit(map, next)));
      }
      for (Future<?> worker : workers) {
        Threads.await(worker);
      }
    } finally {
      next.set(map.diskSize());
      threads.shutdownNow();
    }
  }

  private static @Nullable Void visit(BlockMap map, AtomicLong next) throws IOException {
    while (true) {
      long from = next.getAndUpdate(at -> map.nextStored(at + STEP_BYTES));
      if (from >= map.diskSize()) {
        return null;
      }
      map.visitChunks(from, Math.min(from + STEP_BYTES, map.diskSize()), (_, _, _, _) -> {});
    }
  }
}
