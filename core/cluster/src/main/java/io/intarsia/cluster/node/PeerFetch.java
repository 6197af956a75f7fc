package io.intarsia.cluster.node;

import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.peer.FetchStep;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.net.PeerClient;
import io.intarsia.store.range.ObjectRange;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Fetches ranges from peers, then from the bucket, hedging slow requests. Thread-safe. */
final class PeerFetch {
  private static final long STORE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long STORE_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long OTHERS_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int MAX_CONCURRENT_REQUESTS = 16;

  /** Limits concurrent requests to what one peer accepts; more would not be faster. */
  private final Semaphore permits = new Semaphore(Peers.UPLOADS);

  private final Peers peers;
  private final Bucket bucket;
  private final Runnable onNewNeighbour;
  private final Map<HedgedFetch, Long> startNanos = new ConcurrentHashMap<>();
  private final AtomicLong peerBytes = new AtomicLong();
  private final AtomicLong storeBytes = new AtomicLong();
  private volatile long storeBackoffUntil = System.nanoTime();
  private volatile Map<String, String> addresses = Map.of();
  private volatile @Nullable PeerClient client;
  private volatile @Nullable FailureDetector health;

  /** Runs {@code onNewNeighbour} when a peer has a range that no neighbour has. */
  PeerFetch(Peers peers, Bucket bucket, Runnable onNewNeighbour) {
    this.peers = peers;
    this.bucket = bucket;
    this.onNewNeighbour = onNewNeighbour;
  }

  /** Sets the addresses of the peers, by id. */
  void reach(PeerClient client, FailureDetector health, Map<String, String> addresses) {
    this.addresses = Map.copyOf(addresses);
    this.client = client;
    this.health = health;
  }

  /** Records that a peer did not answer, and starts a health check. */
  void failed(String peer) {
    peers.failed(peer, System.nanoTime());
    suspect(peer);
  }

  /** Starts a health check of a failed or slow peer. */
  private void suspect(String peer) {
    FailureDetector detector = health;
    if (detector != null) {
      detector.suspect(peer);
    }
  }

  /** A peer's address; null if it is no longer a peer. */
  @Nullable String address(String peer) {
    return addresses.get(peer);
  }

  long peerBytes() {
    return peerBytes.get();
  }

  long storeBytes() {
    return storeBytes.get();
  }

  boolean hasPeers() {
    return !addresses.isEmpty();
  }

  /** Fetches from a peer or the bucket; {@code forPeer} means on behalf of another node. */
  byte[] fetch(ObjectRange range, boolean forPeer) throws IOException {
    HedgedFetch search = new HedgedFetch();
    startNanos.put(search, System.nanoTime());
    try {
      byte[] asked = forPeer ? askPeers(search, range, true) : askWithPermit(search, range);
      return asked == null ? fetchElsewhere(search, range) : asked;
    } finally {
      startNanos.remove(search);
    }
  }

  /** Whether the bucket has just failed, or a fetch is taking far longer than usual. */
  boolean isStalled() {
    long now = System.nanoTime();
    return storeBackoffUntil - now > 0
        || startNanos.values().stream().anyMatch(start -> now - start > STALL_NANOS);
  }

  /** Asks each peer that has a part of the range's slice; returns null if none has the range. */
  byte @Nullable [] askHolders(ObjectRange range) throws IOException {
    return askInOrder(
        new HedgedFetch(),
        range,
        peers.holders(range.slice(), System.nanoTime(), ThreadLocalRandom.current()));
  }

