package io.intarsia.cluster.node;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.net.PeerClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Failure detection. An unresponsive node is probed again, then by a few other nodes; if none
 * reaches it, it is marked unreachable in the database. A marked node asks to be probed at each
 * heartbeat until it is reached. Thread-safe.
 */
final class FailureDetector {
  private static final int WITNESSES = 3;

  /** The minimum interval between two checks of the same peer. */
  private static final long RECHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final long self;
  private final PeerClient client;
  private final Peers peers;
  private final PeerFetch fetch;
  private final NodeRows rows;
  private final Map<String, Long> lastChecked = new ConcurrentHashMap<>();

  FailureDetector(long self, PeerClient client, Peers peers, PeerFetch fetch, NodeRows rows) {
    this.self = self;
    this.client = client;
    this.peers = peers;
    this.fetch = fetch;
    this.rows = rows;
  }

  /** Starts a background check of a failed or slow peer. */
  void suspect(String peer) {
    long now = System.nanoTime();
    Long last = lastChecked.get(peer);
    if (last == null || now - last > RECHECK_INTERVAL_NANOS) {
      lastChecked.put(peer, now);
      Thread.ofVirtual().name("node-check").start(() -> PeriodicTasks.attempt(() -> check(peer)));
    }
  }

  private void check(String peer) throws IOException {
    if (reaches(peer)) {
      return;
    }
    peers.failed(peer, System.nanoTime());
    // if no other answers either, it is this node that is cut off
    if (!isReached(peer, true, false)) {
      rows.reached(NodeId.of(peer), false);
    }
  }

  /** Whether this node can reach a peer. */
  boolean reaches(String peer) {
    String address = fetch.address(peer);
    try {
      return address != null && client.reaches(address, "");
    } catch (IOException e) {
      DebugLog.event("a probe failed: {}", e);
      return false;
    }
  }

  /** Clears this node's unreachable state once another node reaches it. */
  void recover() throws IOException {
    if (isReached(NodeId.name(self), false, true)) {
      rows.reached(self, true);
    }
  }

  /** Whether any witness can reach a peer. */
  private boolean isReached(String peer, boolean ifNobodyAnswers, boolean ifNoWitnesses) {
    List<String> witnesses =
        peers.others(System.nanoTime(), ThreadLocalRandom.current()).stream()
            .filter(other -> !other.equals(peer) && !peers.isUnhealthy(other))
            .limit(WITNESSES)
            .toList();
    if (witnesses.isEmpty()) {
      return ifNoWitnesses;
    }
    AtomicInteger answers = new AtomicInteger();
    AtomicInteger reached = new AtomicInteger();
    PeriodicTasks.each(
        witnesses,
        witness -> {
          String address = fetch.address(witness);
          if (address != null && client.reaches(address, peer)) {
            reached.incrementAndGet();
          }
          answers.incrementAndGet();
        });
    return answers.get() == 0 ? ifNobodyAnswers : reached.get() > 0;
  }
}
