package io.intarsia.library.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupEntry.Made;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.BackupStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Backup status when the store's clock is decades behind the client's, and jumps. */
class BackupClocksTest {
  private static final Instant NOW = Instant.parse("2001-01-01T00:00:00Z");

  private final List<String> warnings = new ArrayList<>();

  /** Returns the state after backups at these offsets in days from now, latest backup first. */
  private State state(int... days) {
    List<Made> made =
        IntStream.of(days)
            .mapToObj(day -> new Made(new VersionId(1, 1), NOW.plus(Duration.ofDays(day))))
            .toList();
    GoodBackup good = new GoodBackup("web", 1, BackupView.time(made, NOW, warnings));
    return new BackupStatus(
            "web", "", "", "web", NOW, false, good, null, warnings, null, NOW, List.of(), null,
            List.of(), List.of())
        .state(BackupStatus.USUAL_MAX_AGE);
  }

  @Test
  void ageIsMeasuredByTheClockOfTheStore() {
    assertThat(state(-1, -2)).isEqualTo(State.GOOD);
    assertThat(state(-2, -3)).isEqualTo(State.OLD);
    assertThat(warnings).isEmpty();
  }

  @Test
  void futureTimestampDoesNotMakeABackupLookRecent() {
    assertThat(state(-5, 300)).isEqualTo(State.OLD);
    assertThat(state(300, -5)).isEqualTo(State.OLD);
    assertThat(warnings).singleElement().asString().contains("in the future");
  }

  @Test
  void treatsABackupAsNoOlderThanItsPredecessor() {
    assertThat(state(-300, -1)).isEqualTo(State.GOOD);
    assertThat(warnings).singleElement().asString().contains("set back");
  }
}
