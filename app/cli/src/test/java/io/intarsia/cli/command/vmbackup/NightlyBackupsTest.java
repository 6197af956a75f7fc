package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.nightly.NightlyJob.Result;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the outcomes of the VMs' backups decide the result of the nightly job. */
class NightlyBackupsTest {
  private static final Vm DB = SimulatedHost.vm("db");
  private static final Vm WEB = SimulatedHost.vm("web");

  @TempDir Path home;
  private final SimulatedHost host = new SimulatedHost("kvm1", StoreBackend::of);
  private final Random random = new Random(1);

  @BeforeEach
  void createStoreAndVm() {
    run("init");
    change(WEB);
  }

  private Map<String, String> environment() {
    return Map.of("INTARSIA_STORE", home.resolve("store").toString(), "HOME", home.toString());
  }

  private String run(String... words) {
    List<String> lines = new ArrayList<>();
    host.run(List.of(words), environment(), lines::add, lines::add);
    return String.join("\n", lines);
  }

  private void change(Vm vm) {
    byte[] disk = new byte[1 << 18];
    random.nextBytes(disk);
    host.guests.put(vm, new Guest(disk, true));
  }

  private Result runJob(String toml) throws IOException {
    return runJob(host, toml);
  }

  private Result runJob(SimulatedHost on, String toml) throws IOException {
    Path file = Files.writeString(home.resolve("nightly.toml"), "verify = false\n" + toml);
    return on.job(new NightlySettings(file, null, environment())).run();
  }

  private static Outcome outcome(Result result, Vm vm) {
    return result.run().steps().stream()
        .filter(step -> vm.uuid().equals(step.vm()))
        .findFirst()
        .orElseThrow()
        .outcome();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void damageFoundDuringABackupFailsTheJobButNotTheVm(boolean repairsIt) throws IOException {
    runJob("");
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      Files.delete(
          files
              .filter(Files::isRegularFile)
              .max(Comparator.comparing(pack -> pack.toFile().length()))
              .orElseThrow());
    }
    if (!repairsIt) {
      change(WEB);
    }
    Result result = runJob("post-command = 'echo post $INTARSIA_RESULT'");

    assertThat(result.status()).as("%s", host.log).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(result.run().failures()).map(NightlyStep::name).containsExactly("damage");
    assertThat(outcome(result, WEB)).isEqualTo(Outcome.OK);
    assertThat(host.log).contains("post ok");
    assertThat(runJob("").status())
        .isEqualTo(repairsIt ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[vm.web]\npre-command = 'false'"})
  void skipsAVmThatDisappearsBeforeItsBackup(String toml) throws IOException {
    change(DB);
    host.interceptor = _ -> host.guests.remove(WEB);
    Result result = runJob(toml);

    assertThat(result.status()).as("%s", host.log).isZero();
    assertThat(outcome(result, WEB)).isEqualTo(Outcome.SKIPPED);
    assertThat(host.log).contains("web: skipped: the VM no longer exists");
    assertThat(run("backups")).contains("db@1").doesNotContain("web");
  }

  @Test
  void skipsAStaleCopyIfItsBackupsAreUnreadableAndTheOtherHostHasFailed() throws IOException {
    SimulatedHost other = new SimulatedHost("kvm2", StoreBackend::of);
    other.guests.putAll(host.guests);
    host.guests.put(WEB, new Guest(new byte[1 << 18], false));
    assertThat(runJob(other, "").status()).isZero();
    assertThat(outcome(runJob(other, "pre-command = 'false'"), WEB)).isEqualTo(Outcome.FAILED);
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        Files.delete(pack);
      }
    }

    assertThat(outcome(runJob(""), WEB)).as("%s", host.log).isEqualTo(Outcome.SKIPPED);
    assertThat(String.join("\n", host.log)).contains("came from host kvm2");
  }

  @Test
  void aFailedPostCommandIsRecordedWithTheStoredBackup() throws IOException {
    assertThat(runJob("post-command = 'exit 7'").status()).isEqualTo(ExitStatus.FAILED);
    assertThat(run("backups")).containsSubsequence("failed", "web@1", "exited with status 7");
  }
}