  /** Waits only briefly for a permit, since its holders may be stuck on an unavailable bucket. */
  private byte @Nullable [] askWithPermit(HedgedFetch search, ObjectRange range)
      throws IOException {
    boolean hasPermit;
    try {
      hasPermit = permits.tryAcquire(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while reading data from the cluster");
    }
    try {
      return askPeers(search, range, false);
    } finally {
      if (hasPermit) {
        permits.release();
      }
    }
  }

  /** All parts of a slice have the same owner, which downloads each byte once. */
  private byte @Nullable [] askPeers(HedgedFetch search, ObjectRange range, boolean forPeer)
      throws IOException {
    return askInOrder(
        search,
        range,
        peers.order(range.slice(), forPeer, System.nanoTime(), ThreadLocalRandom.current()));
  }

  private byte @Nullable [] askInOrder(HedgedFetch search, ObjectRange range, List<FetchStep> steps)
      throws IOException {
    List<FetchStep> order = new ArrayList<>(steps);
    for (int step = 0; step < order.size(); step++) {
      FetchStep ask = order.get(step);
      int next = step + 1;
      long began = System.nanoTime();
      byte[] result =
          search.run(
              () -> ask(ask.peer(), range, ask.fetches()),
              ask.timeoutNanos(),
              busy -> order.addAll(next, peers.instead(busy.receivers(), System.nanoTime())));
      if (result != null) {
        return result;
      }
      if (System.nanoTime() - began >= ask.timeoutNanos()) {
        suspect(ask.peer());
      }
    }
    return null;
  }

  private byte[] fetchElsewhere(HedgedFetch search, ObjectRange range) throws IOException {
    boolean wasDown = storeBackoffUntil - System.nanoTime() > 0;
    byte[] result = wasDown ? askOthers(search, range) : null;
    if (result == null) {
      result = search.runStore(() -> store(range), STORE_TIMEOUT_NANOS);
    }
    if (result == null && !wasDown) {
      storeBackoffUntil = System.nanoTime() + STORE_BACKOFF_NANOS;
      result = askOthers(search, range);
    }
    // A node that has the range may return before the bucket does.
    while (result == null && search.awaitsStore()) {
      result = search.runAll(List.of(), STORE_BACKOFF_NANOS);
      if (result == null && search.awaitsStore()) {
        result = askOthers(search, range);
      }
    }
    return result == null ? search.last(range) : result;
  }

  /** Asks all other nodes, as a last resort when the bucket does not respond. */
  private byte @Nullable [] askOthers(HedgedFetch search, ObjectRange range) throws IOException {
    List<String> others = peers.others(System.nanoTime(), ThreadLocalRandom.current());
    for (int at = 0; at < others.size(); at += MAX_CONCURRENT_REQUESTS) {
      List<HedgedFetch.Step> steps = new ArrayList<>();
      for (String peer :
          others.subList(at, Math.min(others.size(), at + MAX_CONCURRENT_REQUESTS))) {
        steps.add(() -> {
          byte[] bytes = ask(peer, range, false);
          if (bytes != null) {
            peers.found(peer);
            onNewNeighbour.run();
          }
          return bytes;
        });
      }
      byte[] result = search.runAll(steps, OTHERS_TIMEOUT_NANOS);
      if (result != null) {
        return result;
      }
    }
    return null;
  }

  private byte @Nullable [] ask(String peer, ObjectRange range, boolean fetches)
      throws IOException {
    String address = address(peer);
    PeerClient connected = client;
    if (address == null || connected == null) {
      return null;
    }
    peers.asked(peer);
    long began = System.nanoTime();
    try {
      byte[] bytes = connected.range(address, range, fetches);
      if (bytes == null) {
        peers.dropped(peer);
      } else {
        peers.answered(peer, System.nanoTime() - began, bytes.length);
        peerBytes.addAndGet(bytes.length);
      }
      return bytes;
    } catch (PeerClient.BusyException e) {
      peers.busy(peer, System.nanoTime());
      throw e;
    } catch (IOException | RuntimeException e) {
      failed(peer);
      throw e;
    }
  }

  /** Fetches a range from the bucket, bypassing peers. */
  byte[] store(ObjectRange range) throws IOException {
    byte[] bytes = bucket.read(range.object(), range.position(), range.length());
    storeBytes.addAndGet(bytes.length);
    storeBackoffUntil = System.nanoTime();
    return bytes;
  }
}
