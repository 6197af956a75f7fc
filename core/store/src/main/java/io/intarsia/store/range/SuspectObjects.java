package io.intarsia.store.range;

import io.intarsia.bytes.RecentlyUsed;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Objects that were already corrupt when cached. Refetched ranges are trusted. Thread-safe. */
final class SuspectObjects {
  private static final int MAX_OBJECTS = 1024;

  /** Stops an object that is itself damaged from being refetched repeatedly. */
  private static final long REPEAT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

  private volatile boolean hasEntries;

  private final RecentlyUsed<String, Renewal> objects = new RecentlyUsed<>(MAX_OBJECTS);

  /** The ranges refetched since a given time. */
  private record Renewal(long since, Set<Range> ranges) {}

  private record Range(long position, int length) {}

  synchronized void add(String object, long now) {
    Renewal before = objects.known(object);
    if (before == null || now - before.since > REPEAT_INTERVAL_NANOS) {
      objects.put(object, new Renewal(now, new HashSet<>()));
      hasEntries = true;
    }
  }

  boolean covers(String object, long position, int length) {
    return hasEntries && needsRefetch(object, new Range(position, length));
  }

  private synchronized boolean needsRefetch(String object, Range range) {
    Renewal renewal = objects.known(object);
    return renewal != null && !renewal.ranges.contains(range);
  }

  void renewed(String object, long position, int length) {
    if (hasEntries) {
      synchronized (this) {
        Renewal renewal = objects.known(object);
        if (renewal != null) {
          renewal.ranges.add(new Range(position, length));
        }
      }
    }
  }
}
