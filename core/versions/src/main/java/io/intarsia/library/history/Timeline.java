package io.intarsia.library.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the versions that a wrong clock may have dated. The order of versions is certain, so a date
 * is in doubt if it contradicts that order, or if it follows a recent jump forward. See
 * docs/internals/decisions/0051-retention.md.
 */
final class Timeline {
  /** A clock that has run steadily for this long is trusted. */
  static final Duration MONTH = Duration.ofDays(31);

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration WEEK = Duration.ofDays(7);

  /** The most that one step adds to the time for which a clock has run steadily. */
  private static final Duration MAX_STEADY_STEP = Duration.ofDays(8);

  private static final int INTERVALS_SAMPLED = 21;

  private final List<Instant> times;
  private final Instant now;

  /** The indexes of the times that agree with the order of the versions, ascending. */
  private final int[] ordered;

  /**
   * @param times of all versions, including removed ones, in the order of the versions
   */
  Timeline(List<Instant> times, Instant now) {
    this.times = times;
    this.now = now;
    this.ordered = ordered();
  }

  /**
   * The indexes of the times that are not in doubt.
   *
   * @param harmless jumps forward up to this length raise no doubt
   */
  BitSet reliable(Duration harmless) {
    BitSet reliable = new BitSet();
    if (ordered.length == 0) {
      return reliable;
    }
    Duration usual = usualInterval();
    Duration longest = usual.plus(usual.dividedBy(2));
    Duration since =
        max(Duration.ZERO, Duration.between(times.get(ordered[ordered.length - 1]), now));
    int end = ordered.length;
    for (int i = ordered.length - 1; i > 0; i--) {
      // The longer the jump, the longer someone has to correct the clock.
      Duration step = step(i);
      if (step.compareTo(max(longest, harmless)) > 0
          && since.compareTo(min(max(step.minus(usual), WEEK), MONTH)) < 0) {
        end = i;
      }
      since = since.plus(step.compareTo(longest) > 0 ? usual : step);
    }
    IntStream.range(0, end).forEach(i -> reliable.set(ordered[i]));
    return reliable;
  }

  private Duration step(int i) {
    return Duration.between(times.get(ordered[i - 1]), times.get(ordered[i]));
  }

  /** The median of the recent intervals between versions, but at least a day. */
  private Duration usualInterval() {
    List<Duration> steps =
        IntStream.range(Math.max(1, ordered.length - INTERVALS_SAMPLED), ordered.length)
            .mapToObj(this::step)
            .sorted()
            .toList();
    return steps.isEmpty() ? DAY : max(DAY, steps.get((steps.size() - 1) / 2));
  }

  /** The times that belong to every longest non-decreasing subsequence. */
  private int[] ordered() {
    boolean isSteady = steadyTime().compareTo(MONTH) >= 0;
    int[] indexes =
        IntStream.range(0, times.size())
            .filter(i -> !isSteady || !times.get(i).isAfter(times.getLast()))
            .toArray();
    List<Long> millis = IntStream.of(indexes).mapToObj(i -> times.get(i).toEpochMilli()).toList();
    List<Integer> upTo = longestEndingAt(millis);
    List<Integer> from =
        longestEndingAt(millis.reversed().stream().map(each -> -each).toList()).reversed();
    int longest = upTo.stream().max(Integer::compare).orElse(0);
    int[] members =
        IntStream.range(0, indexes.length)
            .filter(i -> upTo.get(i) + from.get(i) - 1 == longest)
            .toArray();
    int[] candidatesPerLength = new int[longest + 1];
    IntStream.of(members).forEach(i -> candidatesPerLength[upTo.get(i)]++);
    return IntStream.of(members)
        .filter(i -> candidatesPerLength[upTo.get(i)] == 1)
        .map(i -> indexes[i])
        .toArray();
  }

  /** For how long the clock has run since it was last set back. */
  private Duration steadyTime() {
    Duration steady = Duration.ZERO;
    for (int i = times.size() - 1; i > 0 && !times.get(i).isBefore(times.get(i - 1)); i--) {
      steady = steady.plus(min(Duration.between(times.get(i - 1), times.get(i)), MAX_STEADY_STEP));
    }
    return steady;
  }

  /** For each value, the length of the longest non-decreasing subsequence that ends with it. */
  private static List<Integer> longestEndingAt(List<Long> values) {
    List<Integer> lengths = new ArrayList<>();
    long[] smallestEnd = new long[values.size()];
    int longest = 0;
    for (long value : values) {
      int low = 0;
      int high = longest;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (smallestEnd[middle] <= value) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      smallestEnd[low] = value;
      longest = Math.max(longest, low + 1);
      lengths.add(low + 1);
    }
    return lengths;
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  private static Duration max(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}
