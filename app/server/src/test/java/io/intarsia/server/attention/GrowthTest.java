package io.intarsia.server.attention;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.overview.StoreUse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrowthTest {
  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

  private static StoreUse.Added version(int daysAgo, long storedBytes) {
    return new StoreUse.Added(1, NOW.minus(Duration.ofDays(daysAgo)), 0, storedBytes);
  }

  @Test
  void theLastFourWeeksSayWhenTheDiskIsFull() {
    Growth growth = Growth.of(List.of(version(1, 140), version(20, 140), version(50, 9999)), NOW);
    assertThat(growth.bytesPerDay()).isEqualTo(10);
    assertThat(growth.full(100)).isEqualTo(LocalDate.parse("2026-12-30"));
    assertThat(growth.full(1_000_000)).isNull();
    assertThat(growth.weeks()).endsWith(0L, 140L, 0L, 140L);
  }

  @Test
  void aStoreThatDoesNotGrowIsNeverFull() {
    Growth growth = Growth.of(List.of(version(29, 1_000_000), version(300, 1_000_000)), NOW);
    assertThat(growth.bytesPerDay()).isZero();
    assertThat(growth.full(1)).isNull();
  }
}
