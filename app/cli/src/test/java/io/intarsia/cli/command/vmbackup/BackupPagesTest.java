package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the web UI shows of VM backups and of the nightly job. */
class BackupPagesTest {
  private static final String WEB = new UUID(0, 1).toString();
  private static final Principal ROOT = new Principal("root.test");

  @TempDir Path home;
  private LibraryServices library;

  @BeforeEach
  void backUp() throws IOException {
    Path disk = Files.write(home.resolve("disk.raw"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "web", "--message", "backup of the VM web");
    library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")));
    library.changeAccess("web", List.of(new AccessGrant("anna.test", AccessRight.READ)));
    library
        .backups()
        .report(new BackupAttempt("web", WEB, "kvm1", "web", 1, null, List.of(), null, 0, 0));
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
  @Tag("slow")
  void showsARenamedVmsEarlierBackupsAndItsMirror() throws Exception {
    SimulatedHost host = new SimulatedHost("kvm1", StoreBackend::of);
    String uuid = SimulatedHost.vm("old").uuid();
    var environment =
        Map.of("INTARSIA_STORE", library.directory().toString(), "HOME", home.toString());
    for (String name : List.of("old", "new")) {
      host.guests.clear();
      host.guests.put(new Vm(uuid, name), new SimulatedHost.Guest(new byte[4096], true));
      host.run(List.of("backup", name), environment, _ -> {}, _ -> {});
    }
    Run.good(home, "mirror", home.resolve("far-away").toString());
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      assertThat(root.page("/backups/old?uuid=" + uuid)).contains(">old@1<", ">new@1<", "far-away");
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
    library
        .backups()
        .report(
            new BackupAttempt(
                "web", WEB, "kvm1.invalid", "web", null, "broken", List.of(), null, 0, 0));
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      assertThat(root.page("/"))
          .contains(
              "1 with warnings, 0 succeeded", "href=\"/backups/web\"", ">backup</span> web@1");
      assertThat(root.text("/")).containsPattern("sudo intarsia --store http\\S+ backup web");
      assertThat(root.page("/images")).contains("VM backup");
    }
  }

  private void recordRunning(String setting, String value) throws IOException {
    Instant now = Instant.now();
    List<NightlyStep> steps =
        List.of(
            new NightlyStep("backup web", WEB, "all", Outcome.RUNNING, 9000, "42% (of 3 GB)", ""),
            new NightlyStep("backup payroll", "other", "all", Outcome.PENDING, 0, "", ""));
    var settings = List.of(new NightlyRun.Setting(setting, value, ""));
    var state = NightlyRun.State.RUNNING;
    var run = new NightlyRun("03", "kvm1", "", now, now, state, null, settings, steps);
    library.backups().recordRun(run);
  }

  @Test
  void showsProgressWhileTheJobRuns() throws Exception {
    recordRunning("jobs", "1");
    try (PageVisitor root = new PageVisitor(library, ROOT);
        PageVisitor anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      for (String page : List.of("/", "/backups", "/backups/web", "/nightly/03")) {
        var response = root.get(page);
        assertThat(response.body()).contains("<progress max=\"100\" value=\"42\"", "of 3 GB");
        assertThat(response.headers().firstValue("Refresh")).isPresent();
        assertThat(anna.get(page).body()).doesNotContain("of 3 GB");
      }
      assertThat(root.text("/")).contains("1 VM waiting");

      record("03", NightlyRun.State.SUCCEEDED, Outcome.OK);
      assertThat(root.page("/")).doesNotContain("is running");
      assertThat(root.get("/backups").headers().firstValue("Refresh")).isEmpty();
    }
  }

  @Test
  void suggestsRetryingThroughTheNightlyJob() throws Exception {
    library
        .backups()
        .report(
            new BackupAttempt(
                "my web", WEB, "kvm1", "web", null, "hook failed", List.of(), null, 0, 0));
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      record("02", NightlyRun.State.FAILED, Outcome.FAILED);
      assertThat(root.text("/")).contains("sudo intarsia nightly 'my web'");
      recordRunning(NightlyRun.JOB_SETTING, "/etc/intarsia/my job.toml");
      assertThat(root.text("/backups/web"))
          .contains("sudo intarsia nightly --config '/etc/intarsia/my job.toml' 'my web'");
      for (String file :
          List.of("/tmp/x.toml", "/etc/intarsia/../../tmp/x.toml", "/etc/intarsia/backup.key")) {
        library.backups().forget(library.backups().latestRuns().getFirst().qualifiedJob());
        recordRunning(NightlyRun.JOB_SETTING, file);
        assertThat(root.text("/"))
            .contains("--config /path/to/settings.toml")
            .doesNotContain("--config " + file);
      }
    }
  }

  private void addRestorePoint() throws IOException {
    try (FileSource disk = FileSource.open(home.resolve("disk.raw"))) {
      var files = List.of(new Attachment("backup.xml", new byte[1]));
      var machine = new GivenMachine(List.of(new GivenMachine.Disk(disk, 512, null)), files, null);
      library.checkIn(machine, CheckInRequest.of(home, "web").withoutPaths(), Progress.none());
    }
  }

  @Test
  void showsOneRestoreCommandForTheChosenMethod() throws Exception {
    addRestorePoint();
    try (PageVisitor root = new PageVisitor(library, ROOT);
        PageVisitor anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      assertThat(root.text("/images/web/2?restore=replace"))
          .containsOnlyOnce("restore web@2")
          .contains("on kvm1: sudo intarsia --store " + root.url() + " restore web@2 --replace");
      assertThat(root.text("/images/web/2?restore=instant"))
          .contains(library.directory() + " restore web@2")
          .doesNotContain("--copy", "--replace");
      assertThat(anna.text("/images/web/2?restore=instant"))
          .contains("sudo intarsia --store " + anna.url() + " restore web@2 --copy")
          .doesNotContain(home.toString());
    }
  }

  @Test
  void linksToCockpitOnlyOnTheHostOfTheVm() throws Exception {
    addRestorePoint();
    try (PageVisitor root = new PageVisitor(library, ROOT)) {
      recordRunning("cockpit", "https://kvm1:9090/intarsia");
      assertThat(root.page("/images/web/2"))
          .contains("href=\"https://kvm1:9090/intarsia#/?restore=" + WEB + "\"");
      for (String url :
          List.of("javascript://kvm1/", "https://kvm1.invalid/", "https://kvm1@x.invalid/")) {
        recordRunning("cockpit", url);
        assertThat(root.page("/images/web/2")).doesNotContain("Cockpit");
      }
    }
  }

  @Test
  void warnsOfABackupWithoutAFileListing() throws Exception {
    byte[] brokenXfs = Arrays.copyOf("XFSB".getBytes(StandardCharsets.US_ASCII), 1 << 20);
    Run.good(home, "checkin", Files.write(home.resolve("disk.raw"), brokenXfs).toString(), "web");
    library
        .backups()
        .report(new BackupAttempt("web", WEB, "kvm1", "web", 2, null, List.of(), null, 0, 0));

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
