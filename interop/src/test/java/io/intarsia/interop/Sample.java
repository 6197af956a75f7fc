package io.intarsia.interop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Chooses among test cases that are too many to run. {@code -Dintarsia.long=true} runs all cases. A
 * list of variants is not sampled: run it in full.
 *
 * <p>The {@code varying} methods follow {@code -Dintarsia.seed=N}, which {@code ./check --explore}
 * sets. They are only for tests whose assertions hold for every seed.
 */
public final class Sample {
  private static final boolean ALL = Boolean.getBoolean("intarsia.long");
  private static final long FIXED_SEED = 1;
  private static final long VARYING_SEED = Long.getLong("intarsia.seed", 1);

  private Sample() {}

  /**
   * {@code count} of the cases, in their original order; all of them with {@code
   * -Dintarsia.long=true}.
   */
  public static <T> List<T> of(int count, List<T> cases) {
    return choose(count, cases, random(cases.size()));
  }

  /** Like {@link #of}, but the choice changes with the seed. */
  public static <T> List<T> varying(int count, List<T> cases) {
    return choose(count, cases, varyingRandom(cases.size()));
  }

  private static <T> List<T> choose(int count, List<T> cases, Random random) {
    if (ALL || cases.size() <= count) {
      return cases;
    }
    List<Integer> indexes = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
    Collections.shuffle(indexes, random);
    return indexes.subList(0, count).stream().sorted().map(cases::get).toList();
  }

  /** A number of repetitions: {@code some} by default, {@code all} in a long run. */
  public static int count(int some, int all) {
    return ALL ? all : some;
  }

  /** A generator with a fixed seed; each {@code purpose} gets its own sequence. */
  public static Random random(long purpose) {
    return generator(FIXED_SEED, purpose);
  }

  /** Like {@link #random}, but the sequence changes with the seed. */
  public static Random varyingRandom(long purpose) {
    System.out.println("repeat with -Dintarsia.seed=" + VARYING_SEED);
    return generator(VARYING_SEED, purpose);
  }

  private static Random generator(long seed, long purpose) {
    return new Random(seed * 31 + purpose);
  }
}
