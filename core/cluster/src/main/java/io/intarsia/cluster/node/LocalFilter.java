package io.intarsia.cluster.node;

import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.RangeFilter;
import io.intarsia.cluster.peer.net.PeerServer.Filter;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.range.RangeCache;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** The Bloom filter of the slices of which this host's cache has any part. Thread-safe. */
final class LocalFilter {
  private final RangeCache cache;

  /** Changes with each state, and after a restart. */
  private final AtomicLong generation = new AtomicLong(ThreadLocalRandom.current().nextLong());

  private volatile RangeFilter filter;
  private final AtomicLong bytes = new AtomicLong();

  LocalFilter(RangeCache cache, FilterShape shape) {
    this.cache = cache;
    this.filter = new RangeFilter(shape);
  }

  void add(ObjectRange range) {
    range.bySlice().forEach(part -> filter.add(part.slice()));
    bytes.addAndGet(range.length());
    generation.incrementAndGet();
  }

  /** Rebuilds the filter without the evicted ranges. */
  synchronized void renew(FilterShape shape) throws IOException {
    RangeFilter rebuilt = new RangeFilter(shape);
    bytes.set(cache.list(rebuilt::add));
    if (!Arrays.equals(rebuilt.toBytes(), filter.toBytes())) {
      filter = rebuilt;
      generation.incrementAndGet();
    }
  }

  long bytes() {
    return bytes.get();
  }

  Filter toSend() {
    long now = (generation.get() & Long.MAX_VALUE) | 1L << 62; // always positive
    return new Filter(now, filter.toBytes());
  }
}
