package io.intarsia.live.move;

import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Measures and slows the writes to a forwarded disk. Thread-safe. */
final class WriteThrottle {
  /** Far below a guest's own timeout of 30 seconds. */
  private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final double UNLIMITED = Double.POSITIVE_INFINITY;

  private double bytesPerSecond = UNLIMITED;
  private long writtenBytes;

  /** When the writes so far would have ended at the limit. */
  private long paidNanos = System.nanoTime();

  /** Delays the reply to a write that is complete, so that no write is ever reordered. */
  synchronized void afterWrite(int bytes) throws IOException {
    long untilNanos = charge(bytes, System.nanoTime());
    while (bytesPerSecond != UNLIMITED && untilNanos - System.nanoTime() > 0) {
      Waits.await(
          "a hand-over",
          () -> TimeUnit.NANOSECONDS.timedWait(this, untilNanos - System.nanoTime()));
    }
  }

  /** Counts a write, and returns when it may be answered. */
  synchronized long charge(int bytes, long nowNanos) {
    writtenBytes += bytes;
    long owedNanos = Math.max(0, paidNanos - nowNanos) + (long) (bytes * 1e9 / bytesPerSecond);
    paidNanos = nowNanos + Math.min(owedNanos, MAX_DELAY_NANOS);
    return paidNanos;
  }

  /** The bytes per second since the last call, which was that long ago. */
  synchronized double takeRate(Duration elapsed) {
    double rate = writtenBytes * 1e9 / Math.max(1, elapsed.toNanos());
    writtenBytes = 0;
    return rate;
  }

  synchronized void limit(double rate) {
    bytesPerSecond = rate;
  }

  synchronized void lift() {
    bytesPerSecond = UNLIMITED;
    paidNanos = System.nanoTime();
    notifyAll();
  }
}
