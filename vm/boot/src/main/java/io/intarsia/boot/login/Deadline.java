package io.intarsia.boot.login;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A time limit that started at a value of a clock, which counts nanoseconds. */
public record Deadline(LongSupplier clock, long startNanos, Duration limit) {
  public static Deadline after(Duration limit) {
    return after(limit, System::nanoTime);
  }

  public static Deadline after(Duration limit, LongSupplier clock) {
    return new Deadline(clock, clock.getAsLong(), limit);
  }

  /** Zero once it has passed. */
  public Duration remaining() {
    Duration left = limit.minusNanos(clock.getAsLong() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  public boolean hasPassed() {
    return remaining().isZero();
  }

  /** For messages. */
  @Override
  public String toString() {
    return "within " + limit.toSeconds() + " s (see --timeout)";
  }
}
