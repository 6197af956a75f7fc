package io.intarsia.server.notify;

import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Message;
import io.intarsia.server.alert.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The delivery state of one channel.
 *
 * @param causes the keys of ongoing alerts that have been notified
 * @param ended notified alerts that have ended, with the time at which to forget them
 * @param time of the last attempt, or null
 * @param error of the last attempt, or null
 * @param pending the causes whose delivery failed, each with the recipients that it did reach
 * @param failures the number of attempts that failed in a row
 */
public record Delivery(
    Set<String> causes,
    Map<String, Instant> ended,
    @Nullable Instant time,
    @Nullable String error,
    Map<String, Set<String>> pending,
    int failures) {
  static final Delivery NONE = new Delivery(Set.of(), Map.of(), null, null, Map.of(), 0);

  /** A cause that recurs within this time is not notified again, as with a flapping node. */
  private static final Duration REPEAT_WINDOW = Duration.ofMinutes(15);

  /** Free space goes up and down with each night's backups and gc. */
  private static final Duration DISK_REPEAT_WINDOW = Duration.ofDays(7);

  private static final int MAX_PAUSE_MINUTES = 30;

  /** Whether to postpone a retry. The pause doubles with each failure; a new alert ends it. */
  boolean isPaused(HealthCheck checkup, Instant now) {
    long minutes = (long) Math.min(MAX_PAUSE_MINUTES, Math.pow(2, failures - 1));
    return failures > 0
        && time != null
        && now.isBefore(time.plus(Duration.ofMinutes(minutes)))
        && unnotified(checkup, now).stream().allMatch(each -> pending.containsKey(each.key()));
  }

  /** The alerts that have not been notified. */
  List<Alert> unnotified(HealthCheck checkup, Instant now) {
    return checkup.alerts().stream()
        .filter(each ->
            !causes.contains(each.key()) && !ended.getOrDefault(each.key(), now).isAfter(now))
        .toList();
  }

  /** The state after all alerts of a checkup have been notified. Unchecked kinds are unchanged. */
  Delivery after(HealthCheck checkup, Instant now) {
    Set<String> checkedKinds =
        checkup.checked().stream().map(Alert.Kind::word).collect(Collectors.toSet());
    Set<String> ongoing =
        checkup.alerts().stream().map(Alert::key).collect(Collectors.toCollection(TreeSet::new));
    Map<String, Instant> resolved = new TreeMap<>(ended);
    for (String key : causes) {
      String kind = key.split(" ", 2)[0];
      if (checkedKinds.contains(kind)) {
        resolved.put(
            key,
            now.plus(kind.equals(Alert.Kind.DISK.word()) ? DISK_REPEAT_WINDOW : REPEAT_WINDOW));
      } else {
        ongoing.add(key);
      }
    }
    resolved
        .entrySet()
        .removeIf(each -> ongoing.contains(each.getKey()) || !each.getValue().isAfter(now));
    Map<String, Set<String>> undelivered = new TreeMap<>(pending);
    undelivered
        .keySet()
        .removeIf(key -> !ongoing.contains(key) && checkedKinds.contains(key.split(" ", 2)[0]));
    return new Delivery(ongoing, resolved, time, error, undelivered, failures);
  }

  /**
   * The state after a delivery attempt.
   *
   * @param why the error, or null. After an error, the message's alerts count as not notified
   */
  Delivery tried(Message message, Instant now, @Nullable String why, Set<String> reached) {
    Set<String> delivered = new TreeSet<>(causes);
    Map<String, Set<String>> undelivered = new TreeMap<>(pending);
    for (Alert each : message.alerts()) {
      undelivered.remove(each.key());
      if (why != null) {
        delivered.remove(each.key());
        undelivered.put(each.key(), reached);
      }
    }
    // a success must not hide that another message of the same round failed
    return why == null && !undelivered.isEmpty() && !message.isTest()
        ? new Delivery(delivered, ended, now, error, undelivered, failures)
        : new Delivery(delivered, ended, now, why, undelivered, why == null ? 0 : failures + 1);
  }

  /** Merges in the causes that another server has notified. */
  Delivery with(Delivery other) {
    Set<String> all = new TreeSet<>(causes);
    all.addAll(other.causes);
    return new Delivery(all, ended, time, error, pending, failures);
  }
}
