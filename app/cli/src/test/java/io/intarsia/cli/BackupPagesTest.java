package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the web UI shows of VM backups and of the nightly job. */
class BackupPagesTest {
  private static final String WEB = new UUID(0, 1).toString();
  private static final Principal ROOT = new Principal("root.test");

  @TempDir Path home;
  private Library library;

  @BeforeEach
  void backUp() throws IOException {
    Path disk = Files.write(home.resolve("disk.raw"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "web", "--message", BackupRun.MESSAGE + "web");
    library = Libraries.open(home.resolve(".intarsia"));
    library.changeAccess("web", List.of(new AccessGrant("anna.test", AccessRight.READ)));
    library.backups().report(new BackupAttempt("web", WEB, "kvm1", "web", 1, null));
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void record(String id, NightlyRun.State state, Outcome payrollOutcome)
      throws IOException {
    Instant now = Instant.now();
    List<NightlyStep> steps =
        List.of(
            new NightlyStep("backup web", WEB, "7 daily", Outcome.OK, 61_000, "", "log of " + id),
            new NightlyStep("backup payroll", null, null, payrollOutcome, 1, "", "payroll's log"));
    var settings = List.of(new NightlyRun.Setting("keep-daily", "7", "nightly.toml:3"));
    Instant next = Instant.parse("2100-01-02T01:00:00Z");
    library
        .backups()
        .recordRun(new NightlyRun(id, "kvm1", "", now, now, state, next, settings, steps));
  }

  @Test
  void showsAdministratorsEveryRunAndItsResultPerVm() throws Exception {
    record("01", NightlyRun.State.SUCCEEDED, Outcome.OK);
    record("02", NightlyRun.State.FAILED, Outcome.FAILED);
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      assertThat(root.page("/")).contains("nightly job needs attention", "\"/nightly/02\"");
      assertThat(root.page("/jobs")).contains("kvm1", "\"/nightly/02\"", "2100-01-02 01:00");
      assertThat(root.page("/nightly/02"))
          .contains("log of 02", "1 min 1 s", "nightly.toml:3", "\"/nightly/01\"");
      assertThat(root.page("/nightly/01")).contains("log of 01");
      assertThat(root.page("/backups")).contains("7 daily");
      assertThat(root.page("/backups/web")).contains("7 daily", "2100-01-02 01:00");
    }
  }

  @Test
  void hidesOtherVmsFromAReaderOfOne() throws Exception {
    record("02", NightlyRun.State.FAILED, Outcome.FAILED);
    try (PageVisitor anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      for (String page : List.of("/", "/jobs", "/backups", "/backups/web")) {
        assertThat(anna.page(page)).doesNotContain("payroll", "/protect", home.toString());
      }
    }
  }

  @Test
  void showsAFailureAfterABackupAsAWarningWithARetryCommand() throws Exception {
    library.backups().report(new BackupAttempt("web", WEB, "kvm1.invalid", "web", null, "broken"));
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      assertThat(root.page("/"))
          .contains("1 with warnings, 0 succeeded", "href=\"/backups/web\"", ">backup</span> web@1")
          .containsPattern("sudo intarsia --store http\\S+ backup web");
      assertThat(root.page("/images")).contains("VM backup");
    }
  }

  @Test
  void warnsOfABackupWithoutAFileListing() throws Exception {
    byte[] brokenXfs = Arrays.copyOf("XFSB".getBytes(StandardCharsets.US_ASCII), 1 << 20);
    Run.good(home, "checkin", Files.write(home.resolve("disk.raw"), brokenXfs).toString(), "web");
    library.backups().report(new BackupAttempt("web", WEB, "kvm1", "web", 2, null));

    assertThat(Run.json(home, "backups").at("/0/missingListings/0/filesystem").asString())
        .isEqualTo("xfs");
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      for (String page : List.of("/backups", "/backups/web")) {
        assertThat(root.page(page)).contains("no file listing for p0", "intarsia reindex web@2");
      }
    }
  }

  @Test
  void protectsAndUnprotectsABackup() throws Exception {
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      assertThat(root.page("/backups/web")).contains("\"/images/web/1/protect\"");
      assertThat(root.post("/images/web/1/protect", "uuid=" + WEB)).startsWith("/backups/web");
      assertThat(library.versions("web").getFirst().isProtected()).isTrue();
      assertThat(root.page("/images/web/1")).contains("Unprotect").doesNotContain("Remove…");
      assertThat(root.post("/images/web/1/unprotect", "")).isEqualTo("/images/web/1");
      assertThat(library.versions("web").getFirst().isProtected()).isFalse();
    }
  }
}
