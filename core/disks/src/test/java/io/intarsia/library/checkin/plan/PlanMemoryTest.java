package io.intarsia.library.checkin.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PlanMemoryTest {
  private final ClaimedRanges claims = new ClaimedRanges();
  private final AtomicLong room = new AtomicLong(16 << 20);

  private static void addInodes(PlanMemory memory, int count) throws TooLargeException {
    for (int i = 0; i < count; i++) {
      memory.addInode("ext4");
    }
  }

  @Test
  void aPlanStopsGrowingWhenOthersTakeTheMemory() throws IOException {
    try (PlanMemory memory = new PlanMemory(claims, room::get)) {
      room.set(2L << 30);
      addInodes(memory, 10_000_000);
      room.set(1L << 30);
      assertThatThrownBy(() -> addInodes(memory, 100_000)).isInstanceOf(TooLargeException.class);
    }
  }

  @Test
  void onlyAcceptedFileSystemsCount() throws IOException {
    try (PlanMemory memory = new PlanMemory(claims, room::get)) {
      assertThatThrownBy(() -> memory.holdDirectory("ext4", 20 << 20))
          .isInstanceOf(TooLargeException.class);
      memory.begin();
      addInodes(memory, 100_000);
      memory.accept();
      memory.begin();
      assertThatThrownBy(() -> addInodes(memory, 100_000)).isInstanceOf(TooLargeException.class);
    }
  }

  @Test
  void extentsCountToo() {
    for (int i = 0; i < 400_000; i++) {
      claims.add(0, i, 2L * i, 1);
    }
    try (PlanMemory memory = new PlanMemory(claims, room::get)) {
      assertThatThrownBy(() -> memory.require("ext4")).isInstanceOf(TooLargeException.class);
    }
  }
}
