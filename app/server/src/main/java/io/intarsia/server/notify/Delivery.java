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
 * What one channel has delivered.
 *
 * @param causes the keys of the concerns that had their message and still last
 * @param ended those that had their message and are over, with the time at which they are forgotten
 * @param time of the last try, or null
 * @param error of the last try, or null
 */
public record Delivery(
    Set<String> causes,
    Map<String, Instant> ended,
    @Nullable Instant time,
    @Nullable String error) {
  static final Delivery NONE = new Delivery(Set.of(), Map.of(), null, null);

  /**
   * A cause that comes back sooner is still the same, as with a node that starts and fails again.
   */
  private static final Duration MEMORY = Duration.ofMinutes(15);

  /** Free space goes up and down with each night's backups and gc. */
  private static final Duration MEMORY_OF_DISK = Duration.ofDays(7);

  /** The concerns that have had no message. */
  List<Concern> lacking(Checkup checkup, Instant now) {
    return checkup.concerns().stream()
        .filter(each ->
            !causes.contains(each.key()) && !ended.getOrDefault(each.key(), now).isAfter(now))
        .toList();
  }

  /**
   * The same once all concerns of a checkup have had their message. Kinds that it has not seen
   * stay.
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
        over.put(key, now.plus(kind.equals(Concern.Kind.DISK.word()) ? MEMORY_OF_DISK : MEMORY));
      } else {
        lasting.add(key);
      }
    }
    over.entrySet()
        .removeIf(each -> lasting.contains(each.getKey()) || !each.getValue().isAfter(now));
    return new Delivery(lasting, over, time, error);
  }

  /**
   * The same after a try.
   *
   * @param why it failed, or null. Its concerns then lack their message again
   */
  Delivery tried(Message message, Instant now, @Nullable String why) {
    Set<String> delivered = new TreeSet<>(causes);
    if (why != null) {
      message.concerns().forEach(each -> delivered.remove(each.key()));
    }
    return new Delivery(delivered, ended, now, why);
  }

  /** The same with the causes that another server has delivered. */
  Delivery with(Delivery other) {
    Set<String> all = new TreeSet<>(causes);
    all.addAll(other.causes);
    return new Delivery(all, ended, time, error);
  }
}
