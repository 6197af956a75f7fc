package io.intarsia.boot.login;

import java.time.Duration;

/** A time limit that started at a value of {@link System#nanoTime}. */
public record Deadline(long startNanos, Duration limit) {
  public static Deadline after(Duration limit) {
    return new Deadline(System.nanoTime(), limit);
  }

  /** Zero once it has passed. */
  public Duration remaining() {
    Duration left = limit.minusNanos(System.nanoTime() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  public boolean hasPassed() {
    return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(limit) >= 0;
  }

  /** For messages. */
  @Override
  public String toString() {
    return "within " + limit.toSeconds() + " s (see --timeout)";
  }
}
