package io.intarsia.cluster.peer;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.range.ObjectRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/** Recent recipients of ranges, which a busy node redirects to, forming a tree. Thread-safe. */
final class Receivers {
  private static final int MAX_RANGES = 1024;
  private static final int MAX_PEERS = 16;

  private final RecentlyUsed<ObjectRange, Deque<String>> receivers = new RecentlyUsed<>(MAX_RANGES);

  synchronized void add(ObjectRange range, String peer) {
    Deque<String> peers = receivers.get(range, ArrayDeque::new);
    peers.remove(peer);
    peers.addLast(peer);
    if (peers.size() > MAX_PEERS) {
      peers.removeFirst();
    }
  }

  synchronized List<String> some(ObjectRange range, int limit, RandomGenerator random) {
    Deque<String> known = receivers.known(range);
    List<String> all = known == null ? new ArrayList<>() : new ArrayList<>(known);
    Collections.shuffle(all, java.util.Random.from(random));
    return List.copyOf(all.subList(0, Math.min(limit, all.size())));
  }
}
