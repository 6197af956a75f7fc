package io.intarsia.maintain.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {
  @Test
  void pausesGrowAndEndHoweverOftenTheUserRetries() {
    List<Instant> rejections = new ArrayList<>();
    List<Integer> tried = new ArrayList<>();
    for (int night = 0; night < 60; night++) {
      Instant start = Instant.EPOCH.plus(Duration.ofDays(night));
      if (night == 0 || RetrySchedule.next(rejections).filter(start::isAfter).isPresent()) {
        tried.add(night);
        rejections.add(start.plus(Duration.ofHours(1)));
        rejections.add(start.plus(Duration.ofHours(4)));
      }
    }
    assertThat(tried).containsExactly(0, 1, 3, 7, 15);
  }
}
