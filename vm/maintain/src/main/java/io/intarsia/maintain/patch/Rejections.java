package io.intarsia.maintain.patch;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.RecordAuthor;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The recorded rejections of one update.
 *
 * @param attempts the latest first
 * @param mayBeOutage whether the latest was the failure of a program that had a network, and this
 *     run could repeat it without dropping a check
 */
record Rejections(List<PatchAttempt> attempts, boolean mayBeOutage) {
  boolean isRetryDue(Instant now) {
    return nextRetry().filter(time -> !now.isBefore(time)).isPresent();
  }

  private Optional<Instant> nextRetry() {
    List<Instant> times =
        attempts.reversed().stream()
            .map(PatchAttempt::by)
            .filter(Objects::nonNull)
            .map(RecordAuthor::at)
            .toList();
    return mayBeOutage && !times.isEmpty() ? RetrySchedule.next(times) : Optional.empty();
  }

  /** Tells the user when the update is tried again. */
  String outlook() {
    return nextRetry()
        .map(time -> time.truncatedTo(ChronoUnit.SECONDS))
        .map(time ->
            "an outage may be the cause, so it is tried again after %s, or with --retry"
                .formatted(time))
        .orElse("it is tried again when the update changes, or with --retry");
  }
}
