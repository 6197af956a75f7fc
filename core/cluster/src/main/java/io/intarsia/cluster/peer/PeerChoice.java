package io.intarsia.cluster.peer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Chooses whom to ask among the peers that may have a range. A few are drawn at random, and the
 * fastest of them come first: if all were compared, everybody would ask the same one.
 */
public final class PeerChoice {
  private static final int DRAWN = 8;

  private PeerChoice() {}

  /**
   * @param holders the peers that may have the range
   * @param now on the clock of the histories
   * @param most how many to return
   * @return the best first; none that is busy or failing, and such that this node asks much of
   *     already only if there are no others
   */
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
