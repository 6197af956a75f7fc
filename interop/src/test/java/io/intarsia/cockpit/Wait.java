package io.intarsia.cockpit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls for a condition. */
final class Wait {
  static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("intarsia.timeoutSeconds", 180));
  private static final Duration INTERVAL = Duration.ofMillis(300);

  private Wait() {}

  static void until(String description, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw new AssertionError("timed out waiting for " + description);
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }
}
