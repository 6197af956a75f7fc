package io.intarsia.server.start;

import static io.intarsia.server.start.Nights.Outcome.FAILED;
import static io.intarsia.server.start.Nights.Outcome.MISSED;
import static io.intarsia.server.start.Nights.Outcome.NONE;
import static io.intarsia.server.start.Nights.Outcome.SUCCEEDED;
import static io.intarsia.server.start.Nights.Outcome.WARNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.backup.BackupStatus;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NightsTest {
  private static final LocalDate FIRST = LocalDate.of(2026, 6, 1);

  private static BackupRun run(int day, int hour, @Nullable String error, String... warnings) {
    Instant time =
        FIRST.withDayOfMonth(day).atTime(hour, 0).atZone(ZoneId.systemDefault()).toInstant();
    return new BackupRun(time, 0, error, List.of(warnings), null, 0, 0);
  }

  @Test
  void aNightSpansMidnightAndIsMissedOnlyIfItWasDue() {
    BackupStatus vm =
        new BackupStatus(
            "web",
            "",
            "",
            "web",
            Instant.EPOCH,
            false,
            null,
            null,
            List.of(),
            null,
            null,
            List.of(),
            null,
            List.of(),
            List.of());
    List<BackupRun> runs =
        List.of(
            run(2, 23, null),
            run(4, 2, null, "not frozen"),
            run(5, 23, "full"),
            run(6, 9, null),
            run(7, 2, "full"));
    Nights nights =
        new Nights(
            FIRST.datesUntil(FIRST.plusDays(7)).toList(),
            Map.of(vm, runs),
            new DueTimes(List.of(), _ -> List.of()));
    assertThat(nights.of(vm))
        .containsExactly(NONE, SUCCEEDED, WARNED, MISSED, WARNED, FAILED, NONE);
  }
}
