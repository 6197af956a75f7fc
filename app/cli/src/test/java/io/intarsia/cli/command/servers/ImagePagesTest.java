package io.intarsia.cli.command.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pages of images, in the browser session of a server without accounts. */
@Timeout(300)
class ImagePagesTest {
  @TempDir Path home;

  private final HttpClient browser =
      HttpClient.newBuilder()
          .cookieHandler(new CookieManager())
          .followRedirects(HttpClient.Redirect.NORMAL)
          .build();
  private final HttpClient anonymous = HttpClient.newHttpClient();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);
  private LocalServices library;
  private LibraryServer server;

  @BeforeEach
  void serve() throws Exception {
    library = LocalServices.of(Libraries.create(home.resolve(".intarsia"), 1 << 16));
    var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var settings = new ServerSettings(null, any, null, null, List.of());
    server = LibraryServer.start(library, settings, _ -> null, log::add, log::add);
    status(browser, Objects.requireNonNull(server.firstLogin()));
  }

  @AfterEach
  void stop() throws IOException {
    browser.close();
    anonymous.close();
    server.close();
    library.close();
  }

  private byte[] disk(int blocks) {
    byte[] bytes = new byte[blocks << 16];
    random.nextBytes(bytes);
    return bytes;
  }

  private void checkIn(byte[] file, String words) throws IOException {
    Run.good(home, ("checkin " + Files.write(home.resolve("disk"), file) + " " + words).split(" "));
  }

  private void backUp(String name, String... notes) throws IOException {
    var disk = new GivenMachine.Disk(new MemorySource("vda", disk(1)), 512, null);
    String disks = "<backup><disk target='vda'/><disk target='vdb'/></backup>";
    var files = List.of(new Attachment("backup.xml", disks.getBytes(UTF_8)));
    library.checkIn(
        new GivenMachine(List.of(disk, disk), files, null),
        CheckInRequest.builder(name).notes(List.of(notes)).build(),
        Progress.none());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
  }

  private int status(HttpClient client, String path) throws Exception {
    return client.send(request(path).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  /** The page that a request leads to, once it no longer asks to be reloaded. */
  private String page(HttpRequest.Builder request) throws Exception {
    var answer = browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    while (answer.headers().firstValue("Refresh").isPresent()) {
      var again = HttpRequest.newBuilder(answer.uri()).build();
      answer = browser.send(again, HttpResponse.BodyHandlers.ofString());
    }
    return answer.body();
  }

  private String page(String path) throws Exception {
    return page(request(path));
  }

  private String post(String path, String form) throws Exception {
    return page(
        request(path)
            .header("Origin", "http://127.0.0.1:" + server.port())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  private static List<String> findAll(String page, String pattern) {
    return Pattern.compile(pattern).matcher(page).results().map(each -> each.group(1)).toList();
  }

  private List<String> listed(String query) throws Exception {
    return findAll(page("/images" + query), "class=\"name\"><a href=\"/images/(\\w+)");
  }

  @Test
  void sortsTheListByColumn() throws Exception {
    checkIn(disk(2), "a");
    checkIn(disk(1), "B");
    checkIn(disk(3), "c");
    Run.good(home, "publish", "B");
    Run.good(home, "label", "a", "team=web");

    assertThat(listed("")).containsExactly("a", "B", "c");
    assertThat(listed("?sort=-name")).containsExactly("c", "B", "a");
    assertThat(listed("?sort=exclusive")).containsExactly("c", "a", "B");
    assertThat(listed("?sort=exclusive&from=1")).containsExactly("a", "B");
    assertThat(listed("?sort=published")).containsExactly("B", "a", "c");
    assertThat(findAll(page("/images?sort=size&label=team"), "aria-sort=(.*?)</a>"))
        .containsExactly("\"descending\"><a href=\"/images?sort=-size&amp;label=team\">Size");
  }

  @Test
  void aSessionCanDownloadEveryLinkedFileOfAnUnpublishedImage() throws Exception {
    checkIn(disk(1), "kept --keep-file");
    checkIn(TestBox.around(disk(1)), "box");
    backUp("vm");
    String pages = page("/images/kept") + page("/images/box/1") + page("/images/vm");

    List<String> links = findAll(pages, "href=\"(/(?:files|vagrant)/[^\"]+)");

    assertThat(links)
        .hasSize(13)
        .contains("/files/kept/1/kept-1.original.raw", "/files/vm/1/vm-1-d1.qcow2")
        .contains("/vagrant/box/1.box");
    for (String link : links) {
      assertThat(status(browser, link)).as(link).isEqualTo(200);
      assertThat(status(anonymous, link)).as(link).isEqualTo(404);
    }
  }

  @Test
  void showsASecretLinkOnceAndNeverStoresIt() throws Exception {
    checkIn(disk(1), "web");

    String secret = findAll(post("/images/web/1/publish", "days=7"), "(link-\\w{40})").getFirst();

    String file = "/files/" + secret + "/1/web-1.qcow2";
    assertThat(status(anonymous, file)).isEqualTo(200);
    assertThat(status(anonymous, "/files/web/1/web-1.qcow2")).isEqualTo(404);
    String again = page("/images/web/1/publish");
    assertThat(again + log).doesNotContain(secret);
    var files = LocalServices.of(library).serviceFiles();
    assertThat(files.list("jobs/"))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(files.read(name)).doesNotContain(secret));
    assertThat(library.publishing().list().getFirst().expires()).isNotNull();

    post(
        "/images/web/unpublish",
        "link=" + findAll(again, "name=\"link\" value=\"(\\w+)").getFirst());
    assertThat(status(anonymous, file)).isEqualTo(404);
  }

  @Test
  void revokesPublicationsIndividually() throws Exception {
    checkIn(disk(1), "web");
    Run.good(home, "publish", "web");
    Run.good(home, "publish", "web@1");
    Run.good(home, "publish", "web", "--secret");

    List<String> buttons = findAll(page("/images/web/1/publish"), "name=\"public\" value=\"(\\w+)");

    assertThat(buttons).containsExactly("default", "1");
    for (int i = 0; i < buttons.size(); i++) {
      assertThat(status(anonymous, "/files/web/1/")).isEqualTo(200);
      post("/images/web/unpublish", "public=" + buttons.get(i));
      assertThat(library.publishing().list()).hasSize(2 - i);
    }
    assertThat(status(anonymous, "/files/web/1/")).isEqualTo(404);
  }

  @Test
  void ignoresAResubmittedFormAndShowsSuspendedPublications() throws Exception {
    checkIn(disk(1), "web");
    String key = findAll(page("/images/web/1/publish"), "name=\"key\" value=\"(\\w+)").getFirst();

    post("/images/web/1/publish", "days=7&key=" + key);
    post("/images/web/1/publish", "days=7&key=" + key);

    assertThat(library.publishing().list()).hasSize(1);
    library.publishing().setEnabled(false);
    assertThat(page("/images/web/1/publish")).contains(">suspended<").doesNotContain(">Publish<");
    assertThat(page("/images")).contains(">suspended<");
  }

  @Test
  void requiresConfirmationToPublishABackup() throws Exception {
    backUp("vm");
    String file = "/files/vm/1/vm-1.raw";

    assertThat(post("/images/vm/1/publish", "days=public&follow=1"))
        .contains("may contain secrets");
    assertThat(status(anonymous, file)).isEqualTo(404);
    assertThat(post("/images/vm/1/publish", "days=public&follow=1&backups=1"))
        .contains("later defaults", "curl -fLO")
        .doesNotContain("CHECKSUM");
    assertThat(status(anonymous, file)).isEqualTo(200);
    post("/images/vm/unpublish", "");
    assertThat(status(anonymous, file)).isEqualTo(404);
  }

  @Test
  void redactsSourceCredentialsAndLinksOnlyWebUrls() throws Exception {
    String sum = "download checksum: " + "ab".repeat(32);
    String list = "download verified against: https://images.test/SUMS?key=hush";
    backUp("good", "download url: https://me:hush@images.test/a.img", sum, list);
    backUp("odd", "download url: javascript:hush", sum);

    assertThat(page("/images/good/1"))
        .contains("href=\"https://images.test/a.img\"", "signature not checked")
        .doesNotContain("hush");
    assertThat(page("/images/odd/1")).contains("not a web address").doesNotContain("hush");
  }

  @Test
  void anImageWithoutVersionsCanBeUndeleted() throws Exception {
    checkIn(disk(1), "web");
    assertThat(post("/images/web/1/remove", "")).contains("href=\"/removed\"");

    String job = post(findAll(page("/removed"), "action=\"(/images/[^\"]+)").getFirst(), "");

    assertThat(job).contains("undeleted");
    assertThat(listed("")).containsExactly("web");
  }
}
