package io.intarsia.cluster.node;

import io.intarsia.cluster.database.NodeRows.Filters;
import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.net.PeerClient;
import io.intarsia.cluster.peer.net.PeerServer;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fetches the Bloom filters of this node's neighbours, which all have the same shape. Thread-safe.
 */
final class FilterExchange {
  /** The cache size for each entry. All releases must agree on it. */
  private static final long RANGE_BYTES = 400 << 10;

  private static final int MAX_BITS = 16 << 20;

  /** For the matrix of 64 peers, plus the original filters of 32. */
  private static final int BYTES_PER_BIT = 12;

  private final Peers peers;
  private final PeerFetch fetch;
  private final LocalFilter localFilter;

  /** The generation of the last filter received from each peer. */
  private final Map<String, Long> generations = new ConcurrentHashMap<>();

  private volatile Filters sizing;

  FilterExchange(Peers peers, PeerFetch fetch, LocalFilter localFilter, Filters sizing) {
    this.peers = peers;
    this.fetch = fetch;
    this.localFilter = localFilter;
    this.sizing = sizing;
  }

  static FilterShape shape(Filters sizing) {
    return FilterShape.of(
        Math.max(1, sizing.cacheBytes() / RANGE_BYTES), sizing.falsePositiveRate());
  }

  /** Rejects a sizing whose filters would use too much memory on each node. */
  static void requireWithinMemoryLimit(Filters sizing) throws ClusterException {
    double bits = FilterShape.bits(sizing.cacheBytes() / RANGE_BYTES, sizing.falsePositiveRate());
    if (bits > MAX_BITS) {
      throw new ClusterException(
          String.format(
              "the Bloom filters for this cache size need %.0f MiB on each node, but the limit"
                  + " is %d MiB: raise --filter-errors or lower --filter-cache-size",
              bits * BYTES_PER_BIT / (1 << 20), (MAX_BITS * BYTES_PER_BIT) >> 20));
    }
  }

  /** Rebuilds this node's filter without the evicted ranges. */
  void renew() throws IOException {
    localFilter.renew(shape(sizing));
  }

  /** Starts over if the cluster's filter shape has changed. */
  void follow(Filters now) throws IOException {
    if (!now.equals(sizing)) {
      sizing = now;
      localFilter.renew(shape(now));
      peers.shape(shape(now));
      generations.clear();
    }
  }

  /** Polls all neighbours, which send their filters only if they have changed. */
  void ask(PeerClient client) {
    List<String> chosen = peers.neighbours();
    generations.keySet().retainAll(chosen);
    PeriodicTasks.each(chosen, peer -> ask(client, peer));
  }

  private void ask(PeerClient client, String peer) throws IOException {
    String address = fetch.address(peer);
    if (address == null
        || peers.isUnhealthy(peer)
        || peers.history(peer).isFailing(System.nanoTime())) {
      return;
    }
    peers.asked(peer);
    try {
      PeerServer.Filter filter = client.filter(address, generations.getOrDefault(peer, 0L));
      if (filter != null) {
        peers.filter(peer, filter.bytes());
        generations.put(peer, filter.number());
      }
      peers.dropped(peer);
    } catch (IOException | RuntimeException e) {
      fetch.failed(peer);
      throw e;
    }
  }
}
