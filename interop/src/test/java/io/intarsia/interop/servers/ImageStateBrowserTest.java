package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.Boot;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.interop.Browser;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What the pages say about the state of images, and the buttons that change it. */
@Tag("browser")
class ImageStateBrowserTest {
  private static final String ATTEMPT = "0123456789abcdef";

  @TempDir static Path directory;

  private static LocalServices library;
  private static Served server;
  private static Browser browser;

  /** Each test has its own images, none of which the administrator in the browser owns. */
  @BeforeAll
  static void serve() throws IOException {
    Tool.script(
        directory,
        """
        mkdir -p tree/etc
        for each in old ours theirs; do
          echo "$each policy" > tree/etc/policy; mke2fs -q -F -t ext4 -d tree $each 2M
        done
        """);
    Cli cli = Cli.create(directory.resolve("store"));
    library = LocalServices.of(Libraries.open(cli.store()));
    server = new Served("serve", cli.store(), "--listen", "127.0.0.1:0");
    browser = new Browser(server.startupField("url"));
    browser.open(server.startupField("login"));
    browser.fill("name", "anna");
    browser.fill("password", "correct horse");
    browser.press(Keys.ENTER);
    browser.await("Welcome");
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    browser.close();
    server.close();
    library.close();
  }

  private static CheckInRequest.Builder request(String image, String disk, @Nullable String parent)
      throws IOException {
    return CheckInRequest.builder(image)
        .file(directory.resolve(disk))
        .derivedFrom(parent == null ? null : ImageReference.parse(parent));
  }

  private static void add(String image, String disk, @Nullable String parent) throws IOException {
    library.checkIn(request(image, disk, parent).build(), Progress.none());
  }

  /** Adds a candidate as {@code patch} does. */
  private static void step(String image, PatchStep.Kind kind, String parent) throws IOException {
    library.releases().holdDefault(image);
    PatchStep step = PatchStep.of(kind, 1, new PatchInputs(ATTEMPT, "", "", ""));
    library.checkIn(
        request(image, "ours", parent).keepDefault(true).patchStep(step).build(), Progress.none());
  }

  private static void record(String version, VersionStatus change) throws IOException {
    library.releases().record(ImageReference.parse(version), change);
  }

  private static void scan(String version, String... critical) throws IOException {
    var fixable = new VersionStatus.Fixable(critical.length, 0, 0, 0, 0);
    record(version, VersionStatus.of(new VersionStatus.Scan(true, critical.length, fixable, null)));
    library.reportScan(
        "", List.of(ScanOutcome.of(ImageReference.parse(version), true, List.of(critical))));
  }

  /** Waits for each text on the present page, which must fit a phone. */
  private static void see(String... texts) {
    List.of(texts).forEach(browser::await);
    assertThat(browser.problems()).as(browser.path()).isEmpty();
  }

  private static void askToSetDefault(String page, String... texts) {
    browser.open(page);
    browser.click("Set as default…");
    see(texts);
  }

  @Test
  void aRollbackShowsItsFindingsAndItsPinUntilItIsUndone() throws IOException {
    add("web", "old", null);
    scan("web@1", "CVE-1 in ssl");
    add("web", "ours", null);
    scan("web@2");
    add("shop", "ours", "web@2");
    library
        .publishing()
        .publish(
            new PublishService.Request(new ImageReference("web", null), false, 0, false),
            Progress.none());

    askToSetDefault(
        "/images/web/1",
        "web@2 will be withdrawn",
        "will be pinned to web@1",
        "1 fixable: 1 critical",
        "shop contains web@2, and should be rolled back too",
        "The public download will serve web@1, and no longer web@2");
    assertThat(library.image("web").defaultVersion()).isEqualTo(2);
    browser.click("Roll back to web@1");
    see("web is pinned to web@1", "End the pin");
    for (String page : List.of("/", "/findings")) {
      browser.open(page);
      see("web@1 has 1 known vulnerability: CVE-1 in ssl", "patch web --retry");
    }

    askToSetDefault("/images/web/2", "The pin that the rollback set will end");
    browser.click("Restore web@2");
    browser.await("Removed versions");
    assertThat(browser.text()).doesNotContain("pinned", "CVE-1");
    add("web", "theirs", null);
    assertThat(library.image("web").defaultVersion()).isEqualTo(3);
  }

  @Test
  void endingAPinReleasesNothingButTheNextVersion() throws IOException {
    add("db", "old", null);
    library.checkIn(request("db", "ours", null).keepDefault(true).build(), Progress.none());
    browser.open("/images/db");
    browser.click("End the pin");
    while (library.image("db").pinned()) {
      browser.await("db@2 is a candidate");
    }
    assertThat(library.image("db").defaultVersion()).isEqualTo(1);
    add("db", "theirs", null);
    assertThat(library.image("db").defaultVersion()).isEqualTo(3);
  }

