package io.intarsia.nightly.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  @Test
  void changesOnlyTheTimeInTheDropIn() {
    String old = "[Timer]\n# late\nOnCalendar = 1:00\nPersistent=no\n[Unit]\nAfter=x\n";
    assertThat(Schedule.withTime(old, "21:00"))
        .isEqualTo(old.replace("OnCalendar = 1:00", "OnCalendar=\nOnCalendar=21:00"));
    assertThat(Schedule.withTime(old, "")).isEqualTo(old.replace("OnCalendar = 1:00\n", ""));
    assertThat(Schedule.withTime("[Unit]\nAfter=x", "21:00"))
        .isEqualTo("[Unit]\nAfter=x\n[Timer]\nOnCalendar=\nOnCalendar=21:00\n");
  }

  @Test
  void findsTheDayThatLacksATime() {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    Instant summer = Instant.parse("2023-07-01T00:00:00Z");
    assertThat(SkippedHour.dayWithout(LocalTime.of(2, 30), berlin, summer)).isEqualTo("2024-03-31");
    assertThat(SkippedHour.dayWithout(LocalTime.of(3, 0), berlin, summer)).isNull();
    assertThat(SkippedHour.dayWithout(LocalTime.of(2, 30), ZoneId.of("UTC"), summer)).isNull();
  }

  @Test
  void shortensTheTime() {
    String shown = "TimersCalendar={ OnCalendar=Mon..Fri *-*-* 04:30:00 ; next_elapse=(null) }";
    assertThat(new Schedule(shown).time()).isEqualTo("Mon..Fri 04:30");
  }
}
