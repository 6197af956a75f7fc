package io.intarsia.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

  /** 2026-12-20 is a Sunday; on 2026-03-29 Berlin has no 02:30. */
  @ParameterizedTest
  @CsvSource({
    "gc daily 03:00, 2026-12-20T02:00+01:00[Europe/Berlin], 2026-12-20T03:00+01:00[Europe/Berlin]",
    "gc daily 03:00, 2026-12-20T03:00+01:00[Europe/Berlin], 2026-12-21T03:00+01:00[Europe/Berlin]",
    "gc daily 02:30, 2026-03-28T12:00+01:00[Europe/Berlin], 2026-03-29T03:30+02:00[Europe/Berlin]",
    "verify weekly sunday 04:00, 2026-12-20T04:30Z[UTC], 2026-12-27T04:00Z[UTC]",
    "verify weekly Wed 04:00, 2026-12-20T04:30Z[UTC], 2026-12-23T04:00Z[UTC]",
    "optimize every 6h, 2026-12-20T22:30Z[UTC], 2026-12-21T04:30Z[UTC]",
  })
  void computesTheNextRunTime(String schedule, ZonedDateTime last, ZonedDateTime next) {
    assertThat(Schedule.parse(schedule).next(last)).isEqualTo(next);
  }

  @Test
  void aSampleIsAnOptionAndAnotherSchedule() {
    Schedule sampled = Schedule.parse("verify 5% daily 05:00");
    assertThat(sampled.command()).containsExactly("verify", "--sample=5%", "--");
    assertThat(sampled.id()).isNotEqualTo(Schedule.parse("verify daily 05:00").id());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gc",
        "repair daily 03:00",
        "gc daily 25:00",
        "gc weekly s 03:00",
        "gc every 0h",
        "gc 5% every 1h",
        "gc every 6"
      })
  void rejectsInvalidSchedules(String text) {
    assertThatThrownBy(() -> Schedule.parse(text)).hasMessageContaining("': expected gc,");
  }
}
