package io.intarsia.cluster.cache;

import io.intarsia.bytes.RecentlyUsed;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Objects of which a reader got wrong bytes, though their checksum in the cache was right: they
 * were wrong when they came. What was read anew since is trusted again. Thread-safe.
 */
final class SuspectObjects {
  private static final int MAX_OBJECTS = 1024;

  /** An object that is itself damaged is not read anew again and again. */
  private static final long REPEAT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

  private volatile boolean any;

  private final RecentlyUsed<String, Renewal> objects = new RecentlyUsed<>(MAX_OBJECTS);

  /**
   * @param ranges that were read anew
   */
  private record Renewal(long since, Set<Range> ranges) {}

  private record Range(long position, int length) {}

  synchronized void add(String object, long now) {
    Renewal before = objects.known(object);
    if (before == null || now - before.since > REPEAT_INTERVAL_NANOS) {
      objects.put(object, new Renewal(now, new HashSet<>()));
      any = true;
    }
  }

  boolean covers(String object, long position, int length) {
    return any && isOld(object, new Range(position, length));
  }

  private synchronized boolean isOld(String object, Range range) {
    Renewal renewal = objects.known(object);
    return renewal != null && !renewal.ranges.contains(range);
  }

  void renewed(String object, long position, int length) {
    if (any) {
      synchronized (this) {
        Renewal renewal = objects.known(object);
        if (renewal != null) {
          renewal.ranges.add(new Range(position, length));
        }
      }
    }
  }
}
