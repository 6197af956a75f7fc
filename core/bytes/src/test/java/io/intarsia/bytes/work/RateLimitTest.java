package io.intarsia.bytes.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateLimitTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void queuesCallersAndLimitsBurstAfterIdleTime() {
    RateLimit limit = new RateLimit(1000);
    assertThat(limit.reserve(1000, 0)).isEqualTo(SECOND);
    assertThat(limit.reserve(2000, 0)).isEqualTo(3 * SECOND);
    assertThat(limit.reserve(1000, 3 * SECOND + 1000)).isEqualTo(4 * SECOND);
    assertThat(limit.reserve(3000, 60 * SECOND)).isEqualTo(61 * SECOND);
  }
}
