package io.intarsia.cluster.recovery;

import io.intarsia.bytes.work.Waits;
import io.intarsia.cluster.database.Task;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Compacts the log in the background, so that no commit waits for a snapshot. Thread-safe. */
final class LogCompaction {
  private static final int MIN_ENTRIES = 256;

  /** A snapshot has all records ever written, so an old store writes one less often. */
  private static final int AGE_DIVISOR = 64;

  private final Task compact;
  private volatile @Nullable Thread running;

  LogCompaction(Task compact) {
    this.compact = compact;
  }

  /**
   * Whether the writer of an entry is to compact the log. That selects a single host, and another
   * one as many entries later if the first fails.
   */
  static boolean isDue(String snapshot, String entry) {
    long start = LogNames.number(snapshot);
    long entries = LogNames.number(entry) - start;
    return entries > 0 && entries % Math.max(MIN_ENTRIES, start / AGE_DIVISOR) == 0;
  }

  synchronized void start() {
    Thread earlier = running;
    if (earlier == null || !earlier.isAlive()) {
      running = Thread.ofVirtual().name("log-compaction").start(() -> Task.attempt(compact));
    }
  }

  void await(Duration patience) {
    Thread thread = running;
    if (thread != null) {
      Waits.untilInterrupted(() -> thread.join(patience));
    }
  }
}
