package io.intarsia.bytes.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    // case, heap, processors, limit, operations, reserved memory, cost per thread, threads; in MiB
    "one processor, 417, 1, 999, 1, 128, 12, 1",
    "two processors, 417, 2, 999, 1, 128, 12, 2",
    "two processors and three operations, 417, 2, 999, 3, 384, 12, 2",
    "two processors and a million files, 417, 2, 999, 1, 433, 12, 2",
    "sixteen processors are all used, 417, 16, 999, 1, 128, 12, 16",
    "more are not, 417, 768, 999, 1, 128, 12, 17",
    "work outside an operation, 417, 768, 999, 0, 0, 12, 17",
    "two operations share, 417, 768, 999, 2, 256, 12, 4",
    "a million files leave nothing to share, 417, 768, 999, 1, 433, 12, 2",
    "an overcommitted heap, 417, 768, 999, 20, 480, 12, 1",
    "large frames, 417, 768, 999, 1, 128, 48, 5",
    "a small container, 125, 768, 999, 1, 128, 12, 2",
    "a large heap, 24000, 768, 999, 1, 128, 12, 32",
    "ten million files on a large host, 10000, 24, 999, 1, 1900, 12, 24",
    "the limit, 417, 768, 4, 1, 128, 12, 4",
    "the limit is shared, 24000, 768, 8, 2, 256, 12, 4",
    "but nothing starves, 24000, 768, 1, 3, 384, 12, 1",
  })
  void limitsThreadsByAvailableMemory(
      String name,
      long heap,
      int processors,
      int limit,
      int operations,
      long reserved,
      long cost,
      int threads) {
    Budget.Load load = new Budget.Load(operations, reserved << 20, cost << 20);
    assertThat(load.threads(heap << 20, processors, limit)).as(name).isEqualTo(threads);
  }

  @Test
  void poolsShrinkUnderPressureAndStillFinish() throws Exception {
    Callable<Integer> threads = Budget::threads;
    long wholeHeap = Runtime.getRuntime().maxMemory();
    try (ExecutorService first = WorkerPool.ofOperation("first", wholeHeap);
        ExecutorService second = WorkerPool.ofOperation("second", wholeHeap)) {
      assertThat(first.submit(() -> second.submit(threads).get()).get()).isEqualTo(1);
    }
    assertThat(threads.call()).isGreaterThanOrEqualTo(Math.min(2, Budget.threadLimit()));
  }
}
