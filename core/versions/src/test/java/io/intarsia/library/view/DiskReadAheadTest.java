package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskReadAheadTest {
  private static final long STEP = DiskReadAhead.STEP_BYTES;
  private static final int REQUEST = 128 << 10;

  private final BlockingQueue<Long> loaded = new LinkedBlockingQueue<>();
  private final DiskReadAhead ahead =
      new DiskReadAhead(1000 * STEP, 4, (from, _) -> loaded.add(from / STEP));

  private void readSequentially(long from, long to) {
    for (long at = from; at < to; at += REQUEST) {
      ahead.reads(at, at + REQUEST);
    }
  }

  @Test
  void prefetchesForSequentialReads() throws InterruptedException {
    readSequentially(100 * STEP, 103 * STEP + STEP / 4);
    assertThat(loaded).isEmpty();
    readSequentially(103 * STEP + STEP / 4, 104 * STEP);
    assertThat(loaded.poll(10, TimeUnit.SECONDS)).isBetween(104L, 111L);
  }

  @Test
  void doesNotPrefetchForRandomReads() {
    Random random = new Random(4);
    for (int i = 0; i < 2000; i++) {
      long at = i / 10 * STEP + random.nextLong(STEP);
      ahead.reads(at, at + 4096);
    }
    ahead.close(); // waits for loads that have started
    assertThat(loaded).isEmpty();
  }
}
