package io.intarsia.server.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupMetricsTest {
  @TempDir Path home = Path.of("");

  @Test
  void exportsOneSeriesPerVmWithInfiniteAgeIfNeverBackedUp() throws IOException {
    try (Library library = Libraries.create(home.resolve("store"), 1 << 16)) {
      backUp(library, new BackupCheck(Kind.BOOTED, 1, Instant.now(), Outcome.UNKNOWN, "", null));
      for (String name : List.of("anna.test", "bert.test")) {
        try (Library user = Libraries.forUser(library, new Principal(name, Set.of(), false))) {
          LibraryServices.of(user)
              .backups()
              .report(
                  new BackupAttempt(
                      "d\"b", new UUID(0, 2) + "", "h", "db", null, "x", List.of(), null, 0, 0));
        }
      }
      assertThat(samples(library))
          .containsExactlyInAnyOrder(
              "intarsia_backup_age_seconds{\"web\"} N",
              "intarsia_backup_age_seconds{\"d\\\"b\"} +Inf",
              "intarsia_backup_error_age_seconds{\"d\\\"b\"} N",
              "intarsia_backup_check_age_seconds{\"web\"} N",
              "intarsia_backup_check_result{\"web\"} 1.0",
              "intarsia_backup_failed{\"web\"} 0.0",
              "intarsia_backup_failed{\"d\\\"b\"} 1.0");
    }
  }

  @Test
  void exportsAnInfiniteAgeForACheckThatIsDatedInTheFuture() throws IOException {
    try (Library library = Libraries.create(home.resolve("store"), 1 << 16)) {
      Instant future = Instant.now().plus(Duration.ofDays(400));
      backUp(library, new BackupCheck(Kind.OFFSITE, 1, future, Outcome.PASSED, "", null));

      assertThat(samples(library)).contains("intarsia_backup_check_age_seconds{\"web\"} +Inf");
    }
  }

  private void backUp(Library library, BackupCheck check) throws IOException {
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    library.checkIn(CheckInRequest.of(disk, "web"), Progress.none());
    LibraryServices.of(library)
        .backups()
        .report(
            new BackupAttempt(
                "web", new UUID(0, 1) + "", "h", "web", 1, null, List.of(), null, 0, 0));
    LibraryServices.of(library).backups().record("web", check);
  }

  /** The exported lines, with only the VM's name as a label, and N for each finite age. */
  private static List<String> samples(Library library) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create()
        .write(
            out,
            new BackupMetrics(LibraryServices.of(library)).collect(),
            EscapingScheme.UNDERSCORE_ESCAPING);
    return out.toString(StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.replaceFirst("(check=.*)?host=.*vm=", ""))
        .map(line -> line.replaceFirst("(seconds.*) [0-9.]+$", "$1 N"))
        .toList();
  }
}
