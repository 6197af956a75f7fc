package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The store under faults: see docs/internals/fault-model.md. */
class SimulationTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final int DEFAULT_RUNS =
      LONG ? 12_000 : Boolean.getBoolean("intarsia.quick") ? 25 : 200;
  private static final int RUNS =
      Integer.getInteger("intarsia.runs", Long.getLong("intarsia.seed") != null ? 1 : DEFAULT_RUNS);
  private static final int MAX_STACK_TRACES = 10;

  @Test
  void committedVersionsSurviveRandomFaults() throws Exception {
    long first = Long.getLong("intarsia.seed", 1);
    System.out.println(RUNS + " runs from -Dintarsia.seed=" + first);
    assertThat(failures(first)).isEmpty();
  }

  private static List<String> failures(long first) throws Exception {
    List<String> failures = new ArrayList<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      List<Callable<List<AssertionError>>> runs = new ArrayList<>();
      for (int i = 0; i < RUNS; i++) {
        long seed = first + i;
        runs.add(() -> failure(seed));
      }
      for (Future<List<AssertionError>> run : threads.invokeAll(runs)) {
        for (AssertionError failure : run.get()) {
          failures.add(String.valueOf(failure.getMessage()));
          if (failures.size() <= MAX_STACK_TRACES) {
            failure.printStackTrace();
          }
        }
      }
    }
    return failures;
  }

  private static List<AssertionError> failure(long seed) {
    try {
      Run.of(seed, Defect.NONE);
      return List.of();
    } catch (AssertionError e) {
      return List.of(e);
    }
  }

  @Test
  void sameSeedProducesSameTrace() {
    for (long seed = 1; seed <= (LONG ? 20 : 3); seed++) {
      assertThat(Run.of(seed, Defect.NONE)).isEqualTo(Run.of(seed, Defect.NONE));
    }
  }
}
