package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.live.MirrorDirectories;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host runs a VM from a mirror, and backs up to the store that it has downloaded from there. */
@Tag("slow")
class MirrorBasesTest {
  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);
  private final Map<String, String> environment = new HashMap<>();
  private final Random random = new Random(1);
  private byte[] base = new byte[0];

  @BeforeEach
  void recover() throws IOException {
    environment.put("HOME", home.toString());
    environment.put("INTARSIA_STORE", home + "/store");
    base = beginNight(0);
    run(0, "--store ~/lost init");
    run(0, "--store ~/lost backup web");
    run(0, "--store ~/lost mirror ~/mirror");
    run(0, "--store ~/mirror clone web web-vda");
    run(0, "mirror --restore ~/mirror");
    beginNight(1);
  }

  /** Returns the VM's new disk. */
  private byte[] beginNight(int night) {
    stores.start(
        Instant.parse("2031-01-01T02:00:00Z").plus(Duration.ofDays(night)), Long.MAX_VALUE);
    byte[] disk = new byte[1 << 14];
    random.nextBytes(disk);
    host.guests.put(SimulatedHost.vm("web"), new Guest(disk, true));
    return disk;
  }

  /** Returns the output and the messages. */
  private String run(int status, String line, String... more) {
    List<String> words =
        new ArrayList<>(List.of(line.replace("~", home.toString()).split(" ", -1)));
    words.addAll(List.of(more));
    List<String> lines = new ArrayList<>();
    int actual = host.run(words, environment, lines::add, lines::add);
    assertThat(actual).as("%s: %s", line, lines).isEqualTo(status);
    return String.join("\n", lines);
  }

  /** Runs a command that cannot see the live image. */
  private void runAsAnotherUser(String line) {
    environment.put("HOME", home + "/other");
    run(0, line);
    environment.put("HOME", home.toString());
  }

  private Path state() throws IOException {
    try (Stream<Path> all = Files.list(MirrorDirectories.root(environment))) {
      return all.findFirst().orElseThrow();
    }
  }

  private void serve(String command) {
    run(0, "--store ~/mirror nbd live/web-vda --run", command);
  }

  @Test
  void theDiskOutlastsTwoWeeksOfNightlyJobs() throws IOException {
    run(0, "config undelete.days 0");
    serve("qemu-io -f raw -c 'write -q -P 7 0 4k' \"$uri\"");
    Arrays.fill(base, 0, 4096, (byte) 7);
    Path config = Files.writeString(home.resolve("nightly.toml"), "keep-daily = 7\ngc = true\n");
    for (int night = 1; night <= 14; night++) {
      beginNight(night);
      int status = host.job(new NightlySettings(config, null, environment)).run().status();
      assertThat(status).as("%s", host.log).isZero();
    }
    run(0, "mirror ~/mirror");

    assertThat(run(1, "undelete web@2")).contains("freed by gc");
    assertThat(run(0, "backups") + run(0, "live")).doesNotContain("its base");
    FileTrees.delete(state().resolve("cache"));
    serve("qemu-img compare -q -f raw -F raw \"$uri\" " + Files.write(home.resolve("disk"), base));
    assertThat(run(0, "--store ~/mirror discard web-vda")).contains("intarsia unprotect web@1");
    run(0, "unprotect web@1");
    assertThat(run(0, "backup web --keep-daily 7")).containsSubsequence("removed", "web@1");
  }

  @Test
  void evenAnotherVmsFailedBackupProtectsARenamedBase() {
    run(0, "rename web old");
    assertThat(run(0, "live")).contains("intarsia protect old@1");
    host.guests.put(SimulatedHost.vm("db"), new Guest(base, true));
    assertThat(run(1, "backup db --pre-command false")).contains("protected old@1");
    assertThat(run(1, "remove old@1")).contains("is protected");
  }

  @Test
  void theBaseCannotBeRemovedUntilTheLiveImageIsDiscarded() {
    run(0, "backup web");
    for (String command : List.of("remove web@1", "remove web@1 --purge", "remove web --all")) {
      run(0, "unprotect web@1");
      assertThat(run(1, command)).contains("web-vda", "protected");
      run(0, "show web@1");
    }
    run(0, "--store ~/mirror discard web-vda");
    run(0, "unprotect web@1");
    run(0, "remove web@1");
  }

  @Test
  void aRemovedBaseIsReportedAndUndeletedUntilItIsFreed() {
    run(0, "backup web");
    run(0, "unprotect web@1");
    run(0, "config undelete.days 0");
    runAsAnotherUser("remove web@1");
    run(0, "mirror ~/mirror");
    for (String command : List.of("live", "backups", "--store ~/mirror live")) {
      assertThat(run(0, command)).contains("web-vda", "intarsia undelete web@1");
    }
    assertThat(run(0, "backup web")).contains("undeleted and protected web@1");

    for (String command : List.of("gc", "optimize")) {
      run(0, "unprotect web@1");
      runAsAnotherUser("remove web@1 --purge");
      assertThat(run(0, command)).contains("undeleted and protected web@1");
    }

    run(0, "unprotect web@1");
    runAsAnotherUser("remove web@1 --purge");
    runAsAnotherUser("gc");
    assertThat(run(0, "gc")).contains("web-vda", "move the disk");
    assertThat(run(0, "backup web")).contains("web-vda", "no longer has", "move the disk");
  }

  @Test
  void retentionWithoutABackupProtectsTheBaseToo() {
    run(0, "backup web");
    for (String command : List.of("expire --keep-last 1", "remove web --keep-last 1")) {
      run(0, "unprotect web@1");
      assertThat(run(0, command + " --dry-run")).contains("web@1, which is not protected");
      assertThat(run(0, command)).contains("protected web@1");
      run(0, "show web@1");
    }
  }

  @Test
  void anotherVersionWithTheSameNumberIsNotTakenForTheBase() throws IOException {
    run(0, "--store ~/lost backup web");
    run(0, "--store ~/lost mirror ~/mirror");
    run(0, "--store ~/mirror clone web@2 late");
    beginNight(2);
    assertThat(run(0, "backup web")).contains("web@2");
    FileTrees.delete(home.resolve("mirror"));
    run(0, "mirror --new ~/mirror");

    assertThat(run(0, "--store ~/mirror live")).contains("web@2, which this store no longer has");
    run(1, "--store ~/mirror nbd live/late --run true");
  }

  @Test
  void anUnreadableListStopsTheRetentionButNotTheBackup() throws IOException {
    for (String file : List.of("live/images", "live/images.copy")) {
      Files.writeString(state().resolve(file), "damaged");
    }
    assertThat(run(1, "backup web --keep-last 1")).contains("not removed", state().toString());
    run(0, "show web@1");
    run(0, "show web@2");
  }
}
