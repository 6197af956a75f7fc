package io.intarsia.cluster.peer;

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
 * What a node knows of the others, and whom it asks for a range. Thread-safe.
 *
 * <p>A node that needs a range goes through {@link #order}, then asks the store, then the {@link
 * #others}. Where a peer is busy, those that it names are asked next, before the rest: {@link
 * #instead}.
 *
 * <p>Who is asked calls {@link #gave} when it begins to send. If it sends {@link #UPLOADS} ranges
 * already, it answers at once with its {@link #receivers}, also to those that waited for its fetch.
 * Otherwise a thousand nodes that start in one second all end at the store.
 *
 * <p>Only a question that {@link FetchStep#fetches} waits for a range that is under way. All others
 * are answered at once, so that no two nodes wait for each other.
 *
 * <p>Every request to a peer is reported: {@code asked}, then one of {@code answered}, {@code
 * busy}, {@code failed} and {@code dropped}.
 */
public final class Peers {
  /** A node that sends so many ranges at once answers that it is busy. */
  public static final int UPLOADS = 16;

  private static final int HOLDERS = 2;
  private static final int OWNERS = 3;
  private static final int NAMED = 3;
  private static final int NEIGHBOURS = 32;
  private static final int FOUND = 8;
  private static final long FETCH_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** When the store is slow, all nodes would go there themselves and make it slower. */
  private static final long FINAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final String self;
  private volatile PeerFilters filters;
  private final Map<String, PeerHistory> histories = new ConcurrentHashMap<>();
  private final Receivers receivers = new Receivers();

  /** Of all peers together: an answer is slow when it takes longer than others usually do. */
  private volatile PeerHistory usual = PeerHistory.NONE;

  private volatile RendezvousOwner owners;
  private volatile List<String> members = List.of();
  private volatile Set<String> ill = Set.of();
  private volatile List<String> neighbours = List.of();

  /** Peers that had what no neighbour had, the last one at the end. */
  private final Deque<String> found = new ArrayDeque<>();

  /**
   * @param self this node's id
   */
  public Peers(String self, FilterShape shape) {
    this.self = self;
    this.filters = new PeerFilters(shape);
    this.owners = new RendezvousOwner(List.of(self));
  }

  /**
   * Sets who belongs to the cluster.
   *
   * @param members ids of all nodes, also of those that do not answer at the moment
   */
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

  /**
   * Says which members do not answer anybody at the moment. They keep their places, and are asked
   * only where everybody is.
   */
  public void ill(Set<String> ids) {
    ill = Set.copyOf(ids);
  }

  /** Whether a member does not answer anybody, as far as this node was told. */
  public boolean isIll(String peer) {
    return ill.contains(peer);
  }

  /** What is known of a peer, by this node and by others. */
  private PeerHistory seen(String peer, long now) {
    return ill.contains(peer) ? PeerHistory.NONE.failed(now) : history(peer);
  }

  /** The peers whose filters this node asks for, every few seconds. */
  public List<String> neighbours() {
    return neighbours;
  }

  /** Keeps the filter that a neighbour has sent, if it has the shape of those here. */
  public synchronized void filter(String peer, byte[] filter) {
    if (neighbours.contains(peer) && filter.length == filters.length()) {
      filters.put(peer, filter);
    }
  }

  /** Begins anew with filters of another shape. */
  public synchronized void shape(FilterShape shape) {
    filters = new PeerFilters(shape);
  }

  /**
   * Whom to ask for a range, one after the other: the next one if the last one does not have it, is
   * busy, fails, or takes longer than its timeout. After the last one, this node asks the store.
   *
   * @param fetches whether a peer wants this node to fetch the range. It then asks no peer to do so
   * @param now on the clock of the reports, in nanoseconds
   */
  public List<FetchStep> order(
      ObjectRange range, boolean fetches, long now, RandomGenerator random) {
    List<FetchStep> order = new ArrayList<>();
    long timeout = usual.timeoutNanos(range.length());
    for (String peer :
        PeerChoice.of(filters.holders(range), peer -> seen(peer, now), now, HOLDERS, random)) {
      order.add(new FetchStep(peer, false, timeout));
    }
    if (!fetches) {
      long fetchTimeout = FETCH_TIMEOUT_NANOS;
      for (String owner : owners.of(range, OWNERS, peer -> !seen(peer, now).isFailing(now))) {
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
   * Whom to ask instead of a busy peer, before the rest of the order. They have just got the range
   * from it, or are getting it, and answer when they have it. Only these and owners may wait for a
   * range that is under way: if all did, two nodes could wait for each other.
   *
   * @param named what the busy peer answered, from its {@link #receivers}
   */
  public List<FetchStep> instead(List<String> named, long now) {
    // busy ones too: they name others in turn, and a node that finds none asks the store
    return named.stream()
        .filter(peer -> !peer.equals(self) && !seen(peer, now).isFailing(now))
        .sorted(Comparator.comparing(peer -> !history(peer).isReady(now)))
        .limit(NAMED)
        .map(peer -> new FetchStep(peer, true, FETCH_TIMEOUT_NANOS))
        .toList();
  }

  /**
   * All other nodes, in random order, for a range that neither the {@link #order} nor the store
   * gave: a few are asked at once, until one has it. That one is then {@link #found}.
   */
  public List<String> others(long now, RandomGenerator random) {
    List<String> others = new ArrayList<>(members);
    others.removeIf(peer -> history(peer).isFailing(now));
    Collections.shuffle(others, Random.from(random));
    return others;
  }

  /** A peer had what no neighbour had. It probably has more of the image: it is a neighbour now. */
  public synchronized void found(String peer) {
    if (members.contains(peer) && !neighbours.contains(peer)) {
      found.addLast(peer);
      if (found.size() > FOUND) {
        found.removeFirst();
      }
      chooseNeighbours();
    }
  }

  /** This node begins to give a range to a peer. */
  public void gave(ObjectRange range, String peer) {
    receivers.add(range, peer);
  }

  /**
   * Peers that got a range from here, to be named by this node when it is busy. If nobody got it
   * yet, this node names itself, and is asked again.
   */
  public List<String> receivers(ObjectRange range, RandomGenerator random) {
    List<String> some = receivers.some(range, NAMED, random);
    return some.isEmpty() ? List.of(self) : some;
  }

  /** What is known of a peer. */
  public PeerHistory history(String peer) {
    return histories.getOrDefault(peer, PeerHistory.NONE);
  }

  public void asked(String peer) {
    change(peer, PeerHistory::asked);
  }

  /** The peer gave a range of so many bytes. */
  public void answered(String peer, long tookNanos, int length) {
    change(peer, history -> history.answered(tookNanos, length));
    usual = usual.answered(tookNanos, length); // one that is lost to another thread does no harm
  }

  /** The peer has too much to do. */
  public void busy(String peer, long now) {
    change(peer, history -> history.busy(now));
  }

  /** The peer could not be reached, gave up, or sent wrong bytes. */
  public void failed(String peer, long now) {
    change(peer, history -> history.failed(now));
  }

  /** The peer does not have the range, or another one was faster. */
  public void dropped(String peer) {
    change(peer, PeerHistory::dropped);
  }

  private void change(String peer, UnaryOperator<PeerHistory> change) {
    histories.compute(peer, (id, old) -> change.apply(old == null ? PeerHistory.NONE : old));
  }
}
