package io.intarsia.server.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Alert.Kind;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.AlertingWarning;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.Forecast;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.job.Job;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckTest {
  private static final long GIB = 1L << 30;

  @TempDir Path home = Path.of("");
  private final Instant now = Instant.now();
  private LocalServices library;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    checkIn("base", null);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void checkIn(String name, @Nullable ImageReference base) throws IOException {
    byte[] bytes = new byte[1 << 20];
    new Random(1).nextBytes(bytes);
    Path disk = Files.write(home.resolve("disk"), bytes);
    library.checkIn(
        CheckInRequest.builder(name).file(disk).derivedFrom(base).build(), Progress.none());
  }

  /** Ignores disk alerts, since the test machine's disk may be full. */
  private static List<String> commands(LocalServices view, Instant time) throws IOException {
    return HealthCheck.of(view, null, time).alerts().stream()
        .filter(each -> each.kind() != Kind.DISK)
        .map(each -> each.subject() + ": " + each.command())
        .toList();
  }

  @Test
  void eachUserSeesTheAlertsForTheirImagesWithTheirCommands() throws IOException {
    checkIn("web", new ImageReference("base", 1));
    library
        .backups()
        .report(
            new BackupAttempt(
                "my vm", new UUID(0, 1) + "", "h", "web", 1, null, List.of(), null, 0, 0));
    assertThat(commands(library, now)).isEmpty();
    Path updated = Files.writeString(home.resolve("updated"), "new ".repeat(1024));
    library.checkIn(CheckInRequest.of(updated, "base"), Progress.none());
    library.reportScan(
        "", List.of(ScanOutcome.of(new ImageReference("web", 1), true, List.of("CVE-1 in bash"))));
    Instant later = now.plus(Duration.ofDays(2));
    assertThat(commands(library, later))
        .containsExactly(
            "my vm: intarsia backup 'my vm'",
            "web@1: intarsia scan web",
            "web: intarsia rebase web --onto base@2");
    try (LocalServices stranger = library.forUser(new Principal("anna.test", Set.of(), false))) {
      assertThat(HealthCheck.of(stranger, null, later))
          .matches(seen ->
              seen.alerts().isEmpty()
                  && seen.images() + seen.vms().size() == 0
                  && seen.use() == null);
    }
  }

  @Test
  void aLastingWarningOfAGoodBackupRaisesAnAlert() throws IOException {
    List<String> warnings = List.of("other", AlertingWarning.NOT_FROZEN.with("run reg add"));
    library
        .backups()
        .report(
            new BackupAttempt(
                "vm", new UUID(0, 1) + "", "h", "base", 1, null, warnings, null, 0, 0));
    assertThat(HealthCheck.of(library, null, now).alerts())
        .filteredOn(each -> each.kind() == Kind.BACKUP)
        .singleElement()
        .matches(alert -> alert.text().endsWith("run reg add"));
  }

  @Test
  void aFailedBootTestRaisesAnAlert() throws IOException {
    library
        .backups()
        .report(
            new BackupAttempt(
                "vm", new UUID(0, 1) + "", "h", "base", 1, null, List.of(), null, 0, 0));
    library
        .backups()
        .record(
            "base",
            new BackupCheck(
                BackupCheck.Kind.BOOTED,
                1,
                Instant.now(),
                BackupCheck.Outcome.FAILED,
                "panic",
                null));
    assertThat(commands(library, now)).containsExactly("vm: intarsia test-boot base");
  }

  @Test
  void reportsDamageFromVerifyUntilRepair() throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      Path pack = files.filter(file -> file.toFile().length() > 1 << 19).findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(pack);
      bytes[bytes.length / 2] ^= 1;
      Files.delete(pack);
      Files.write(pack, bytes);
    }
    library.verify(VerifyRequest.full(), Progress.none());
    assertThat(commands(library, now)).singleElement().asString().endsWith(": intarsia repair");
    library.repair(List.of(), KeySource.NONE, Progress.none());
    assertThat(commands(library, now)).isEmpty();
  }

  @Test
  void reportsUnreadableFindingsInsteadOfPassing() throws IOException {
    library.reportScan(
        "", List.of(ScanOutcome.of(new ImageReference("base", 1), true, List.of("a"))));
    Path file = home.resolve("store/service/findings/1.json");
    Files.delete(home.resolve("store/service/copies-findings/1.json"));
    Files.delete(file);
    Files.writeString(file, "damaged");
    HealthCheck health = HealthCheck.of(library, null, now);
    assertThat(health.alerts()).map(Alert::kind).contains(Kind.UNREADABLE);
    assertThat(health.checked()).contains(Kind.BACKUP).doesNotContain(Kind.SCAN);
  }

  @ParameterizedTest
  @CsvSource({"1000, 500, 1, ''", "1000, 500, 17, soon", "1000, 49, 0, low", "100000, 60, 0, ''"})
  void alertsIfTheDiskIsNearlyFullOrFillsWithinAMonth(
      long total, long free, long daily, String cause) {
    LocalDate full = new Forecast(LocalDate.EPOCH, 0, daily * GIB).full(free * GIB);
    assertThat(
            AlertRules.disk(new DiskSpace(free * GIB, total * GIB, full, daily * GIB)).stream()
                .map(Alert::cause)
                .collect(Collectors.joining()))
        .isEqualTo(cause);
  }

  @Test
  void alertsOnNodesThatAreNotActive() {
    List<StoreNode> nodes =
        Stream.of("active", "unreachable", "gone")
            .map(state ->
                new StoreNode(
                    state, "node", "host:1", state, 0, Duration.ZERO, null, null, null, null))
            .toList();
    assertThat(AlertRules.nodes(nodes)).map(Alert::cause).containsExactly("unreachable", "gone");
  }

  @Test
  void alertsOnACommitThatIsLateByMoreThanItsInterval() {
    List<StoreNode> nodes =
        Stream.of(0, 15, 16)
            .map(minutes ->
                new StoreNode(
                    "late " + minutes,
                    "node",
                    "host:1",
                    "active",
                    0,
                    Duration.ZERO,
                    null,
                    null,
                    null,
                    new StoreNode.Commits(Duration.ofMinutes(15), Duration.ofMinutes(minutes))))
            .toList();
    assertThat(AlertRules.commits(nodes)).map(Alert::cause).containsExactly("late 16");
  }

  private Job job(String kind, @Nullable String key, @Nullable String error) {
    Failure failure = error == null ? null : new Failure(Failure.Kind.REFUSED, error);
    return new Job(
        "1", kind, "", "root", key, Job.State.FINISHED, now, now, now, null, 0, 0, failure, null);
  }

  @Test
  void alertsOnAFailedScheduledJobUntilOneOfItsKindSucceeds() {
    List<Job> newestFirst =
        List.of(
            job("checkin", null, "no such file"),
            job("gc", null, null),
            job("verify", "schedule verify", "second"),
            job("gc", "schedule gc", "full"),
            job("verify", "schedule verify", "first"));
    assertThat(AlertRules.jobs(newestFirst))
        .singleElement()
        .matches(each -> each.text().endsWith(": second"));
  }
}
