package io.intarsia.cli;

import io.intarsia.bytes.work.Budget;
import io.intarsia.command.table.JvmProfile;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap close to the size of its live data. Frames evicted from a cache die in the old
 * generation, which the serial collector would grow to half of the host's memory before it
 * collects.
 */
final class SoftHeapLimit implements Runnable {
  /** The young generation, as in jvm.options. */
  private static final long YOUNG_BYTES = 24L << 20;

  /** Up to this much live data, a full collection is cheap. */
  private static final long CHEAP_BYTES = 136L << 20;

  private static final long GARBAGE_BYTES_PER_THREAD = 2L << 20;
  private static final long MIN_WAIT_MILLIS = 20;
  private static final long MAX_WAIT_MILLIS = 1000;
  private static final long MIN_SHRINK_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long MAX_SHRINK_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static volatile long floorBytes = JvmProfile.STANDARD.heapFloorBytes;

  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
  private long limitBytes;
  private long collectedNanos = System.nanoTime();
  private long shrinkAfterNanos = MIN_SHRINK_NANOS;

  static void start() {
    Thread.ofPlatform().daemon().name("soft heap limit").start(new SoftHeapLimit());
  }

  static void setFloor(JvmProfile profile) {
    floorBytes = profile.heapFloorBytes;
  }

  @Override
  public void run() {
    for (long waitMillis = MIN_WAIT_MILLIS; ; ) {
      try {
        long before = used();
        check(awaitYoungCollection(waitMillis) ? used() : used() - YOUNG_BYTES);
        waitMillis = used() == before ? Math.min(2 * waitMillis, MAX_WAIT_MILLIS) : MIN_WAIT_MILLIS;
      } catch (OutOfMemoryError e) {
        // The operation that filled the heap reports this. A server outlives it.
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Needs the timeout, because a collection may promote the canary instead of clearing it. */
  private boolean awaitYoungCollection(long millis) throws InterruptedException {
    Reference<Object> canary = new WeakReference<>(new Object(), collected);
    try {
      return collected.remove(millis) != null;
    } finally {
      canary.clear();
    }
  }

  private void check(long usedBytes) {
    if (usedBytes > Math.max(floorBytes, limitBytes)) {
      collect(MIN_SHRINK_NANOS);
    } else if (System.nanoTime() - collectedNanos > shrinkAfterNanos
        && Runtime.getRuntime().totalMemory() > Budget.baseHeap()) {
      // A large job may have ended, and only a full collection returns its memory to the host.
      collect(Math.min(2 * shrinkAfterNanos, MAX_SHRINK_NANOS));
    }
  }

  /**
   * A collection costs time in proportion to the live data, and stops all threads. The garbage
   * allowed until the next one grows with both, which keeps the total cost linear.
   */
  private void collect(long nextShrinkNanos) {
    System.gc();
    long live = used();
    long garbage =
        YOUNG_BYTES
            + Math.max(0, live - CHEAP_BYTES) / 4
            + (live < CHEAP_BYTES ? 0 : Budget.threads() * GARBAGE_BYTES_PER_THREAD);
    limitBytes = live + garbage;
    collectedNanos = System.nanoTime();
    shrinkAfterNanos = nextShrinkNanos;
  }

  private static long used() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
