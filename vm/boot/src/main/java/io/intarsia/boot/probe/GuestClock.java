package io.intarsia.boot.probe;

import io.intarsia.boot.login.Deadline;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time that a guest has had. It stands still while the guest waits for the host, so a timeout
 * means the same on a busy host as on an idle one. So that a test still ends, the clock never falls
 * behind a quarter of the real time after the first minute.
 */
final class GuestClock {
  private static final int MAX_SLOWDOWN = 4;
  private static final long GRACE_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier realNanos;
  private final LongSupplier waitedNanos;
  private final long startNanos;

  GuestClock(LongSupplier realNanos, LongSupplier waitedNanos) {
    this.realNanos = realNanos;
    this.waitedNanos = waitedNanos;
    this.startNanos = realNanos.getAsLong();
  }

  Deadline after(Duration limit) {
    return Deadline.after(limit, () -> Math.max(usableNanos(), minimumNanos()));
  }

  /** Whether the guest has had less time than this clock shows. */
  boolean isStarved() {
    return usableNanos() < minimumNanos();
  }

  Duration elapsed() {
    return Duration.ofNanos(realNanos.getAsLong() - startNanos);
  }

  private long usableNanos() {
    long waited = waitedNanos.getAsLong();
    return Math.max(0, elapsed().toNanos() - waited);
  }

  private long minimumNanos() {
    return (elapsed().toNanos() - GRACE_NANOS) / MAX_SLOWDOWN;
  }
}
