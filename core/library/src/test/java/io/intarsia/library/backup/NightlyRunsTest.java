package io.intarsia.library.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NightlyRunsTest {
  private static final String WEB = new UUID(0, 1).toString();
  private static final Instant NEXT = Instant.parse("2040-01-01T01:00:00Z");

  @TempDir Path directory = Path.of("");

  private LibraryServices create() throws IOException {
    return LibraryServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
  }

  private static NightlyRun run(String id, String process, State state, String log) {
    Outcome outcome = state == State.RUNNING ? Outcome.RUNNING : Outcome.OK;
    return new NightlyRun(
        id,
        "kvm1",
        process,
        Instant.EPOCH,
        Instant.EPOCH,
        state,
        NEXT,
        List.of(new Setting("store", "https://anna:sesame@vault.test", "default")),
        List.of(new NightlyStep("backup web", WEB, "7 daily", outcome, 5, "", log)));
  }

  @Test
  void keepsTheLast35RunsTruncatesLogsAndRedactsPasswords() throws IOException {
    try (LibraryServices library = create()) {
      for (int night = 1; night <= 37; night++) {
        String log = "first\u001b\n" + "line\n".repeat(night == 37 ? 10_000 : 1) + "last";
        library.backups().recordRun(run("" + night, "", State.RUNNING, ""));
        library.backups().recordRun(run("" + night, "", State.SUCCEEDED, log));
      }

      List<NightlyRun> runs = library.backups().runsOn("kvm1");
      assertThat(runs).map(NightlyRun::id).hasSize(35).startsWith("37", "36").endsWith("3");
      assertThat(runs).allMatch(run -> run.state() == State.SUCCEEDED && NEXT.equals(run.next()));
      assertThat(runs.getFirst().steps().getFirst().log())
          .hasSize(NightlyStep.MAX_LOG_LENGTH)
          .startsWith("first \n")
          .endsWith("last");
      assertThat(runs.toString()).contains("vault.test").doesNotContain("sesame");
    }
  }

  @Test
  void usersSeeOnlyTheirOwnRuns() throws IOException {
    try (LibraryServices library = create();
        LibraryServices anna =
            LibraryServices.of(
                Libraries.forUser(library, new Principal("anna.test", Set.of(), false)));
        LibraryServices bert =
            LibraryServices.of(
                Libraries.forUser(library, new Principal("bert.test", Set.of(), false)))) {
      anna.backups().recordRun(run("a", "", State.SUCCEEDED, ""));
      assertThat(bert.backups().latestRuns()).isEmpty();
      assertThat(bert.backups().runsOn("kvm1")).isEmpty();

      bert.backups().recordRun(run("b", "", State.FAILED, ""));
      assertThat(anna.backups().runsOn("kvm1")).map(NightlyRun::id).containsExactly("a");
      assertThat(library.backups().latestRuns()).hasSize(2);
    }
  }

  @Test
  void killedRunMarksItsRemainingVmsAsFailed() throws IOException {
    try (LibraryServices library = create()) {
      BackupRecords backups = library.backups();
      backups.report(
          new BackupAttempt(
              "web", WEB, "kvm1.example.org", "web", null, null, List.of("skipped"), null, 0, 0));
      backups.recordRun(run("1", JobProcess.current(), State.RUNNING, ""));
      assertThat(backups.latestRuns().getFirst().state()).isEqualTo(State.RUNNING);
      assertThat(backups.list().getFirst().failed()).isFalse();

      String earlierProcess = JobProcess.current().replaceFirst("\\d+$", "0");
      backups.recordRun(run("2", earlierProcess, State.RUNNING, ""));
      assertThat(backups.runsOn("kvm1")).hasSize(2).allMatch(run -> run.state() == State.KILLED);
      assertThat(backups.list().getFirst().failed()).isTrue();
      assertThat(NightlyRun.retention(backups.latestRuns(), backups.list().getFirst()))
          .isEqualTo("7 daily");
    }
  }

  @Test
  void runFromBeforeThisHostBootedCountsAsKilledAtOnce() throws IOException {
    String here = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    String process = "another-boot pid:[1] 1 1";

    assertThat(checked(here, process, Instant.EPOCH)).isEqualTo(State.KILLED);
    assertThat(checked("not-" + here, process, Instant.EPOCH)).isEqualTo(State.RUNNING);
    assertThat(checked(here, process, Instant.now())).as("a namesake").isEqualTo(State.RUNNING);
    assertThat(checked(here, JobProcess.current(), Instant.EPOCH))
        .as("the clock was set")
        .isEqualTo(State.RUNNING);
  }

  private static State checked(String host, String process, Instant time) {
    return new NightlyRun("1", host, process, time, time, State.RUNNING, NEXT, List.of(), List.of())
        .checkedOnThisHost()
        .state();
  }

  @Test
  void runOnAnotherHostCountsAsKilledAfterTenSilentMinutes() {
    NightlyRun run = run("1", "another-boot pid:[1] 1 1", State.RUNNING, "");

    assertThat(run.checkedAt(Instant.EPOCH.plusSeconds(600)).state()).isEqualTo(State.RUNNING);
    assertThat(run.checkedAt(Instant.EPOCH.plusSeconds(601)).state()).isEqualTo(State.KILLED);
  }
}
