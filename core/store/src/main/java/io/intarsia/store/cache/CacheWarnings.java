package io.intarsia.store.cache;

import io.intarsia.bytes.debug.DebugLog;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

/** Passes on the first cache problem of each kind, from any thread of this process. */
public final class CacheWarnings implements AutoCloseable {
  private static final Deque<CacheWarnings> OPEN = new ConcurrentLinkedDeque<>();

  private final Set<CacheProblem.Kind> reported = ConcurrentHashMap.newKeySet();
  private final Consumer<String> receiver;

  private CacheWarnings(Consumer<String> receiver) {
    this.receiver = receiver;
  }

  /** Replaces any earlier receiver until the result is closed. */
  public static CacheWarnings sendTo(Consumer<String> receiver) {
    CacheWarnings warnings = new CacheWarnings(receiver);
    OPEN.addLast(warnings);
    return warnings;
  }

  public static void report(CacheProblem problem) {
    CacheWarnings warnings = OPEN.peekLast();
    if (warnings != null && warnings.reported.add(problem.kind())) {
      DebugLog.event("cache problem: {}", problem.kind());
      warnings.receiver.accept(problem.cause() + "; " + problem.advice());
    }
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }
}
