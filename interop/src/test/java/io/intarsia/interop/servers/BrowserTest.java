package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.formats.image.Attachment;
import io.intarsia.interop.Browser;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.server.PageAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the web pages in a phone-sized browser. */
@Tag("browser")
class BrowserTest {
  private static final String LAUNCHER = "intarsia.launcher";
  private static final String RUN = "0123abcd";
  private static final String PASSWORD = "correct horse";

  /** Example values for the path parameters that mean the same on every page. */
  private static final String ATTEMPT = "0123456789abcdef";

  private static final Map<String, String> PATH_PARAMETERS =
      Map.of(
          "{image}", "base",
          "{version}", "1",
          "{other}", "base",
          "{to}", "2",
          "{user}", "anna",
          "{live}", "vm",
          "{run}", RUN,
          "{attempt}", ATTEMPT,
          "{path...}", "etc/motd");

  @TempDir static Path directory;
  private static Served server;
  private static Browser browser;

  /** The page of a job. */
  private static String job = "";

  @BeforeAll
  static void serve() throws IOException {
    Tool.script(
        directory,
        """
        mkdir -p tree/etc; echo one > tree/etc/motd; mke2fs -q -F -t ext4 -d tree first 8M
        echo two >> tree/etc/motd; echo new > tree/etc/new; mke2fs -q -F -t ext4 -d tree second 8M
        """);
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", directory.resolve("first"), "base");
    cli.good("checkin", directory.resolve("first"), "web", "--derived-from", "base@1");
    cli.good("checkin", directory.resolve("second"), "base");
    cli.good("clone", "base", "vm");
    backUp(directory.resolve("store"));
    recordAttempt(directory.resolve("store"));
    System.setProperty(LAUNCHER, "../intarsia"); // the server finds the manual beside it
    server = new Served("serve", cli.store(), "--listen", "127.0.0.1:0");
    browser = new Browser(server.startupField("url"));
    browser.open(server.startupField("login"));
    browser.fill("name", "anna");
    browser.fill("password", PASSWORD);
    browser.press(Keys.ENTER);
    browser.await("web");
    browser.open("/store");
    browser.click("Run gc");
    assertThat(browser.path()).as("without the confirmation").isEqualTo("/store");
    browser.click("Delete removed versions permanently");
    browser.click("Run gc");
    browser.await("freed");
    job = browser.path();
  }

  /** Records that {@code patch} has made base@2, with evidence of every kind. */
  private static void recordAttempt(Path store) throws IOException {
    var inputs = new PatchInputs(ATTEMPT, "", "", "");
    var packages = List.of(new PatchEvidence.ChangedPackage("openssl", "3.0.15-1", "3.0.16-1"));
    var advisories = List.of(new PatchEvidence.KnownAdvisory("TEST-1", "openssl", "HIGH", true));
    EvidenceLog log = EvidenceLog.of("Setting up openssl ... ".repeat(20));
    List<String> files = List.of("/etc/ssl/openssl.cnf.dpkg-dist");
    var evidence =
        new PatchEvidence(
            packages, advisories, advisories, files, files, List.of("a note"), log, log, log);
    try (Library library = Libraries.open(store)) {
      ReleaseService releases = LibraryServices.of(library).releases();
      releases.recordAttempt(
          "base",
          new PatchAttempt(inputs, 1, 2, PatchAttempt.Result.RELEASED, "", List.of(), null));
      releases.recordEvidence("base", ATTEMPT, EvidenceCodec.encode(evidence));
    }
  }

  /** Makes the version base@3 a VM's backup, whose boot test has failed. */
  private static void backUp(Path store) throws IOException {
    try (Library library = Libraries.open(store);
        FileSource disk = FileSource.open(directory.resolve("second"))) {
      List<Attachment> files = List.of(new Attachment("backup.xml", new byte[1]));
      CheckInRequest request =
          CheckInRequest.of(directory, "base").withoutPaths().withKeepDefault(true);
      library.checkIn(
          new GivenMachine(List.of(new GivenMachine.Disk(disk, 512, null)), files, null),
          request,
          Progress.none());
      LibraryServices.of(library)
          .backups()
          .report(
              new BackupAttempt(
                  "my vm",
                  new UUID(0, 1) + "",
                  "kvm1",
                  "base",
                  3,
                  null,
                  List.of(),
                  "frozen",
                  75_000,
                  2048));
      BootOutput output = new BootOutput("Kernel panic", new byte[1]);
      LibraryServices.of(library)
          .backups()
          .record(
              "base",
              new BackupCheck(
                  BackupCheck.Kind.BOOTED,
                  3,
                  Instant.now(),
                  BackupCheck.Outcome.FAILED,
                  "",
                  output));
      LibraryServices.of(library).backups().recordRun(failedRun());
    }
  }

