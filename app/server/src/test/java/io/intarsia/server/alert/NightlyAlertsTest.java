package io.intarsia.server.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.notify.Alert;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NightlyAlertsTest {
  private static final Instant START = Instant.parse("2026-03-01T01:00:00Z");

  private static Instant at(int hour) {
    return START.plus(Duration.ofHours(hour));
  }

  private static NightlyRun run(String job, int hour, NightlyRun.State state) {
    var settings = List.of(new NightlyRun.Setting(NightlyRun.JOB_SETTING, job, ""));
    return new NightlyRun("0a", "kvm1", "", at(hour), at(hour), state, null, settings, List.of());
  }

  @Test
  void saysWhyAStepHasFailed() {
    String why = "the store is encrypted, but its copy would not be; " + DecryptedCopies.REMEDY;
    var push = new NightlyStep("push", null, null, NightlyStep.Outcome.FAILED, 1, why, "");
    var run =
        new NightlyRun(
            "0a",
            "kvm1",
            "",
            START,
            at(1),
            NightlyRun.State.FAILED,
            null,
            List.of(),
            List.of(push));
    assertThat(NightlyAlerts.of(List.of(run), List.of(), at(2)))
        .singleElement()
        .asString()
        .contains("push: " + why, "keys.md");
  }

  /** The job of the default settings file has just succeeded. */
  @ParameterizedTest
  @CsvSource({"FAILED, kvm1 (/weekly.toml) failed", "SUCCEEDED, ''"})
  void judgesAWeeklyJobByItsOwnResult(NightlyRun.State weekly, String cause) {
    List<NightlyRun> latest =
        List.of(
            run(NightlyRun.DEFAULT_JOB, 100, NightlyRun.State.SUCCEEDED),
            run("/weekly.toml", 0, weekly));
    var vms =
        List.of(
            new BackupStatus(
                "web", "u", "kvm1", "web", at(100), false, null, null, List.of(), null, null,
                List.of(), null, List.of(), List.of()));
    List<Alert> alerts = NightlyAlerts.of(latest, vms, at(101));
    assertThat(String.join(", ", alerts.stream().map(Alert::cause).toList())).isEqualTo(cause);
  }

  /** The run lasts one hour. Times are hours since its start; the host may have no VM. */
  @ParameterizedTest
  @CsvSource({
    // state, next run, the VM's last attempt, now, cause
    "SUCCEEDED, 24, 0, 27, ''",
    "SUCCEEDED, 24, 0, 29, kvm1 overdue",
    "SUCCEEDED, 168, 0, 100, ''",
    "SUCCEEDED, , 0, 35, ''",
    "SUCCEEDED, , 0, 37, kvm1 overdue",
    "SUCCEEDED, , 24, 37, ''",
    "SUCCEEDED, 24, , 100, ''",
    "RUNNING, 24, 0, 29, ''",
    "FAILED, 24, 0, 2, kvm1 failed",
    "FAILED, 168, 0, 100, kvm1 failed",
    "KILLED, 24, , 2, kvm1 failed",
    "STOPPED, 24, , 100, ''"
  })
  void aFailedOrLateJobRaisesAnAlertUnlessItsHostIsRetired(
      NightlyRun.State state,
      @Nullable Integer next,
      @Nullable Integer lastAttempt,
      int now,
      String cause) {
    NightlyRun run =
        new NightlyRun(
            "0a",
            "kvm1",
            "",
            START,
            at(1),
            state,
            next == null ? null : at(next),
            List.of(),
            List.of());
    List<BackupStatus> vms =
        lastAttempt == null
            ? List.of()
            : List.of(
                new BackupStatus(
                    "web",
                    "u",
                    "kvm1",
                    "web",
                    at(lastAttempt),
                    false,
                    null,
                    null,
                    List.of(),
                    null,
                    null,
                    List.of(),
                    null,
                    List.of(),
                    List.of()));
    List<Alert> alerts = NightlyAlerts.of(List.of(run), vms, at(now));
    assertThat(String.join(", ", alerts.stream().map(Alert::cause).toList())).isEqualTo(cause);
  }
}