  @Test
  void aStaleConfirmationReleasesNothing() throws IOException {
    add("mail", "old", null);
    step("mail", PatchStep.Kind.UPGRADE, "mail@1");
    askToSetDefault("/images/mail/2", "mail will refer to mail@2 instead of mail@1");
    record("mail@2", VersionStatus.of(ReleaseState.REJECTED, "postfix failed to start"));
    browser.click("Release mail@2");
    browser.await("Nothing was changed");
    assertThat(browser.text()).contains("mail@2 was rejected: postfix failed to start");
    assertThat(browser.problems()).singleElement().asString().contains("409");
    assertThat(library.image("mail").defaultVersion()).isEqualTo(1);
    browser.click("Release mail@2");
    browser.await("mail is pinned to mail@2");
  }

  @Test
  void aConflictLeadsToBothSidesAndToItsRemedy() throws IOException {
    add("base", "old", null);
    add("billing", "ours", "base@1");
    add("base", "theirs", null);
    step("billing", PatchStep.Kind.REBASE, "base@2");
    String reason = "it conflicts with its new base in /etc/policy and /etc/gone";
    record(
        "billing@2",
        VersionStatus.of(new VersionStatus.Conflicts(2, List.of("/etc/policy", "/etc/gone"), null))
            .with(VersionStatus.of(ReleaseState.REJECTED, reason)));
    String problem = "billing@2 was rejected, because " + reason;
    record("billing@1", VersionStatus.of(new VersionStatus.PatchProblem(problem, List.of(), null)));
    library
        .releases()
        .recordAttempt(
            "billing",
            new PatchAttempt(
                new PatchInputs(ATTEMPT, "", "", ""),
                1,
                2,
                PatchAttempt.Result.REJECTED,
                problem,
                List.of(),
                null));

    for (String page : List.of("/", "/images/billing", "/images/billing/2")) {
      browser.open(page);
      see("rebase billing --onto base@2 --ours", "Log of the attempt");
      assertThat(browser.text()).doesNotContain("patch billing");
      browser.click("Both sides of /etc/policy");
      browser.await("ours policy");
      browser.await("theirs policy");
    }
    browser.open("/images/billing");

    browser.click("Both sides of /etc/gone");
    see("Open it in billing@1", "Open it in base@2");
    askToSetDefault("/images/billing/2", "billing@2 was rejected: " + reason);
    browser.open("/outdated");
    see("rebase billing --onto base@2 --theirs");
  }

  @Test
  void theIntermediateVersionOfAPatchIsNotOfferedForRelease() throws IOException {
    add("os", "old", null);
    add("app", "old", "os@1");
    add("os", "theirs", null);
    step("app", PatchStep.Kind.REBASE, "os@2");
    step("app", PatchStep.Kind.UPGRADE, "app@2");
    library
        .releases()
        .release(
            new ReleaseService.Release(
                new ImageReference("app", 3), ReleaseState.CANDIDATE, 1, null, false));

    for (String page : List.of("/images/app", "/images/app/2")) {
      browser.open(page);
      see("intermediate");
      assertThat(browser.text()).doesNotContain("held back", "To release it");
    }
    browser.open("/images/os/derived");
    see("Derived 1", "os@2");
  }

  @Test
  void foldedVersionsAndBranchesCanBeOpened() throws IOException {
    add("root", "old", null);
    for (String name : List.of("left", "middle", "right")) {
      add(name, "ours", "root@1");
    }
    browser.open("/provenance/left/1");
    assertThat(browser.text()).doesNotContain("middle@1");
    browser.click("2 other images");
    see("middle@1", "right@1");
  }

  @Test
  void anAdministratorsFeedHasACompleteUrlAndAllOutdatedImages() throws Exception {
    add("distro", "old", null);
    add("wiki", "ours", "distro@1");
    add("distro", "theirs", null);
    browser.open("/account");
    browser.fill("purpose", "reader");
    browser.choose("rights", "FEED");
    browser.click("Create token");
    browser.await("feed reader");
    URI feed = URI.create(browser.text().replaceFirst("(?s).*?(\\S*/feed\\?\\S+).*", "$1"));
    try (HttpClient reader = HttpClient.newHttpClient()) {
      assertThat(reader.send(HttpRequest.newBuilder(feed).build(), BodyHandlers.ofString()).body())
          .contains("wiki: distro@2 is newer than its base distro@1");
    }
  }

  @Test
  void theMarksOfBootTestsAndOpenStackLeadToTheirDetails() throws IOException {
    add("good", "old", null);
    add("bad", "old", null);
    record(
        "good@1",
        VersionStatus.of(new Boot(Boot.Result.PASSED, "login prompt", true, List.of(), null)));
    record(
        "bad@1",
        VersionStatus.of(new Boot(Boot.Result.FAILED, "kernel panic", false, List.of(), null)));
    library.cloudImages().start();
    library.changeAccess("good", List.of(new AccessGrant("@everybody", AccessRight.READ)));

    Map.of(
            "boots",
            "good@1 passed: login prompt",
            "boot test failed",
            "bad@1 failed: kernel panic",
            "cloud: public",
            "OpenStack offers good@1")
        .forEach((mark, detail) -> {
          browser.open("/images");
          browser.click(mark);
          see(detail);
        });
  }
}
