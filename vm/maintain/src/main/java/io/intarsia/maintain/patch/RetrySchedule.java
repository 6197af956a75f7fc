package io.intarsia.maintain.patch;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** When to repeat an update whose rejection an outage may have caused. */
final class RetrySchedule {
  private static final List<Integer> PAUSE_DAYS = List.of(1, 2, 4, 8);

  /** A rejection is recorded some time after its night's run has started. */
  private static final Duration EARLY = Duration.ofHours(12);

  private RetrySchedule() {}

  /**
   * The time from which a run tries again; empty if all retries have failed. A rejection during a
   * pause, as after {@code --retry}, uses none of them up.
   *
   * @param rejections at least one, the earliest first
   */
  static Optional<Instant> next(List<Instant> rejections) {
    Instant next = Instant.MIN;
    int pauses = 0;
    for (Instant each : rejections) {
      if (!each.isBefore(next)) {
        if (pauses == PAUSE_DAYS.size()) {
          return Optional.empty();
        }
        next = each.plus(Duration.ofDays(PAUSE_DAYS.get(pauses++))).minus(EARLY);
      }
    }
    return Optional.of(next);
  }
}
