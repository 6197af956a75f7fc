package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
  @TempDir Path home;

  private void report(@Nullable Integer version, @Nullable String error) throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      String uuid = new UUID(0, 1).toString();
      library
          .backups()
          .report(
              new BackupAttempt(
                  "my vm", uuid, "kvm1", "web", version, error, List.of("no TPM"), "frozen"));
    }
  }

  @Test
  void theStatusTellsMonitoringWhetherAllVmsHaveAGoodBackup() throws IOException {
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
