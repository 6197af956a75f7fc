package io.intarsia.bytes.work;

import java.util.concurrent.locks.LockSupport;

/** Limits the combined throughput of its callers by making them wait. Thread-safe. */
public final class RateLimit {
  public static final RateLimit NONE = new RateLimit(Long.MAX_VALUE);

  /** How much of a pause, such as a sync, may be made up for by running faster. */
  private static final long BURST_NANOS = 2_000_000_000;

  private final long bytesPerSecond;
  private boolean started;
  private long dueNanos;

  public RateLimit(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  public long bytesPerSecond() {
    return bytesPerSecond;
  }

  /** Waits until the limit allows these bytes, or the thread is interrupted. */
  public void acquire(long bytes) {
    if (bytesPerSecond == Long.MAX_VALUE) {
      return;
    }
    long due = reserve(bytes, System.nanoTime());
    while (due - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(due - System.nanoTime());
    }
  }

  /** Returns the time at which the bytes are allowed. */
  synchronized long reserve(long bytes, long nowNanos) {
    long start = started ? Math.max(dueNanos, nowNanos - BURST_NANOS) : nowNanos;
    started = true;
    dueNanos = start + (long) (bytes * 1e9 / bytesPerSecond);
    return dueNanos;
  }
}
