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

/** Gets the filters of this node's neighbours, all of one shape. Thread-safe. */
final class FilterExchange {
  /** The average size of a frame or an index part. */
  private static final long RANGE_BYTES = 400 << 10;

  private static final int MAX_BITS = 16 << 20;

  /** For the matrix of 64 peers, plus the original filters of 32. */
  private static final int BYTES_FOR_BIT = 12;

  private final Peers peers;
  private final PeerFetch fetch;
  private final OwnFilter own;

  /** Numbers of the filters that are known. */
  private final Map<String, Long> numbers = new ConcurrentHashMap<>();

  private volatile Filters setting;

  FilterExchange(Peers peers, PeerFetch fetch, OwnFilter own, Filters setting) {
    this.peers = peers;
    this.fetch = fetch;
    this.own = own;
    this.setting = setting;
  }

  static FilterShape shape(Filters setting) {
    return FilterShape.of(Math.max(1, setting.cacheBytes() / RANGE_BYTES), setting.wrong());
  }

  /** Refuses filters that take more memory than a node has. */
  static void requireSmall(Filters setting) throws ClusterException {
    double bits = FilterShape.bits(setting.cacheBytes() / RANGE_BYTES, setting.wrong());
    if (bits > MAX_BITS) {
      throw new ClusterException(
          String.format(
              "the Bloom filters for this cache size need %.0f MiB on each node, but the limit"
                  + " is %d MiB: raise --filter-errors or lower --filter-cache-size",
              bits * BYTES_FOR_BIT / (1 << 20), (MAX_BITS * BYTES_FOR_BIT) >> 20));
    }
  }

  /** Rebuilds this node's filter without the evicted ranges. */
  void renew() throws IOException {
    own.renew(shape(setting));
  }

  /** Starts over if the cluster's filter shape has changed. */
  void follow(Filters now) throws IOException {
    if (!now.equals(setting)) {
      setting = now;
      own.renew(shape(now));
      peers.shape(shape(now));
      numbers.clear();
    }
  }

  /** Asks all neighbours whose filters have changed. */
  void ask(PeerClient client) {
    List<String> chosen = peers.neighbours();
    numbers.keySet().retainAll(chosen);
    PeriodicTasks.each(chosen, peer -> ask(client, peer));
  }

  private void ask(PeerClient client, String peer) throws IOException {
    String where = fetch.address(peer);
    if (where == null || peers.isIll(peer) || peers.history(peer).isFailing(System.nanoTime())) {
      return;
    }
    peers.asked(peer);
    try {
      PeerServer.Filter filter = client.filter(where, numbers.getOrDefault(peer, 0L));
      if (filter != null) {
        peers.filter(peer, filter.bytes());
        numbers.put(peer, filter.number());
      }
      peers.dropped(peer);
    } catch (IOException | RuntimeException e) {
      fetch.failed(peer);
      throw e;
    }
  }
}
