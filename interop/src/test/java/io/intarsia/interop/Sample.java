package io.intarsia.interop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Samples long lists of test cases with a fixed seed, so that every run of a commit tries the same
 * cases. {@code -Dintarsia.seed=N} selects another sample, and {@code -Dintarsia.long=true} runs
 * all cases.
 */
public final class Sample {
  private static final boolean ALL = Boolean.getBoolean("intarsia.long");
  private static final long SEED = Long.getLong("intarsia.seed", 1);

  static {
    System.out.println(ALL ? "all cases are tried" : "cases are chosen by -Dintarsia.seed=" + SEED);
  }

  private Sample() {}

  /**
   * {@code count} of the cases, in their original order; all of them with {@code
   * -Dintarsia.long=true}.
   */
  public static <T> List<T> of(int count, List<T> cases) {
    if (ALL || cases.size() <= count) {
      return cases;
    }
    List<Integer> places = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
    Collections.shuffle(places, random(cases.size()));
    return places.subList(0, count).stream().sorted().map(cases::get).toList();
  }

  /** A number of repetitions: {@code some} by default, {@code all} in a long run. */
  public static int count(int some, int all) {
    return ALL ? all : some;
  }

  /** A generator derived from the seed; each {@code purpose} gets its own sequence. */
  public static Random random(long purpose) {
    return new Random(SEED * 31 + purpose);
  }
}