  private static NightlyRun failedRun() {
    Instant now = Instant.now();
    var setting = new NightlyRun.Setting("keep-daily", "7", "/etc/intarsia/nightly.toml:3");
    var step =
        new NightlyStep(
            "backup my vm",
            new UUID(0, 1).toString(),
            "7 daily",
            NightlyStep.Outcome.FAILED,
            61_000,
            "the disk is full",
            "a long line ".repeat(30));
    return new NightlyRun(
        RUN, "kvm1", "", now, now, NightlyRun.State.FAILED, now, List.of(setting), List.of(step));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    System.clearProperty(LAUNCHER);
    browser.close();
    server.close();
  }

  @Test
  void everyPageFitsPhonesAndIsAccessible() {
    List<String> problems = new ArrayList<>();
    for (String page : PageAddresses.all()) {
      String address = "/" + example(page);
      String answer = browser.answer(address);
      if (!answer.startsWith("200 ")) {
        problems.add(address + ": " + answer);
      } else if (answer.startsWith("200 text/html")) {
        browser.open(address);
        browser.problems().forEach(problem -> problems.add(address + ": " + problem));
      }
    }
    assertThat(problems).isEmpty();
  }

  private static String example(String page) {
    String address = page.equals("jobs/{job}") ? job.substring(1) : page;
    address = address.replace("manual/{path...}", "manual/docs/README.md");
    for (Map.Entry<String, String> part : PATH_PARAMETERS.entrySet()) {
      address = address.replace(part.getKey(), part.getValue());
    }
    assertThat(address).as("PATH_PARAMETERS must cover this page").doesNotContain("{");
    return address;
  }

  @Test
  void navigatesFromImageToFilesByKeyboard() {
    browser.open("/");
    browser.await("Recent activity");
    browser.follow("Images", "in all");
    browser.follow("base", "Versions");
    browser.follow("Files", "etc/");
    browser.follow("etc/", "motd");
    browser.follow("motd", "two");
    assertThat(browser.path()).isEqualTo("/images/base/2/files/etc/motd");
  }

  @Test
  void footerLinksToManual() {
    browser.open("/activity");
    browser.follow("Manual", "Everyday use");
    browser.follow("Everyday use", "Choosing a store");
    assertThat(browser.path()).isEqualTo("/manual/docs/guides/usage.md");
  }

  @Test
  void aSecretLinkIsShownOnceAndCanBeRevoked() {
    browser.open("/images/web");
    browser.click("Publishing");
    browser.await("not published");
    browser.click("Publish");
    browser.await("Copy your secret link");
    assertThat(browser.problems()).isEmpty();
    String link = browser.text().replaceFirst("(?s).*?(/files/link-\\S+).*", "$1");
    assertThat(browser.answer(link)).startsWith("200 ");

    browser.open(browser.path());
    assertThat(browser.text()).doesNotContain("link-");
    browser.click("Revoke");
    browser.await("not published");
  }

  @Test
  void aWebhookIsSavedAndTested() {
    browser.open("/notifications");
    browser.fill("webhook", server.startupField("url").replaceFirst("/$", "") + "/no-such-hook");
    browser.click("Save");
    browser.await("none yet");
    browser.click("Send a test message");
    browser.await("returned status 404");
    assertThat(browser.text()).doesNotContain("no-such-hook");
  }

  @Test
  void aRestorePointCanBeVerified() {
    browser.open("/backups");
    browser.follow("my vm", "Kernel panic");
    browser.await("1 min 15 s");
    browser.follow("Restore", "restore base@3 --copy");
    browser.click("Verify");
    browser.await("no damage");
    browser.open("/backups/base");
    browser.await("✓");
  }

  @Test
  void uploadCreatesBrowsableImage() {
    browser.open("/upload");
    browser.fill("image", "uploaded");
    browser.fill("file", directory.resolve("second").toString());
    browser.click("Upload");
    browser.await("created uploaded@1");
    browser.click("uploaded");
    browser.await("Versions");
    assertThat(browser.path()).isEqualTo("/images/uploaded");
  }
}
