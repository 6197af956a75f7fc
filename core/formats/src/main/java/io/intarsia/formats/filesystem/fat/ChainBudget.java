package io.intarsia.formats.filesystem.fat;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the chain links followed on a FAT or exFAT volume to a multiple of its cluster count,
 * which bounds the cost of cross-linked files. Thread-safe.
 */
public final class ChainBudget {
  private static final long TIMES = 256;
  private static final long BASE = 1 << 20;

  private final AtomicLong left;

  /** Takes the cluster count of the volume. */
  public ChainBudget(long clusters) {
    this.left = new AtomicLong(clusters * TIMES + BASE);
  }

  /** Takes one; false when nothing is left. */
  public boolean take() {
    return left.decrementAndGet() >= 0;
  }
}
