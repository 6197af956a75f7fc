package io.intarsia.server.notify;

import io.intarsia.server.attention.Checkup;
import io.intarsia.server.attention.Concern;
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
 * @param causes the keys of ongoing concerns that have been notified
 * @param ended notified concerns that have ended, with the time at which to forget them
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

  /** Whether to postpone a retry. The pause doubles with each failure; a new concern ends it. */
  boolean isPaused(Checkup checkup, Instant now) {
    long minutes = (long) Math.min(MAX_PAUSE_MINUTES, Math.pow(2, failures - 1));
    return failures > 0
        && time != null
        && now.isBefore(time.plus(Duration.ofMinutes(minutes)))
        && lacking(checkup, now).stream().allMatch(each -> pending.containsKey(each.key()));
  }

  /** The concerns that have not been notified. */
  List<Concern> lacking(Checkup checkup, Instant now) {
    return checkup.concerns().stream()
        .filter(each ->
            !causes.contains(each.key()) && !ended.getOrDefault(each.key(), now).isAfter(now))
        .toList();
  }

  /**
   * The state after all concerns of a checkup have been notified. Unchecked kinds are unchanged.
   */
  Delivery after(Checkup checkup, Instant now) {
    Set<String> seen = checkup.seen().stream().map(Concern.Kind::word).collect(Collectors.toSet());
    Set<String> lasting =
        checkup.concerns().stream()
            .map(Concern::key)
            .collect(Collectors.toCollection(TreeSet::new));
    Map<String, Instant> over = new TreeMap<>(ended);
    for (String key : causes) {
      String kind = key.split(" ", 2)[0];
      if (seen.contains(kind)) {
        over.put(
            key,
            now.plus(kind.equals(Concern.Kind.DISK.word()) ? DISK_REPEAT_WINDOW : REPEAT_WINDOW));
      } else {
        lasting.add(key);
      }
    }
    over.entrySet()
        .removeIf(each -> lasting.contains(each.getKey()) || !each.getValue().isAfter(now));
    Map<String, Set<String>> open = new TreeMap<>(pending);
    open.keySet().removeIf(key -> !lasting.contains(key) && seen.contains(key.split(" ", 2)[0]));
    return new Delivery(lasting, over, time, error, open, failures);
  }

  /**
   * The state after a delivery attempt.
   *
   * @param why the error, or null. After an error, the message's concerns count as not notified
   */
  Delivery tried(Message message, Instant now, @Nullable String why, Set<String> reached) {
    Set<String> delivered = new TreeSet<>(causes);
    Map<String, Set<String>> open = new TreeMap<>(pending);
    for (Concern each : message.concerns()) {
      open.remove(each.key());
      if (why != null) {
        delivered.remove(each.key());
        open.put(each.key(), reached);
      }
    }
    // a success must not hide that another message of the same round failed
    return why == null && !open.isEmpty() && !message.isTest()
        ? new Delivery(delivered, ended, now, error, open, failures)
        : new Delivery(delivered, ended, now, why, open, why == null ? 0 : failures + 1);
  }

  /** Merges in the causes that another server has notified. */
  Delivery with(Delivery other) {
    Set<String> all = new TreeSet<>(causes);
    all.addAll(other.causes);
    return new Delivery(all, ended, time, error, pending, failures);
  }
}
