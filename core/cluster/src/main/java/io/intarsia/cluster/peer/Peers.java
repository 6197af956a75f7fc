package io.intarsia.cluster.peer;

import io.intarsia.store.range.ObjectRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Chooses which peers to ask for a range. Thread-safe.
 *
 * <p>A node tries {@link #order}, then the store, then {@link #others}. The peers that a busy peer
 * names are tried first ({@link #instead}).
 *
 * <p>A serving node calls {@link #gave} when it starts sending. At {@link #UPLOADS} concurrent
 * uploads it replies at once with its {@link #receivers}, even to those waiting for its fetch;
 * otherwise a boot storm would end up at the store. To prevent deadlock, only a request that {@link
 * FetchStep#fetches} waits for a range in flight.
 *
 * <p>Report each request with {@code asked}, then {@code answered}, {@code busy}, {@code failed} or
 * {@code dropped}.
 */
public final class Peers {
  /** A node with this many concurrent uploads replies that it is busy. */
  public static final int UPLOADS = 16;

  private static final int HOLDERS = 2;
  private static final int OWNERS = 3;
  private static final int MAX_REDIRECTS = 3;
  private static final int NEIGHBOURS = 32;
  private static final int MAX_DISCOVERED = 8;
  private static final long FETCH_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Long, because otherwise all nodes would fall back to a slow store and overload it further. */
  private static final long FINAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final String self;
  private volatile PeerFilters filters;
  private final Map<String, PeerHistory> histories = new ConcurrentHashMap<>();
  private final Receivers receivers = new Receivers();

  /** The history of all peers combined, which defines when an answer is slow. */
  private volatile PeerHistory combinedHistory = PeerHistory.NONE;

  private volatile RendezvousOwner owners;
  private volatile List<String> members = List.of();
  private volatile Set<String> unhealthy = Set.of();
  private volatile List<String> neighbours = List.of();

  /** Peers that had a range that no neighbour had, oldest first. */
  private final Deque<String> found = new ArrayDeque<>();

  public Peers(String self, FilterShape shape) {
    this.self = self;
    this.filters = new PeerFilters(shape);
    this.owners = new RendezvousOwner(List.of(self));
  }

  /** Sets the ids of all nodes, including unresponsive ones. */
  public synchronized void members(Collection<String> members) {
    Set<String> all = new HashSet<>(members);
    all.add(self);
    owners = new RendezvousOwner(all);
    histories.keySet().retainAll(all);
    all.remove(self);
    this.members = List.copyOf(all);
    found.retainAll(all);
    chooseNeighbours();
  }

  private void chooseNeighbours() {
    Set<String> chosen = new LinkedHashSet<>(found);
    chosen.addAll(
        new RendezvousOwner(members).of(new ObjectRange(self, 0, 0), NEIGHBOURS, each -> true));
    neighbours.stream().filter(each -> !chosen.contains(each)).forEach(filters::remove);
    neighbours = List.copyOf(chosen);
  }

  /** Sets the unreachable members, which keep their positions but are only a last resort. */
  public void unhealthy(Set<String> ids) {
    unhealthy = Set.copyOf(ids);
  }

  /** Whether the cluster has marked a member as unreachable or gone. */
  public boolean isUnhealthy(String peer) {
    return unhealthy.contains(peer);
  }

  /** A peer's history, treating an unhealthy peer as just failed. */
  private PeerHistory effectiveHistory(String peer, long now) {
    return unhealthy.contains(peer) ? PeerHistory.NONE.failed(now) : history(peer);
  }

  /** The peers whose filters this node asks for, every few seconds. */
  public List<String> neighbours() {
    return neighbours;
  }

  /** Stores a neighbour's filter, unless its shape differs from the local one. */
  public synchronized void filter(String peer, byte[] filter) {
    if (neighbours.contains(peer) && filter.length == filters.length()) {
      filters.put(peer, filter);
    }
  }

  /** Starts over with filters of a different shape. */
  public synchronized void shape(FilterShape shape) {
    filters = new PeerFilters(shape);
  }

  /**
   * The peers to try in order before the store. {@code fetches} means that a peer asked this node
   * to fetch the range, which it must not delegate again.
   */
  public List<FetchStep> order(
      ObjectRange range, boolean fetches, long now, RandomGenerator random) {
    List<FetchStep> order = new ArrayList<>();
    long timeout = combinedHistory.timeoutNanos(range.length());
    for (String peer :
        PeerChoice.of(
            filters.holders(range), peer -> effectiveHistory(peer, now), now, HOLDERS, random)) {
      order.add(new FetchStep(peer, false, timeout));
    }
    if (!fetches) {
      long fetchTimeout = FETCH_TIMEOUT_NANOS;
      for (String owner :
          owners.of(range, OWNERS, peer -> !effectiveHistory(peer, now).isFailing(now))) {
        if (owner.equals(self)) {
          break; // this node is the one that asks the store
        }
        order.add(new FetchStep(owner, true, fetchTimeout));
        fetchTimeout = FINAL_TIMEOUT_NANOS;
      }
    }
    return order;
  }

  /**
   * All healthy peers whose filters contain a range, in random order. Those with failed requests
   * come last, since they may only have been waiting for the store.
   */
  public List<FetchStep> holders(ObjectRange range, long now, RandomGenerator random) {
    List<String> holders = new ArrayList<>(filters.holders(range));
    holders.removeAll(unhealthy);
    Collections.shuffle(holders, random);
    long timeout = combinedHistory.timeoutNanos(range.length());
    return holders.stream()
        .sorted(Comparator.comparing(peer -> history(peer).isFailing(now)))
        .map(peer -> new FetchStep(peer, false, timeout))
        .toList();
  }

  /**
   * The {@link #receivers} named by a busy peer, to be tried next. They have the range or are
   * receiving it. Only they and owners may wait for a range in flight, which prevents deadlock.
   */
  public List<FetchStep> instead(List<String> named, long now) {
    // busy ones too: they name others in turn, and a node that finds none asks the store
    return named.stream()
        .filter(peer -> !peer.equals(self) && !effectiveHistory(peer, now).isFailing(now))
        .sorted(Comparator.comparing(peer -> !history(peer).isReady(now)))
        .limit(MAX_REDIRECTS)
        .map(peer -> new FetchStep(peer, true, FETCH_TIMEOUT_NANOS))
        .toList();
  }

  /** All other nodes in random order, to be asked a few at a time if the store also fails. */
  public List<String> others(long now, RandomGenerator random) {
    List<String> others = new ArrayList<>(members);
    others.removeIf(peer -> history(peer).isFailing(now));
    Collections.shuffle(others, Random.from(random));
    return others;
  }

  /** Makes a peer a neighbour: it had a range that no neighbour had, and probably has more. */
  public synchronized void found(String peer) {
    if (members.contains(peer) && !neighbours.contains(peer)) {
      found.addLast(peer);
      if (found.size() > MAX_DISCOVERED) {
        found.removeFirst();
      }
      chooseNeighbours();
    }
  }

  /** Records that this node has started sending a range to a peer. */
  public void gave(ObjectRange range, String peer) {
    receivers.add(range, peer);
  }

  /** The peers to redirect to when busy; this node itself if none has received the range yet. */
  public List<String> receivers(ObjectRange range, RandomGenerator random) {
    List<String> some = receivers.some(range, MAX_REDIRECTS, random);
    return some.isEmpty() ? List.of(self) : some;
  }

  public PeerHistory history(String peer) {
    return histories.getOrDefault(peer, PeerHistory.NONE);
  }

  public void asked(String peer) {
    change(peer, PeerHistory::asked);
  }

  public void answered(String peer, long tookNanos, int length) {
    change(peer, history -> history.answered(tookNanos, length));
    combinedHistory = combinedHistory.answered(tookNanos, length); // a lost update is harmless
  }

  public void busy(String peer, long now) {
    change(peer, history -> history.busy(now));
  }

  public void failed(String peer, long now) {
    change(peer, history -> history.failed(now));
  }

  public void dropped(String peer) {
    change(peer, PeerHistory::dropped);
  }

  private void change(String peer, UnaryOperator<PeerHistory> change) {
    histories.compute(peer, (id, old) -> change.apply(old == null ? PeerHistory.NONE : old));
  }
}
