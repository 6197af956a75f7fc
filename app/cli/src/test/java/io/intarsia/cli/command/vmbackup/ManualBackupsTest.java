package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.nightly.DryRun;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What the nightly job's retention does with backups that were made by hand. */
@Tag("slow")
class ManualBackupsTest {
  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);
  private final Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);
  private String toml = "keep-daily = 2\n";
  private String file = "nightly.toml";

  @BeforeEach
  void createStoreAndVm() throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    host.guests.put(SimulatedHost.vm("web"), new Guest(new byte[4096], true));
  }

  private NightlySettings at(int day, int hour) throws IOException {
    stores.start(today.plus(Duration.ofDays(day).plusHours(hour)), Long.MAX_VALUE);
    return new NightlySettings(
        Files.writeString(home.resolve(file), "verify = false\n" + toml),
        null,
        Map.of("INTARSIA_STORE", home.resolve("store").toString(), "HOME", home.toString()));
  }

  private void job(int day, int hour) throws IOException {
    assertThat(host.job(at(day, hour)).run().status()).as("%s", host.log).isZero();
  }

  private void run(int day, int hour, String... words) throws IOException {
    int status = host.run(List.of(words), at(day, hour).environment(), _ -> {}, host.log::add);
    assertThat(status).as("%s", host.log).isZero();
  }

  private List<Integer> versions(String store) throws IOException {
    try (Library library = Libraries.open(home.resolve(store))) {
      return library.versions("web").stream().map(VersionSummary::version).toList();
    }
  }

  @Test
  void theyStayForTwoWeeksAndDisplaceNothingHereOrOffSite() throws IOException {
    Libraries.create(home.resolve("far"), 1 << 16).close();
    toml += "push = '%s'\npush-keep-daily = 2\npush-verify = false".formatted(home.resolve("far"));
    job(0, 4);
    run(0, 10, "backup", "web", "--message=before: the upgrade");
    NightlySettings settings = at(0, 11);
    JobOutput output = new JobOutput(_ -> {}, _ -> {}, (_, _) -> {});
    new NightlyJob(settings, host.with(settings), output, List.of("web")).run();
    job(1, 4);
    assertThat(versions("store")).containsExactly(1, 2, 3, 4).isEqualTo(versions("far"));
    for (int day = 2; day <= 14; day++) {
      job(day, 4);
    }
    assertThat(versions("store")).containsExactly(2, 3, 16, 17).isEqualTo(versions("far"));
    job(15, 4);
    assertThat(versions("store")).containsExactly(17, 18).isEqualTo(versions("far"));
    run(15, 5, "undelete", "web@2");
  }

  @Test
  void runNowDisplacesNothingOnTheNextDayEither() throws IOException {
    job(0, 4);
    host.isStartedByHand = true;
    job(0, 10);
    host.isStartedByHand = false;
    job(1, 4);
    assertThat(versions("store")).containsExactly(1, 2, 3);
  }

  @Test
  void aSecondRunLeavesTheSameDayAlone() throws IOException {
    job(0, 4);
    job(0, 10);
    assertThat(versions("store")).containsExactly(1, 2);
    job(1, 4);
    assertThat(versions("store")).containsExactly(2, 3);
  }

  @Test
  void aJumpOfTheClockDoesNotAgeThem() throws IOException {
    toml = "keep-last = 1";
    job(0, 4);
    run(0, 10, "backup", "web");
    job(1, 4);
    job(900, 4);
    job(901, 4);
    assertThat(versions("store")).containsExactly(2, 5);
  }

  @Test
  void theLongestTimeOfAllJobsAppliesButNotToExpire() throws IOException {
    toml = "keep-last = 1\n";
    run(0, 1, "backup", "web");
    job(0, 4);
    file = "other.toml";
    toml += "manual-days = 0";
    job(1, 4);
    assertThat(versions("store")).containsExactly(1, 3);
    run(1, 5, "expire", "--keep-last=1");
    assertThat(versions("store")).containsExactly(3);
  }

  @Test
  void aDryRunPredictsIt() throws IOException {
    toml = "keep-last = 1\n[vm.web]\nmanual-days = 3";
    run(-4, 1, "backup", "web");
    job(-2, 4);
    run(-1, 1, "backup", "web");
    NightlySettings settings = at(0, 4);
    String plan = JsonOutput.line(new DryRun(settings, host.with(settings)).json());
    assertThat(JsonMapper.shared().readTree(plan).at("/vms/0/removed"))
        .hasToString("[\"web@1\",\"web@2\"]");
    job(0, 4);
    assertThat(versions("store")).containsExactly(3, 4);
  }
}
