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

  /** How long a process that is ending waits for a compaction, unless an earlier one has failed. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  /** Without this, commands alone would never finish a snapshot that is large or slow to upload. */
  private static final Duration OVERDUE_PATIENCE = Duration.ofMinutes(10);

  private final Task compact;
  private volatile @Nullable Running running;

  private record Running(Thread thread, Duration patience) {}

  LogCompaction(Task compact) {
    this.compact = compact;
  }

  /**
   * Compacts the log if that falls to the writer of this entry. The number selects a single host,
   * and another one as many entries later if the first fails.
   */
  void startIfDue(String snapshot, String entry) {
    long start = LogNames.number(snapshot);
    long entries = LogNames.number(entry) - start;
    long interval = Math.max(MIN_ENTRIES, start / AGE_DIVISOR);
    if (entries > 0 && entries % interval == 0) {
      start(entries > interval ? OVERDUE_PATIENCE : PATIENCE);
    }
  }

  private synchronized void start(Duration patience) {
    Running earlier = running;
    Thread thread =
        earlier != null && earlier.thread.isAlive()
            ? earlier.thread
            : Thread.ofVirtual().name("log-compaction").start(() -> Task.attempt(compact));
    running = new Running(thread, patience);
  }

  void await() {
    Running last = running;
    if (last != null) {
      Waits.untilInterrupted(() -> last.thread.join(last.patience));
    }
  }
}
