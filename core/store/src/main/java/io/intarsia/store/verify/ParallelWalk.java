package io.intarsia.store.verify;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Follows references on several threads, to show that nothing below some roots is lost. */
final class ParallelWalk {
  /** Neighbors usually share a frame, so one thread reads them. */
  private static final int MAX_OBJECTS_PER_TASK = 64;

  private static final int TASKS_PER_THREAD = 4;

  private final LossWalk.Objects objects;
  private final LossWalk.Losses isLost;
  private final IoConsumer<List<Fingerprint>> prefetch;
  private final FingerprintSet visited = new FingerprintSet();
  private final ArrayDeque<Reference> todo = new ArrayDeque<>();
  private volatile boolean isIntact = true;

  private record Reference(Fingerprint object, int depth) {}

  /** All functions must be thread-safe. */
  ParallelWalk(
      LossWalk.Objects objects, LossWalk.Losses isLost, IoConsumer<List<Fingerprint>> prefetch) {
    this.objects = objects;
    this.isLost = isLost;
    this.prefetch = prefetch;
  }

  /** Stops soon after the first loss. Call it once. */
  boolean isIntact(List<Fingerprint> roots, int threads) throws IOException {
    add(roots, 0);
    try (CheckQueue queue = new CheckQueue(threads)) {
      while (isIntact && !isDone()) {
        for (List<Reference> task = take(threads); !task.isEmpty(); task = take(threads)) {
          List<Reference> references = task;
          queue.submit(() -> visit(references));
        }
        queue.await();
      }
    } finally {
      visited.clear();
    }
    return isIntact;
  }

  private synchronized boolean isDone() {
    return todo.isEmpty();
  }

  /** Takes the newest references first, which keeps their stack short. */
  private synchronized List<Reference> take(int threads) {
    int share = Math.ceilDiv(todo.size(), TASKS_PER_THREAD * threads);
    List<Reference> taken = new ArrayList<>();
    while (isIntact && taken.size() < Math.min(share, MAX_OBJECTS_PER_TASK)) {
      taken.add(todo.pop());
    }
    return taken;
  }

  private synchronized void add(List<Fingerprint> references, int depth) {
    for (Fingerprint object : references.reversed()) {
      if (visited.add(object)) {
        todo.push(new Reference(object, depth));
      }
    }
  }

  private void visit(List<Reference> references) throws IOException {
    prefetch.accept(references.stream().map(Reference::object).toList());
    for (Reference each : references) {
      StoredObject object = objects.find(each.object);
      if (object == null
          || each.depth > StoredObject.MAX_DEPTH
          || isLost.test(each.object)
          || lacksChunk(object)) {
        isIntact = false;
        break;
      }
      add(object.objectRefs(), each.depth + 1);
    }
  }

  private boolean lacksChunk(StoredObject object) throws IOException {
    for (Fingerprint chunk : object.chunkRefs()) {
      if (isLost.test(chunk)) {
        return true;
      }
    }
    return false;
  }
}
