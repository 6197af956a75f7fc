package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Browser;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.StoredSessions;
import io.intarsia.server.PageAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests mistakes and stale input in forms, and logins, in a phone-sized browser. */
@Tag("browser")
@SuppressWarnings("NullAway.Init")
class FormsBrowserTest {
  private static final String ADMINISTRATOR = "anna.test";
  private static final String PASSWORD = "correct horse";

  @TempDir static Path directory;
  private static Cli cli;
  private static LocalServices library;
  private static IdentityProvider provider;
  private static Served server;
  private static Browser browser;

  @BeforeAll
  static void serve() throws Exception {
    Tool.script(
        directory,
        """
        mkdir -p tree/var/lib/dpkg; touch empty; echo 'correct horse' > password
        for version in 1 2; do
          printf 'Package: openssl\\nStatus: install ok installed\\nVersion: %s\\n\\n' $version > tree/var/lib/dpkg/status
          mke2fs -q -F -t ext2 -d tree disk$version 1M
        done
        """);
    cli = Cli.create(directory.resolve("store"));
    checkIn("base");
    cli.good("checkin", directory.resolve("disk2"), "base");
    Path password = directory.resolve("password");
    cli.good("user", "add", ADMINISTRATOR, "--administrator", "--password-file", password);
    library = LocalServices.of(Libraries.open(cli.store()));
    provider = new IdentityProvider();
    server =
        new Served(
            "serve",
            cli.store(),
            "--listen=127.0.0.1:0",
            "--oidc-issuer=" + provider.url(),
            "--oidc-client=intarsia",
            "--oidc-secret-file=" + password,
            "--oidc-group=sales");
    browser = new Browser(server.startupField("url"));
    logIn();
  }

  private static void checkIn(String name) {
    cli.good("checkin", directory.resolve("disk1"), name);
  }

  private static void logIn() {
    browser.open("/login?to=/account");
    browser.fill("name", ADMINISTRATOR);
    browser.fill("password", PASSWORD);
    browser.click("Log in");
    browser.await("Your account");
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    browser.close();
    server.close();
    provider.close();
    library.close();
  }

  /** Presses a button, and expects the form again with the message at the field. */
  private static void assertRefused(String button, String field, String message) {
    String input = browser.value(field);
    browser.click(button);
    browser.await(message);
    assertThat(browser.value(field)).isEqualTo(input);
    assertThat(browser.description(field)).contains(message);
    assertThat(browser.problems()).allMatch(each -> each.contains("status of 4"));
  }

  @Test
  void everyFormSurvivesEmptyDuplicateOverlongAndStaleValues() {
    checkIn("swept");
    checkIn("swept");
    checkIn("frozen");
    cli.good("default", "frozen@1");
    cli.good("lock", "frozen");
    cli.good("clone", "swept", "vm");
    cli.good("user", "add", "bob.test", "--password-file", directory.resolve("password"));
    cli.good("token", "create", "spare", "--user", "bob.test");
    browser.open("/activity");
    FormSweep sweep = new FormSweep(browser);
    List<String> forms = new ArrayList<>(sweep.collect("/login"));
    forms.addAll(sweep.collect("/images/frozen"));
    forms.addAll(sweep.collect("/images/frozen/settings"));
    for (String page : PageAddresses.all()) {
      String address =
          page.replaceAll("\\{(image|other)}", "swept")
              .replaceAll("\\{(version|to)}", "1")
              .replace("{user}", "bob.test")
              .replace("{live}", "vm");
      forms.addAll(sweep.collect("/" + address.replaceAll("\\{.*", "")));
    }
    for (String route : PageAddresses.ofForms()) {
      if (!route.matches("upload/check|.*/takeover")) { // sent by a script; only in a cluster
        assertThat(forms)
            .as(route)
            .anyMatch(form -> form.matches("post /" + route.replaceAll("\\{\\w+}", "[^/]+")));
      }
    }

    List<String> problems = new ArrayList<>();
    for (String value : List.of("", "x".repeat(5000), "frozen, frozen", "frozen")) {
      for (int i = 0; i < forms.size(); i++) {
        if (!forms.get(i).matches(".*/(remove|discard|gc|unlock)")) { // only in the last round
          problems.addAll(sweep.submit(i, value));
        }
      }
    }
    cli.good("unlock", "swept");
    cli.good("rename", "swept", "moved");
    cli.good("user", "remove", "bob.test");
    for (int i = 0; i < forms.size(); i++) {
      problems.addAll(sweep.submit(i, "stale"));
    }
    assertThat(problems).isEmpty();
    browser.problems(); // discards the console's messages about the refusals
  }

  @Test
  void aMistakeShowsTheFormAgain() {
    browser.open("/images/base/settings");
    browser.fill("name", "bad name");
    assertRefused("Rename", "name", "'bad name'");
  }

