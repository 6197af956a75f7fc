package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.file.LowSpace;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups on hosts whose clock the test sets. */
@Tag("slow")
class BackupSafetyTest {
  private static final Vm WEB = SimulatedHost.vm("web");

  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);
  private final Random random = new Random(1);

  @BeforeEach
  void createStore() {
    setClock(0);
    run(host, "init");
  }

  private void setClock(long hours) {
    stores.start(
        Instant.parse("2031-01-01T02:00:00Z").plus(Duration.ofHours(hours)), Long.MAX_VALUE);
  }

  /** Returns the output and the messages. */
  private String run(SimulatedHost on, String words) {
    List<String> lines = new ArrayList<>();
    Map<String, String> environment = Map.of("INTARSIA_STORE", home.resolve("store").toString());
    on.run(List.of(words.split(" ", -1)), environment, lines::add, lines::add);
    return String.join("\n", lines);
  }

  private String backUp(SimulatedHost on, Vm vm, boolean isRunning, String options) {
    byte[] disk = new byte[1 << 14];
    random.nextBytes(disk);
    on.guests.put(vm, new Guest(disk, isRunning));
    return run(on, ("backup " + vm.name() + " " + options).strip());
  }

  @ParameterizedTest
  @CsvSource({
    "47, 1, true",
    "49, 0, false",
    "87600, 1, true",
    "87600, 2, false",
    "-87600, 1, true",
    "-87600, 2, false"
  })
  void gcKeepsARemovedBackupForTwoDaysOrTwoBackups(long hoursLater, int backups, boolean isKept) {
    run(host, "config undelete.days 0");
    assumeFalse(LowSpace.isLow(home.toFile().getUsableSpace(), home.toFile().getTotalSpace()));
    backUp(host, WEB, true, "");
    assertThat(backUp(host, WEB, true, "--keep-last 1")).containsSubsequence("removed", "web@1");
    setClock(hoursLater);
    for (int i = 0; i < backups; i++) {
      backUp(host, WEB, true, "");
    }
    run(host, "gc");
    assertThat(run(host, "undelete web@1")).contains(isKept ? "undeleted web@1" : "freed by gc");
  }

  @Test
  void aPurgeEndsTheGracePeriod() {
    backUp(host, WEB, true, "");
    backUp(host, WEB, true, "--keep-last 1");
    run(host, "remove web@1 --purge");
    run(host, "gc");
    assertThat(run(host, "undelete web@1")).contains("freed by gc");
  }

  @Test
  void pushesEveryBackupDespiteClockJumps() {
    Path offsite = home.resolve("far");
    run(host, "--store " + offsite + " init");
    int number = 0;
    for (long hours : List.of(0, 87_600, 48, -87_600, -87_600)) {
      setClock(hours);
      backUp(host, WEB, true, "");
      backUp(host, WEB, true, "");
      assertThat(run(host, "push --backups " + offsite))
          .contains("pushed web@" + (number + 1), "pushed web@" + (number + 2));
      number += 2;
    }
  }

  @Test
  void skipsAStoppedVmOfAnotherHostUntilItIsAdopted() {
    backUp(host, WEB, false, "");
    assertThat(backUp(new SimulatedHost("KVM1.example.org", stores), WEB, false, ""))
        .contains("web@2");

    SimulatedHost other = new SimulatedHost("kvm2", stores);
    assertThat(backUp(other, WEB, false, "")).contains("skipped", "--adopt");
    assertThat(backUp(other, WEB, false, "--adopt")).contains("web@3");
    assertThat(backUp(other, WEB, false, "")).contains("web@4");
    assertThat(backUp(host, WEB, false, "")).contains("came from host kvm2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVmKeepsItsImageAndHostWhenNoneOfItsBackupsIsReadable(boolean isVerified)
      throws IOException {
    backUp(host, WEB, true, "");
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        Files.delete(pack);
      }
    }
    if (isVerified) {
      assertThat(run(host, "verify")).contains("affects web@1");
    }
    Vm namesake = new Vm("0badcafe" + WEB.uuid().substring(8), "web");
    assertThat(backUp(new SimulatedHost("kvm2", stores), namesake, true, ""))
        .contains("web-0badcafe@1");
    assertThat(backUp(new SimulatedHost("kvm2", stores), WEB, false, ""))
        .contains("came from host kvm1");
    assertThat(backUp(host, WEB, true, "")).contains("web@2");
  }

  @Test
  void recognizesAVmRenamedOnItsNewHost() {
    backUp(host, WEB, true, "");
    backUp(new SimulatedHost("kvm2", stores), new Vm(WEB.uuid(), "www"), true, "");
    assertThat(backUp(host, WEB, false, "")).contains("came from host kvm2");
  }

  @Test
  void refusesTheImageOfAnotherVm() {
    backUp(host, SimulatedHost.vm("db"), true, "data");
    assertThat(backUp(host, WEB, true, "db --keep-last 1")).contains("'db' is another VM", "--all");
    assertThat(backUp(host, WEB, true, "data")).contains("holds backups of another VM (db, ");
    assertThat(run(host, "backups")).doesNotContain("web");
    assertThat(run(host, "backup db data")).contains("data@2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup db", "remove db", "remove db --by-arrival", "expire"})
  void retentionKeepsEachVmOfAMixedImage(String command) {
    Path other = home.resolve("other");
    run(host, "init --store " + other);
    backUp(host, SimulatedHost.vm("db"), true, "");
    setClock(1);
    backUp(host, WEB, true, "--store " + other);
    run(host, "pull web " + other + " --as db");
    setClock(2);
    assertThat(run(host, "backup db")).contains("db@3");
    assertThat(run(host, command + " --keep-daily 7")).contains("db@1").doesNotContain("db@2");
  }

  @ParameterizedTest
  @CsvSource({"24, web@2, web@3", "60, web@3, web@2"})
  void allCommandsAgreeOnTheNewestBackupAfterAMerge(int hour, String newest, String older) {
    Path other = home.resolve("other");
    run(host, "init --store " + other);
    backUp(host, WEB, true, "");
    run(host, "push --all " + other);
    setClock(hour);
    backUp(host, WEB, true, "--store " + other);
    setClock(48);
    backUp(host, WEB, true, "");
    setClock(61);
    assertThat(run(host, "pull --all " + other).contains("web@3 is older than web@2"))
        .isEqualTo(hour < 48);
    assertThat(run(host, "show web")).contains(newest);
    assertThat(run(host, "backups")).contains(newest);
    assertThat(run(host, "remove web --keep-last 1 --dry-run"))
        .contains(older)
        .doesNotContain(newest);
    backUp(host, WEB, true, "");
    assertThat(run(host, "show web")).contains("web@4", newest);
  }

  @Test
  void warnsIfAWrongClockDecidesAMerge() {
    Path other = home.resolve("other");
    run(host, "init --store " + other);
    setClock(-87_600);
    backUp(host, WEB, true, "");
    run(host, "push --all " + other);
    backUp(host, WEB, true, "--store " + other);
    setClock(-200_000);
    backUp(host, WEB, true, "");
    assertThat(run(host, "pull --all " + other))
        .containsSubsequence("web@3", "taken to be newer than web@2");
  }
}
