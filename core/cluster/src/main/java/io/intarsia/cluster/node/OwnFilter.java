package io.intarsia.cluster.node;

import io.intarsia.cluster.cache.RangeCache;
import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.ObjectRange;
import io.intarsia.cluster.peer.RangeFilter;
import io.intarsia.cluster.peer.net.PeerServer.Filter;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** The filter of what this host has in its cache. Thread-safe. */
final class OwnFilter {
  private final RangeCache cache;

  /** Changes with each state, and after a restart. */
  private final AtomicLong number = new AtomicLong(ThreadLocalRandom.current().nextLong());

  private volatile RangeFilter filter;
  private final AtomicLong bytes = new AtomicLong();

  OwnFilter(RangeCache cache, FilterShape shape) {
    this.cache = cache;
    this.filter = new RangeFilter(shape);
  }

  void add(ObjectRange range) {
    filter.add(range);
    bytes.addAndGet(range.length());
    number.incrementAndGet();
  }

  /** Rebuilds the filter without the evicted ranges. */
  synchronized void renew(FilterShape shape) throws IOException {
    RangeFilter made = new RangeFilter(shape);
    bytes.set(cache.list(name -> made.add(ObjectRange.named(name))));
    if (!Arrays.equals(made.toBytes(), filter.toBytes())) {
      filter = made;
      number.incrementAndGet();
    }
  }

  long bytes() {
    return bytes.get();
  }

  Filter toSend() {
    long now = number.get() | 1L << 63; // never 0
    return new Filter(now, filter.toBytes());
  }
}
