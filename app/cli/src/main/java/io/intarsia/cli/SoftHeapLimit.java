package io.intarsia.cli;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;

/**
 * Runs a full collection before garbage fills the heap. Frames evicted from a cache die in the old
 * generation, which the serial collector otherwise grows to its maximum before it collects.
 */
final class SoftHeapLimit {
  private static final long LIMIT_BYTES = 112L << 20;
  private static final long MIN_GARBAGE_BYTES = 24L << 20;

  private SoftHeapLimit() {}

  /** Only check-ins are limited: servers keep a larger cache, and pauses would stall their VMs. */
  static void startFor(String[] args) {
    if (!Collections.disjoint(List.of(args), List.of("checkin", "commit", "backup"))) {
      // A backup also keeps the metadata of the VM's file systems.
      long limit = List.of(args).contains("backup") ? 2 * LIMIT_BYTES : LIMIT_BYTES;
      Thread.ofPlatform().daemon().name("soft heap limit").start(() -> watch(limit));
    }
  }

  /** Gives up when there is much live data, because full collections are then too costly. */
  private static void watch(long limitBytes) {
    ReferenceQueue<Object> collected = new ReferenceQueue<>();
    try {
      for (long live = 0; live < limitBytes + MIN_GARBAGE_BYTES; ) {
        Reference<Object> canary = new WeakReference<>(new Object(), collected);
        try {
          collected.remove(); // waits for the next young collection
        } finally {
          Reference.reachabilityFence(canary);
        }
        if (used() > Math.max(limitBytes, live + MIN_GARBAGE_BYTES)) {
          System.gc();
          live = used();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static long used() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
