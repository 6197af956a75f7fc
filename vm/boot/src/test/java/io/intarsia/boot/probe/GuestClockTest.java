package io.intarsia.boot.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.login.Deadline;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestClockTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** The guest waits for a share of each second, until the host's load ends. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 600, false",
    "50, 9999, 1200, false",
    "100, 300, 900, false",
    "90, 9999, 2460, true",
    "100, 9999, 2460, true"
  })
  void aTimeoutLeavesOutWaitsUpToALimit(
      int percent, int loadSeconds, int expectedSeconds, boolean isStarved) {
    AtomicLong now = new AtomicLong();
    GuestClock clock =
        new GuestClock(now::get, () -> Math.min(now.get(), loadSeconds * SECOND) / 100 * percent);
    Deadline deadline = clock.after(Duration.ofMinutes(10));
    while (!deadline.hasPassed()) {
      now.addAndGet(SECOND);
    }
    assertThat(clock.elapsed()).hasSeconds(expectedSeconds);
    assertThat(clock.isStarved()).isEqualTo(isStarved);
  }
}
