package io.intarsia.remote.user;

import io.intarsia.remote.account.TryLaterException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Throttles password guessing. The first few failures are free; then each doubles the delay, up to
 * a minute. Thread-safe.
 */
public final class FailedLogins {
  private static final int FREE = 5;
  private static final long MAX_DELAY_SECONDS = 60;
  private static final long FORGOTTEN_NANOS = TimeUnit.MINUTES.toNanos(15);
  private static final int MAX_ENTRIES = 10_000;

  private final LongSupplier clock;
  private final Map<String, Failures> all = new LinkedHashMap<>();

  private record Failures(int count, long last) {
    long until() {
      int doubled = Math.clamp(count - FREE, 0, 10);
      return last
          + (count < FREE
              ? 0
              : TimeUnit.SECONDS.toNanos(Math.min(MAX_DELAY_SECONDS, 1L << doubled)));
    }
  }

  /**
   * @param clock in nanoseconds
   */
  public FailedLogins(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Called before a password is checked.
   *
   * @param who identifies the client
   * @throws TryLaterException after too many failures
   */
  public synchronized void require(String who) throws TryLaterException {
    long wait = waitNanos(who);
    if (wait > 0) {
      throw new TryLaterException(
          "too many failed login attempts: try again in "
              + (TimeUnit.NANOSECONDS.toSeconds(wait) + 1)
              + " s");
    }
  }

  private long waitNanos(String who) {
    Failures failures = all.get(who);
    return failures == null ? 0 : failures.until() - clock.getAsLong();
  }

  public synchronized int count(String who) {
    Failures failures = all.get(who);
    return failures == null || clock.getAsLong() - failures.last > FORGOTTEN_NANOS
        ? 0
        : failures.count;
  }

  public synchronized void add(String who) {
    long now = clock.getAsLong();
    all.values().removeIf(failures -> now - failures.last > FORGOTTEN_NANOS);
    Failures before = all.remove(who);
    if (all.size() >= MAX_ENTRIES) {
      all.remove(all.keySet().iterator().next());
    }
    all.put(who, new Failures(before == null ? 1 : before.count + 1, now));
  }

  /** Resets the count after a successful login. */
  public synchronized void forget(String who) {
    all.remove(who);
  }
}
