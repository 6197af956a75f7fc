package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The images 'web' and 'twin' share their data; 'other' has its own. */
class VerifyVersionTest {
  @TempDir private Path home;
  private Path pack;

  @BeforeEach
  void checkIn() throws IOException {
    Run.good(home, "init");
    checkIn("web", 1);
    try (Stream<Path> files = Files.walk(home)) {
      pack =
          files
              .filter(file -> file.toString().endsWith(".pack"))
              .max(Comparator.comparingLong(file -> file.toFile().length()))
              .orElseThrow();
    }
    checkIn("twin", 1);
    checkIn("other", 2);
  }

  private void checkIn(String name, int seed) throws IOException {
    byte[] disk = new byte[1 << 20];
    new Random(seed).nextBytes(disk);
    Run.good(home, "checkin", Files.write(home.resolve("disk.raw"), disk).toString(), name);
  }

  private void overwrite(int from, int to) throws IOException {
    byte[] bytes = Files.readAllBytes(pack);
    Arrays.fill(bytes, from, to, (byte) 0);
    Files.write(pack, bytes);
  }

  @Test
  void flagsADamagedNewestBackupFoundThroughAnotherImage() throws IOException {
    checkIn("web", 2);
    checkIn("web", 1);
    Run.good(home, "access", "web", "--grant", "anna:read");
    try (LocalServices library = LocalServices.of(Libraries.open(home.resolve(".intarsia")));
        LocalServices anna = library.forUser(new Principal("anna", Set.of(), false))) {
      String uuid = new UUID(0, 1).toString();
      library
          .backups()
          .report(new BackupAttempt("web", uuid, "kvm1", "web", 2, null, List.of(), null, 0, 0));
      library
          .backups()
          .report(new BackupAttempt("web", uuid, "kvm1", "web", 3, null, List.of(), null, 0, 0));
      anna.recovery().verify(new ImageReference("web", 3), Progress.none());
      assertThat(Run.good(home, "backups").text()).contains("web@3", "passed");

      byte[] intact = Files.readAllBytes(pack);
      overwrite(100_000, 900_000);
      assertThat(Run.at(home, "verify", "twin").status()).isEqualTo(3);
      Run damaged = Run.at(home, "backups");
      assertThat(damaged.status()).isOne();
      assertThat(damaged.text()).containsSubsequence("damaged", "web@2", "failed");

      Files.write(pack, intact);
      Run.good(home, "verify");
      assertThat(Run.good(home, "backups").text()).containsSubsequence("good", "web@3", "passed");
    }
  }

  private long lost(String name) {
    return Run.json(home, "versions", name).findValue("lost").asLong();
  }

  @Test
  void readsOnlyTheGivenVersionButMarksAllAffectedOnes() throws IOException {
    byte[] intact = Files.readAllBytes(pack);
    overwrite(100_000, 900_000);
    assertThat(Run.json(home, "verify", "other").get("readBytes").asLong())
        .isBetween(1L << 20, 1_100_000L);
    assertThat(lost("web")).isZero();

    Run run = Run.at(home, "verify", "web@1");
    assertThat(run.status()).isEqualTo(3);
    assertThat(run.text()).contains("web@1", "--from").doesNotContain("twin");
    assertThat(lost("web")).isPositive().isEqualTo(lost("twin"));
    Run.good(home, "verify", "other");

    Files.write(pack, intact);
    Run.good(home, "verify", "web");
    assertThat(lost("web")).isZero();
  }

  @Test
  void reportsDamageEvenIfParityCanRepairIt() throws IOException {
    overwrite(100_000, 100_016);
    Run run = Run.at(home, "verify", "web");
    assertThat(run.status()).isEqualTo(3);
    assertThat(run.text()).contains("can be repaired from parity");
  }

  @Test
  void reportsAMissingPack() throws IOException {
    Files.delete(pack);
    assertThat(Run.at(home, "verify", "web").status()).isEqualTo(3);
    assertThat(lost("web")).isPositive();
  }
}
