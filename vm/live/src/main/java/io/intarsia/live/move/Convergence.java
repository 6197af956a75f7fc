package io.intarsia.live.move;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the commits before a hand-over are short enough. Like QEMU's auto-converge, it slows
 * a VM that writes as fast as its writes are copied.
 */
final class Convergence {
  /** After a commit this short, the next one is mostly overhead. */
  private static final Duration SHORT_COMMIT = Duration.ofMillis(400);

  /** Enough to halve 4 GiB/s down to the minimum, and then to catch up. */
  private static final int MAX_ROUNDS = 32;

  /** A commit shrinks if it takes at most this part of the previous one's time. */
  private static final double SHRINKING = 0.7;

  /** No disk is slowed to less. */
  private static final double MIN_BYTES_PER_SECOND = 32 << 10;

  private final List<WriteThrottle> disks;
  private final Duration acceptable;
  private @Nullable Duration previous;
  private int rounds;

  /** For how many rounds no disk could have been slowed further. */
  private int quietRounds;

  private boolean isSlowing;

  /**
   * @param acceptable the VM is not slowed to make a commit shorter than this
   */
  Convergence(List<WriteThrottle> disks, Duration acceptable) {
    this.disks = disks;
    this.acceptable = acceptable;
    disks.forEach(disk -> disk.takeRate(Duration.ZERO));
  }

  /** Takes the time of a commit, and returns whether another would be no shorter. */
  boolean isReachedAfter(Duration commit) {
    List<Double> rates = disks.stream().map(disk -> disk.takeRate(commit)).toList();
    boolean isQuiet = rates.stream().allMatch(rate -> rate < 2 * MIN_BYTES_PER_SECOND);
    quietRounds = isQuiet ? quietRounds + 1 : 0;
    boolean shrinks = previous == null || commit.toNanos() <= previous.toNanos() * SHRINKING;
    previous = commit;
    if (commit.compareTo(SHORT_COMMIT) < 0 || ++rounds >= MAX_ROUNDS) {
      return true;
    }
    if (shrinks) {
      return false;
    }
    // Each commit stores the writes of the round before it.
    if (commit.compareTo(acceptable) < 0 || quietRounds > 1) {
      return true;
    }
    isSlowing |= !isQuiet;
    for (int i = 0; i < disks.size() && isSlowing; i++) {
      disks.get(i).limit(Math.max(rates.get(i) / 2, MIN_BYTES_PER_SECOND));
    }
    return false;
  }

  boolean isSlowing() {
    return isSlowing;
  }
}
