package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
  @TempDir Path home;

  private void report(@Nullable Integer version, @Nullable String error) throws IOException {
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      String uuid = new UUID(0, 1).toString();
      library
          .backups()
          .report(
              new BackupAttempt(
                  "my vm", uuid, "kvm1", "web", version, error, List.of("no TPM"), "frozen", 0, 0));
    }
  }

  private void backUp(int version) throws IOException {
    byte[] bytes = new byte[4096];
    bytes[0] = (byte) version;
    Run.good(home, "checkin", Files.write(home.resolve("disk"), bytes).toString(), "web");
    report(version, null);
  }

  private void recordBootTest(String image, int version, Outcome outcome) throws IOException {
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      library
          .backups()
          .record(
              image,
              new BackupCheck(
                  BackupCheck.Kind.BOOTED, version, Instant.now(), outcome, "why", null));
    }
  }

  @Test
  void reportsAFailedBootUntilTheSameOrANewerBackupPasses() throws IOException {
    backUp(1);
    backUp(2);
    recordBootTest("web", 2, Outcome.FAILED);
    backUp(3);
    recordBootTest("web", 1, Outcome.PASSED);
    recordBootTest("web", 3, Outcome.UNKNOWN);
    Run failed = Run.at(home, "backups");
    assertThat(failed.status()).isOne();
    assertThat(failed.text()).contains("unbootable", "failed 0h ago");

    recordBootTest("web", 3, Outcome.PASSED);
    assertThat(Run.good(home, "backups").text()).contains("passed 0h ago");
  }

  @Test
  void showsNoAgeForACheckThatIsDatedInTheFuture() throws IOException {
    backUp(1);
    Instant future = Instant.now().plus(Duration.ofDays(400));
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      library
          .backups()
          .record(
              "web",
              new BackupCheck(BackupCheck.Kind.OFFSITE, 1, future, Outcome.PASSED, "", null));
    }
    assertThat(Run.good(home, "backups").text()).contains("(dated in the future)");
  }

  @Test
  void rotatesBootTestsAmongVms() throws IOException {
    backUp(1);
    Run.good(home, "checkin", home.resolve("disk").toString(), "db");
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      library
          .backups()
          .report(
              new BackupAttempt(
                  "db", new UUID(0, 2).toString(), "kvm1", "db", 1, null, List.of(), null, 0, 0));
    }
    assertThat(Run.good(home, "backups", "--next-to-boot", "1%").text()).isEqualTo("db@1\n");
    recordBootTest("db", 1, Outcome.UNKNOWN);
    assertThat(Run.good(home, "backups", "--next-to-boot", "1%").text()).isEqualTo("web@1\n");
    recordBootTest("db", 1, Outcome.FAILED);
    assertThat(Run.good(home, "backups", "--next-to-boot", "1%").text()).isEqualTo("web@1\ndb@1\n");
  }

  @Test
  void aSampleDoesNotCountAsAVerification() throws IOException {
    backUp(1);
    Run.good(home, "verify", "--sample", "50%");
    assertThat(Run.good(home, "--json", "backups").text()).contains("\"checks\":[]");
    Run.good(home, "verify");
    assertThat(Run.good(home, "--json", "backups").text())
        .contains("\"verified\",\"version\":1", "\"result\":\"passed\"");
    backUp(2);
    Run.good(home, "verify", "web");
    assertThat(Run.good(home, "--json", "backups").text()).contains("\"verified\",\"version\":2");
  }

  @Test
  void appliesSeparateRetentionOffsite() throws IOException {
    String offsite = home.resolve("far").toString();
    Run.good(home, "--store", offsite, "init");
    backUp(1);
    backUp(2);
    assertThat(Run.good(home, "push", "--backups", offsite, "--keep-last", "1").text())
        .contains("pushed web@1", "pushed web@2");
    assertThat(Run.good(home, "push", "--backups", offsite).text())
        .isEqualTo("web@2 is already present\n");

    // The stores have no version in common any more.
    backUp(3);
    Run.good(home, "remove", "web@2");
    assertThat(Run.good(home, "push", "--backups", offsite).text())
        .contains("pushed web@3")
        .doesNotContain("web@1");

    backUp(4);
    Run.good(home, "--store", offsite, "lock", "web");
    assertThat(Run.at(home, "push", "--backups", offsite).status()).isOne();
    assertThat(Run.good(home, "--json", "backups").text()).contains("\"offsite\",\"version\":3");
  }

  @Test
  void exitsWithZeroOnlyIfEveryVmHasAGoodBackup() throws IOException {
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "web");
    report(null, "nbd://anna:sesame@host/disk \u001b[2Jis gone");
    Run failed = Run.at(home, "backups");
    assertThat(failed.status()).isOne();
    assertThat(failed.text())
        .containsSubsequence("my vm", "kvm1", "failed", "is gone")
        .doesNotContain("\u001b", "sesame");

    report(1, null);
    assertThat(Run.good(home, "backups", "--max-age", "1h").text())
        .containsSubsequence(
            "my vm", "good", "web@1", "frozen", "is gone", "warning: my vm: no TPM");

    Run.good(home, "remove", "web@1");
    Run missing = Run.at(home, "--json", "backups");
    assertThat(missing.status()).isOne();
    assertThat(missing.text()).contains("\"state\":\"missing\"", "\"good\":null");

    Run.good(home, "backups", "--forget", "my vm");
    Run none = Run.at(home, "--json", "backups");
    assertThat(none.status()).isOne();
    assertThat(none.err()).contains("no VM has been backed up");
  }
}
