package io.intarsia.library.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.VersionStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ArrivalRetentionTest {
  private final List<VersionSummary> versions = new ArrayList<>();
  private final List<LogEntry> log = new ArrayList<>();

  private final Map<Integer, String> disks = new HashMap<>();

  private void arrive(int number, int day) {
    arrive(number, (2100 + number) + "-01-01", "2020-01-0" + day);
  }

  private void arrive(int number, String created, String arrived) {
    String time = created + "T02:00:00Z";
    versions.add(
        new VersionSummary(
            "vm",
            number,
            "",
            time,
            null,
            null,
            0,
            0,
            0,
            0,
            false,
            0,
            null,
            null,
            false,
            VersionStatus.NONE,
            null));
    log.add(new LogEntry(0, arrived + "T03:00:00Z", null, "checkin", "vm", (long) number, null));
  }

  private List<Integer> expired(Retention periods, int withinDays) throws IOException {
    Instant now = Instant.parse(Objects.requireNonNull(log.getLast().time()));
    return new ArrivalRetention(periods, Duration.ofDays(withinDays))
        .plan("vm", versions, log, new ListedDisks(disks), now)
        .versions();
  }

  @Test
  void forgedDatesAndNumbersDisplaceNothing() throws IOException {
    arrive(1, 1);
    arrive(2, 2);
    arrive(3, 3);
    List.of(9, 8, 7).forEach(number -> arrive(number, 4));
    assertThat(expired(new Retention(0, 3, 0, 0), 0)).containsExactly(1, 8, 9);
    assertThat(expired(Retention.NOTHING, 2)).containsExactly(1, 2);
  }

  @Test
  void partialBackupsDoNotDisplaceCompleteOnesOfASeededHistory() throws IOException {
    arrive(1, "2025-01-30", "2025-03-01");
    arrive(2, "2025-01-31", "2025-03-01");
    arrive(3, "2025-02-28", "2025-03-01");
    disks.putAll(Map.of(1, "AB", 2, "Ab", 3, "AB"));
    assertThat(expired(new Retention(0, 0, 0, 2), 0)).isEmpty();
    assertThat(expired(new Retention(0, 0, 0, 1), 0)).containsExactly(1, 2);
  }

  /** Versions 1 to 6 are monthly backups that arrive at once; 7 to 46 arrive nightly. */
  private void seedAndContinue() {
    for (int month = 1; month <= 6; month++) {
      arrive(month, "2025-0" + month + "-28", "2025-07-01");
    }
    for (int night = 0; night < 40; night++) {
      String day = LocalDate.parse("2025-07-02").plusDays(night).toString();
      arrive(7 + night, day, day);
    }
  }

  @Test
  void aSeededHistoryExpiresByItsCreationTimes() throws IOException {
    seedAndContinue();
    assertThat(expired(new Retention(0, 0, 0, 12), 30))
        .containsExactly(7, 8, 9, 10, 11, 12, 13, 14, 15, 16);
    assertThat(expired(new Retention(0, 0, 0, 5), 30)).startsWith(1, 2, 3, 7);
  }

  @Test
  void forgedDatesDoNotDisplaceASeededHistory() throws IOException {
    seedAndContinue();
    List<Integer> before = expired(new Retention(0, 0, 0, 12), 30);
    for (int i = 0; i < 30; i++) {
      arrive(100 + i, LocalDate.parse("2023-01-31").plusMonths(i).toString(), "2025-08-10");
    }
    assertThat(expired(new Retention(0, 0, 0, 12), 30)).isEqualTo(before);
  }

  @Test
  void wrongArrivalTimeDoesNotEndTheRetentionWindow() throws IOException {
    List.of(1, 2, 3).forEach(day -> arrive(day, day));
    arrive(4, "2020-01-04", "2035-01-01");
    assertThat(expired(Retention.NOTHING, 30)).isEmpty();
  }

  @Test
  void eachVmOfAnImageHasItsOwnRetention() throws IOException {
    List.of(1, 2, 3, 4, 5, 6).forEach(day -> arrive(day, day));
    disks.putAll(Map.of(1, "1A", 2, "1A", 3, "1A", 4, "2A", 5, "2A", 6, "2A"));
    assertThat(expired(new Retention(0, 2, 0, 0), 0)).containsExactly(1, 4);
    assertThat(expired(Retention.NOTHING, 2)).containsExactly(1, 4);
  }
}
