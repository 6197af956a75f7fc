package io.intarsia.library.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivalRetentionTest {
  private final List<VersionSummary> versions = new ArrayList<>();
  private final List<LogEntry> log = new ArrayList<>();

  private void arrive(int number, int day) {
    String forged = (2100 + number) + "-01-01T00:00:00Z";
    versions.add(new VersionSummary("vm", number, "", forged, null, null, 0, 0, 0, 0, false, 0));
    log.add(
        new LogEntry(
            0, "2020-01-0" + day + "T03:00:00Z", null, "checkin", "vm", (long) number, null));
  }

  private List<Integer> expired(Retention periods, int withinDays) {
    return new ArrivalRetention(periods, withinDays).expired(versions, log);
  }

  @Test
  void forgedDatesAndNumbersDisplaceNothing() {
    arrive(1, 1);
    arrive(2, 2);
    arrive(3, 3);
    List.of(9, 8, 7).forEach(number -> arrive(number, 4));
    assertThat(expired(new Retention(0, 3, 0, 0), 0)).containsExactly(1, 9, 8);
    assertThat(expired(Retention.NOTHING, 2)).containsExactly(1, 2);
  }
}