  @Test
  void aStaleFormOverwritesOnlyWhatItsUserChanged() throws IOException {
    checkIn("shared");
    cli.good("label", "shared", "old=1");
    browser.open("/images/shared/settings");
    cli.good("label", "shared", "team=web");
    cli.good("describe", "shared", "theirs");
    browser.fill("description", "mine");
    browser.fill("labels", "tier=front");
    assertRefused("Save", "description", "changed to 'theirs'");
    assertThat(library.image("shared").details().description()).isEqualTo("theirs");
    browser.click("Save");
    browser.await("tier=front");
    assertThat(library.image("shared").details().description()).isEqualTo("mine");
    assertThat(library.image("shared").details().labels()).containsOnlyKeys("team", "tier");
  }

  @Test
  void theOnlyAdministratorRemains() {
    browser.open("/users/" + ADMINISTRATOR);
    browser.click("Administrator: full access to all images");
    assertRefused("Save", "administrator", "only administrator");
  }

  @Test
  void anUnknownNameNeedsConfirmation() throws IOException {
    checkIn("given");
    browser.open("/images/given/access");
    browser.fill("owner", "ana.test");
    assertRefused("Transfer ownership", "owner", "unknown user 'ana.test'");
    browser.fill("who", "@future.test");
    assertRefused("Grant", "who", "unknown group '@future.test'");
    browser.click("Use this name even if it does not exist yet");
    browser.click("Grant");
    browser.await("Revoke");
    assertThat(library.image("given").details().access()).containsOnlyKeys("@future.test");
  }

  @Test
  void aTokenIgnoresDuplicateImages() {
    browser.open("/account");
    browser.fill("purpose", "builds");
    browser.fill("images", "shop, shop");
    browser.click("Create token");
    browser.await("Copy your new token");
    assertThat(browser.text()).containsOnlyOnce("shop");
  }

  @Test
  void anUploadIsCheckedBeforeItIsSent() {
    checkIn("locked");
    cli.good("lock", "locked");
    browser.open("/upload");
    browser.fill("image", "locked");
    browser.fill("file", directory.resolve("disk2").toString());
    assertRefused("Upload", "image", "is locked");
    browser.fill("image", "base");
    browser.fill("file", directory.resolve("empty").toString());
    assertRefused("Upload", "file", "the file is empty");
    assertThat(
            browser.run("return performance.getEntriesByType('resource').map(each => each.name)"))
        .anyMatch(url -> url.endsWith("/upload/check"))
        .noneMatch(url -> url.contains("/api/"));
  }

  @Test
  void aLongDescriptionWraps() {
    String description = "The web servers of the shop, with nginx and PHP, for all regions";
    cli.good("describe", "base", description);
    browser.open("/images");
    browser.await(description);
    assertThat(browser.problems()).isEmpty();
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('.clip')].filter(e => e.scrollWidth > e.clientWidth)"))
        .isEmpty();
  }

  @Test
  void thePackageSearchCoversOlderVersionsOnRequest() {
    browser.open("/search?in=packages&q=openssl<2");
    browser.await("covers the default versions");
    assertThat(browser.text()).doesNotContain("base@1");
    browser.click("all versions and older backups");
    browser.await("base@1");
  }

  @Test
  void logsInThroughOpenIdConnect() {
    try {
      browser.open("/logout");
      browser.click("Log out");
      browser.await("User name");
      browser.open("/account");
      browser.follow("Log in with your organization's account", "olga.test");
      assertThat(browser.path()).isEqualTo("/account");
      checkIn("sold");
      cli.good("access", "sold", "--grant", "@sales:read", "--owner", "olga.test");
      assertThat(browser.answer("/images/sold")).startsWith("200 ");
    } finally {
      logIn();
    }
  }

  @Test
  void anExpiredLoginLosesNoInput() throws IOException {
    browser.open("/images/base/settings");
    browser.fill("description", "a text that took long to write");
    new AccountDatabase(library.serviceFiles())
        .sessions.change(before ->
            new StoredSessions(
                before.all().stream()
                    .map(each -> new StoredSessions.Entry(each.hash(), each.user(), Instant.EPOCH))
                    .toList()));
    try {
      browser.click("Save");
      browser.await("Your input was not saved");
      assertThat(browser.text()).contains("a text that took long to write");
      browser.follow("Log in", "User name");
      assertThat(browser.problems()).allMatch(each -> each.contains("status of 401"));
    } finally {
      logIn();
    }
  }

  @Test
  void aSecretLinkEndsWhenItExpires() throws IOException {
    browser.open(secretLink(3600));
    browser.await("SHA256SUMS");
    browser.open(secretLink(-1));
    browser.await("Request failed");
    assertThat(browser.problems()).allMatch(each -> each.contains("status of 404"));
  }

  private static String secretLink(long lifeSeconds) throws IOException {
    var request =
        new PublishService.Request(new ImageReference("base", 1), true, lifeSeconds, false);
    return "/files/" + library.publishing().publish(request, Progress.none()).name() + "/1/";
  }
}
