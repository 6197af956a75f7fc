package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.library.fixture.MemoryChunks;
import io.intarsia.library.fixture.MemoryObjects;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.read.ReadPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskReadAheadTest {
  private static final long STEP = DiskReadAhead.STEP_BYTES;
  private static final int REQUEST = 128 << 10;

  private final List<ReadPlan> plans = new ArrayList<>();
  private final List<Set<FrameId>> batches = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Long> loaded = new LinkedBlockingQueue<>();
  private final DiskReadAhead ahead =
      new DiskReadAhead(
          1000 * STEP, 16, (from, _) -> loaded.add(from / STEP), (_, _) -> ReadPlan.none());

  private void readSequentially(long from, long to) throws IOException {
    for (long at = from; at < to; at += REQUEST) {
      ahead.reads(at, at + REQUEST);
    }
  }

  @Test
  void prefetchesForSequentialReads() throws IOException, InterruptedException {
    readSequentially(100 * STEP, 103 * STEP + STEP / 4);
    assertThat(loaded).isEmpty();
    readSequentially(103 * STEP + STEP / 4, 104 * STEP);
    assertThat(loaded.poll(10, TimeUnit.SECONDS)).isBetween(104L, 111L);
  }

  /** A disk of 4 GiB whose steps are frames, spread over 64 packs. */
  private DiskReadAhead agedDisk() {
    ChunkReader reader =
        new MemoryChunks(new MemoryObjects()) {
          @Override
          public void fetch(Set<FrameId> frames, boolean isTrace, BooleanSupplier proceed) {
            if (proceed.getAsBoolean()) {
              batches.add(frames);
            }
          }
        };
    return new DiskReadAhead(
        4096 * STEP,
        32,
        (_, _) -> {},
        (from, certainty) -> {
          ReadPlan plan =
              ReadPlan.start(
                  reader,
                  certainty,
                  reads -> {
                    for (long step = from / STEP; step < 4096; step++) {
                      reads.at(step * STEP);
                      reads.frame(
                          new FrameId(
                              new PackId(step % 64, 0), step, 1 << 20, 1 << 20, (byte) 0, 0));
                    }
                  });
          plans.add(plan);
          return plan;
        });
  }

  private List<Long> fetchedSteps() {
    return batches.stream().flatMap(Set::stream).map(FrameId::offset).toList();
  }

  /** Each connection of nbdcopy takes 128 MiB at a time. */
  @ParameterizedTest
  @CsvSource({"1, 26", "4, 64"})
  void coversACopyWithFewBatches(int connections, int maxBatches) throws IOException {
    DiskCopy copy = new DiskCopy();
    try (DiskReadAhead disk = agedDisk()) {
      for (long round = 0; round < 4096; round += connections * 128L) {
        for (int i = 0; i < 128 * connections; i++) {
          long at = (round + i % connections * 128L + i / connections) * STEP;
          DiskCopy.run(copy, () -> disk.reads(at, at + STEP));
        }
      }
    }
    assertThat(Set.copyOf(fetchedSteps()).size()).isGreaterThan(4080);
    assertThat(batches.size()).isBetween(16, maxBatches);
  }

  @Test
  void fetchesNothingForAGuestsShortFilesAndLittleBeyondALongOne() throws IOException {
    try (DiskReadAhead disk = agedDisk()) {
      for (long file = 0; file < 10; file++) {
        disk.reads(file * 200 * STEP, (file * 200 + 30) * STEP);
      }
      assertThat(plans).isEmpty();
      for (long step = 3200; step < 3300; step++) {
        disk.reads(step * STEP, (step + 1) * STEP);
        for (ReadPlan plan : plans) {
          plan.reach(step * STEP);
        }
      }
    }
    assertThat(plans).hasSize(1);
    assertThat(fetchedSteps()).contains(3240L, 3299L).allMatch(step -> step < 3350);
  }

  @Test
  void doesNotPrefetchForRandomReads() throws IOException {
    Random random = new Random(4);
    for (int i = 0; i < 2000; i++) {
      long at = i / 10 * STEP + random.nextLong(STEP);
      ahead.reads(at, at + 4096);
    }
    ahead.close(); // waits for loads that have started
    assertThat(loaded).isEmpty();
  }
}
