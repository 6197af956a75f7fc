package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.work.Budget;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.nightly.HostState;
import io.intarsia.nightly.NightlyJob.Result;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The job succeeds only if the VMs have recent, intact backups. */
@Tag("slow")
class NightlyOutcomeTest {
  private static final Vm DB = SimulatedHost.vm("db");
  private static final Vm WEB = SimulatedHost.vm("web");
  private static final Guest RUNNING = new Guest(new byte[4096], true);

  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);
  private final List<String> printed = new ArrayList<>();
  private Instant now = Instant.parse("2031-01-27T01:00:00Z");

  @BeforeEach
  void createStoreAndVm() throws IOException {
    create("store");
    host.guests.put(WEB, RUNNING);
  }

  private Path create(String store) throws IOException {
    Libraries.create(home.resolve(store), 1 << 16).close();
    return home.resolve(store);
  }

  private NightlySettings settings(String job, String toml) throws IOException {
    return new NightlySettings(
        Files.writeString(home.resolve(job), "verify = false\n" + toml),
        null,
        Map.of("INTARSIA_STORE", home.resolve("store").toString(), "HOME", home.toString()));
  }

  /** Runs a job one day after the previous one. */
  private Result runJob(SimulatedHost on, String job, String toml) throws IOException {
    now = now.plus(Duration.ofDays(1));
    stores.start(now, Long.MAX_VALUE);
    return on.job(settings(job, toml)).run();
  }

  private Result runJob(String toml) throws IOException {
    return runJob(host, "nightly.toml", toml);
  }

  private static List<String> failures(Result result) {
    return result.run().failures().stream().map(NightlyStep::name).toList();
  }

  private int run(String... words) {
    printed.clear();
    Map<String, String> environment =
        Map.of("INTARSIA_STORE", home.resolve("store").toString(), "HOME", home.toString());
    return host.run(List.of(words), environment, printed::add, printed::add);
  }

  private List<Integer> versions(String store) throws IOException {
    try (Library library = Libraries.open(home.resolve(store))) {
      return library.versions("web").stream().map(VersionSummary::version).toList();
    }
  }

  @Test
  void failsOnTheSecondNightWithoutAVmUntilItIsRetired() throws IOException {
    host.guests.put(DB, RUNNING);
    host.transients.add(DB.uuid());
    runJob("");
    host.guests.clear();
    host.transients.clear();

    assertThat(runJob("").status()).isZero();
    assertThat(host.log).anyMatch(line -> line.contains("web: libvirt no longer has this VM"));
    assertThat(failures(runJob(""))).containsExactly("check web");
    assertThat(runJob("[vm.web]\nmax-age = '8d'").status()).isZero();
    assertThat(run("backups", "--forget", "web")).isZero();
    assertThat(runJob("").status()).isZero();
  }

  @Test
  void aRemovalWhileTheClockIsBehindCanBeUndoneForAWeek() throws IOException {
    for (byte night = 1; night <= 3; night++) {
      host.guests.put(WEB, new Guest(new byte[] {night}, true));
      runJob("");
    }
    stores.start(now.minus(Duration.ofDays(30)), Long.MAX_VALUE);
    assertThat(run("remove", "web@1")).isZero();
    assertThat(run("remove", "web@2")).isZero();
    for (int night = 1; night <= 9; night++) {
      runJob("");
      assertThat(run("gc")).isZero();
      if (night == 7) {
        assertThat(run("undelete", "web@1")).as("%s", printed).isZero();
      }
    }
    assertThat(run("undelete", "web@2")).isOne();
    assertThat(printed).anyMatch(line -> line.contains("freed by gc"));
  }

  @Test
  void backupsReportsARunThatDidNotReachTheStore() throws IOException {
    now = Instant.now().minus(Duration.ofDays(2)); // the failed run is dated by the host's clock
    runJob("");
    Files.move(home.resolve("store"), home.resolve("away"));
    String id = runJob("").run().id();
    Files.move(home.resolve("away"), home.resolve("store"));

    assertThat(run("backups")).isOne();
    assertThat(printed).anyMatch(line -> line.contains("backups --run " + id));
    assertThat(run("backups", "--run", id)).isZero();
    runJob("");
    assertThat(run("backups")).isZero();
  }

  @Test
  void failsForASkippedVmOnceNoOtherHostBacksItUp() throws IOException {
    runJob("");
    SimulatedHost renamed = new SimulatedHost("kvm2", stores);
    renamed.guests.put(WEB, new Guest(new byte[4096], false));

    assertThat(runJob(renamed, "nightly.toml", "").status()).isZero();
    assertThat(failures(runJob(renamed, "nightly.toml", ""))).containsExactly("check web");
    renamed.guests.clear();
    assertThat(runJob(renamed, "nightly.toml", "").status()).as("another host's VM").isZero();
  }

  /** Only the packaged job records the time of its next run by itself. */
  private void runWithTimer(Instant next) throws IOException {
    NightlyRun run = runJob("").run();
    try (Library library = host.with(settings("nightly.toml", "")).openStore()) {
      LibraryServices.of(library)
          .backups()
          .recordRun(
              new NightlyRun(
                  run.id(),
                  run.host(),
                  "",
                  now,
                  now,
                  run.state(),
                  next,
                  run.settings(),
                  run.steps()));
    }
  }

  @Test
  void aPauseInTheScheduleMakesNoBackupOverdue() throws IOException {
    Instant friday = now.plus(Duration.ofDays(1));
    runWithTimer(friday.plus(Duration.ofDays(3)));
    stores.start(friday.plus(Duration.ofHours(71)), Long.MAX_VALUE);
    assertThat(run("backups")).isZero();
    assertThat(run("backups", "--max-age", "36h")).isOne();

    now = friday.plus(Duration.ofDays(2));
    Thread job = Thread.currentThread();
    host.interceptor =
        _ -> {
          job.interrupt();
          awaitInterrupt();
          throw new InterruptedIOException("interrupted");
        };
    runWithTimer(friday.plus(Duration.ofDays(4)));
    for (int hours : List.of(83, 85)) {
      stores.start(friday.plus(Duration.ofHours(hours)), Long.MAX_VALUE);
      run("backups");
      assertThat(printed)
          .anyMatch(line -> line.matches("web +kvm1 +" + (hours < 84 ? "good" : "old") + " .*"));
    }
  }

  @Test
  void theBackupListFollowsTheJobsMaximumAge() throws IOException {
    runJob("max-age = '2h'\n[vm.web]\nmax-age = '8d'");
    stores.start(now.plus(Duration.ofDays(7)), Long.MAX_VALUE);
    assertThat(run("backups")).isZero();
    stores.start(now.plus(Duration.ofDays(9)), Long.MAX_VALUE);
    assertThat(run("backups")).isOne();
  }

  @Test
  void askingForOneVmFailsUnlessItIsBackedUp() throws IOException {
    SimulatedHost other = new SimulatedHost("kvm2", stores);
    other.guests.put(WEB, RUNNING);
    runJob(other, "nightly.toml", "");
    host.guests.put(WEB, new Guest(new byte[4096], false));
    assertThat(run("backup", "--all")).isZero();
    assertThat(run("backup", "web")).isOne();
    assertThat(run("backups")).as("its state is unchanged").isZero();
  }

  @Test
  void refusesANewStoreUntilTheOldOneIsForgotten() throws IOException {
    runJob("");
    Path first = Files.move(home.resolve("store"), home.resolve("first"));
    create("store");
    for (int i = 0; i < 2; i++) {
      Result refused = runJob("");
      assertThat(failures(refused)).containsExactly("store");
      assertThat(refused.run().stepOf(WEB.uuid())).isNull();
    }

    new HostState(settings("nightly.toml", "")).forgetStore();
    assertThat(runJob("").status()).isZero();
    Files.move(home.resolve("store"), home.resolve("second"));
    Files.move(first, home.resolve("store"));
    assertThat(runJob("").status()).as("a disk that is rotated back in").isZero();
  }

  @Test
  void reportsDamageEvenIfALaterStepFails() throws IOException {
    runJob("");
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        Files.delete(pack);
      }
    }
    Path file = Files.writeString(home.resolve("n.toml"), "verify = '100%'\nafter-job = 'false'");
    Map<String, String> environment = settings("nightly.toml", "").environment();
    Result result = host.job(new NightlySettings(file, null, environment)).run();

    assertThat(failures(result)).startsWith("verify").endsWith("after-job");
    assertThat(result.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
  }

  @Test
  void honorsAnotherJobsRetentionUntilThatJobIsRetired() throws IOException {
    String push = "push = '%s'\n".formatted(create("far"));
    runJob(host, "yearly.toml", push + "keep-yearly = 2\npush-keep-yearly = 2");
    now = now.plus(Duration.ofDays(365));
    String toml = push + "keep-last = 1\npush-keep-last = 1";
    for (int i = 0; i < 3; i++) {
      now = now.plus(Duration.ofDays(40)); // retention distrusts the dates just after a long pause
      runJob(toml);
    }
    assertThat(versions("store")).containsExactly(1, 4);
    assertThat(versions("far")).containsExactly(1, 4);
    run("backups");
    assertThat(printed).anyMatch(line -> line.contains("1 last, 2 yearly"));

    assertThat(run("backups", "--forget", "kvm1:" + home.resolve("yearly.toml"))).isZero();
    runJob(toml);
    assertThat(versions("store")).containsExactly(5);
    assertThat(versions("far")).containsExactly(5);
  }

  @Test
  void removesNothingWhileAnotherJobKeepsAllBackupsOfTheVm() throws IOException {
    host.guests.put(DB, RUNNING);
    runJob(host, "web.toml", "skip = true\n[vm.web]\nskip = false");
    Result result = runJob("keep-hourly = 1");

    assertThat(versions("store")).containsExactly(1, 2);
    assertThat(result.run().steps())
        .filteredOn(step -> step.vm() != null)
        .map(NightlyStep::retention)
        .containsExactly("1 hourly", "all");
  }

  @Test
  void showsAJobsFailureUntilThatJobSucceeds() throws IOException {
    runJob(host, "weekly.toml", "pre-command = 'false'");
    runJob("");
    runJob("");
    assertThat(run("backups")).isOne();
    assertThat(printed).anyMatch(line -> line.matches(".*weekly.toml.* failed: backup web"));

    runJob(host, "weekly.toml", "");
    assertThat(run("backups")).isZero();
  }

  @Test
  void pushesFinishedBackupsWhileASlowOneIsStillRunning() throws IOException {
    assumeTrue(Budget.spareProcesses() > 1, "there is memory for only one backup at a time");
    Vm slow = SimulatedHost.vm("archive"); // it goes first
    host.guests.put(slow, RUNNING);
    Thread job = Thread.currentThread();
    host.interceptor =
        words -> {
          if (words.contains(slow.uuid())) {
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
              if (host.log.stream().anyMatch(line -> line.contains("pushed web@1"))) {
                job.interrupt(); // instead of waiting for the time limit
                awaitInterrupt();
              }
            }
            throw new InterruptedIOException("interrupted");
          }
        };
    Result result = runJob("timeout = '60s'\npush = '%s'".formatted(create("far")));

    assertThat(failures(result)).contains("backup archive", "push");
    assertThat(versions("far")).containsExactly(1);
  }

  private static void awaitInterrupt() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }

  @Test
  void findsDamageInAMirrorAndShowsIt() throws IOException {
    Path mirror = home.resolve("mirror");
    String toml = "mirror = '%s'\nmirror-verify = '100%%'".formatted(mirror);
    assertThat(runJob(toml).status()).as("%s", host.log).isZero();
    try (Stream<Path> files = Files.walk(mirror.resolve("packs"))) {
      Path pack = files.filter(Files::isRegularFile).findFirst().orElseThrow();
      Files.write(pack, new byte[(int) Files.size(pack)]);
    }

    assertThat(runJob(toml).status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    run("backups");
    assertThat(printed).anyMatch(line -> line.matches("mirror .* old; .*verification repaired.*"));
  }

  @Test
  void pushesToTheOtherDestinationsIfOneFails() throws IOException {
    Path gone = home.resolve("gone");
    Result result =
        runJob("push = ['%s', 'relative', '%s', '%s']".formatted(gone, create("a,b"), create("c")));

    assertThat(failures(result)).containsExactly("settings", "push " + gone);
    assertThat(versions("a,b")).containsExactly(1);
    assertThat(versions("c")).containsExactly(1);
  }
}
