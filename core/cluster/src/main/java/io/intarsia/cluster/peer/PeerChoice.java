package io.intarsia.cluster.peer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Ranks a random sample of peers by speed; ranking all would send every node to the same one. */
public final class PeerChoice {
  private static final int DRAWN = 8;

  private PeerChoice() {}

  /** Returns up to {@code most} holders, best first, never busy or failing; loaded ones last. */
  public static List<String> of(
      List<String> holders,
      Function<String, PeerHistory> histories,
      long now,
      int most,
      RandomGenerator random) {
    record Drawn(String peer, long expectedNanos) {}
    List<String> left = new ArrayList<>(holders);
    List<Drawn> drawn = new ArrayList<>();
    List<Drawn> loaded = new ArrayList<>();
    while (!left.isEmpty() && drawn.size() < DRAWN) {
      int at = random.nextInt(left.size());
      String peer = left.get(at);
      left.set(at, left.getLast());
      left.removeLast();
      PeerHistory history = histories.apply(peer);
      if (history.isReady(now)) {
        drawn.add(new Drawn(peer, history.expectedNanos()));
      } else if (history.takesMore(now)) {
        loaded.add(new Drawn(peer, history.expectedNanos()));
      }
    }
    return (drawn.isEmpty() ? loaded : drawn)
        .stream()
            .sorted(Comparator.comparingLong(Drawn::expectedNanos))
            .limit(most)
            .map(Drawn::peer)
            .toList();
  }
}
