package io.intarsia.server.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages about an image whose names and texts all attempt injection. */
@Tag("slow")
class HostileImageTest {
  private static final String MARKUP = "\"'></pre></textarea><script>alert(1)</script>";

  /** File names in {@code printf} syntax. Each file contains its index. */
  private static final List<String> NAMES =
      List.of(
          "<img src=x onerror=alert(1)>",
          "<!--",
          "\" onmouseover=\"alert(1)",
          "'single' & double",
          "javascript:alert(1)",
          "data:text\\\\html,x",
          " spaces  around ",
          "%%2e%%2e",
          "a%%2Fb",
          "a+b&c=d;e?f#g",
          "back\\\\slash",
          "new\\nline\\ttab",
          "\\033[31mred",
          "\\377\\376 no text",
          "\\355\\262\\200 half a character",
          "\\342\\200\\256gpj.exe",
          "\\303\\251t\\303\\251 \\360\\237\\230\\200",
          "...",
          "${7*7}",
          "@if(true)");

  /** Every opening angle bracket in a page must start a match of this pattern. */
  private static final Pattern TAG =
      Pattern.compile(
          "<!doctype html>|</[a-z0-9]+>|<([a-z0-9]+)((?:\\s+[a-zA-Z-]+(?:=\"[^\"<]*\")?)*)\\s*>");

  private static final Pattern LINK = Pattern.compile(" (?:href|src|action)=\"([^\"]*)\"");
  private static final Pattern EVENT_HANDLER = Pattern.compile("\\son[a-z]+(=|$)");
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir static Path directory = Path.of("");
  private static LocalServices library;
  private static LibraryServer server;

  @BeforeAll
  static void start() throws Exception {
    StringBuilder script = new StringBuilder("set -e; mkdir -p tree/sub\n");
    for (int i = 0; i < NAMES.size(); i++) {
      String name = NAMES.get(i).replace("'", "'\\''");
      script.append(
          "n=$(printf '" + name + "x'); n=${n%x}; printf %s " + i + " > \"tree/sub/$n\"\n");
    }
    script.append(
        "mkdir \"tree/<b>dir\"; printf '%s' '"
            + MARKUP.replace("'", "'\\''")
            + "' > \"tree/<b>dir/text\"\n");
    script.append("ln -s '\"><script>alert(2)<' tree/link\n");
    script.append("truncate -s 8M disk; mke2fs -q -t ext4 -L '<u>label' -d tree disk\n");
    Path file = Files.writeString(directory.resolve("make.sh"), script, StandardCharsets.UTF_8);
    Process process =
        new ProcessBuilder("bash", file.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    library.checkIn(
        CheckInRequest.builder("odd").file(directory.resolve("disk")).message(MARKUP).build(),
        Progress.none());
    library.describe("odd", MARKUP + Character.toString(0x202E) + "\u001b\u0007");
    library.label("odd", List.of(new ImageLabel("x", "<script>")));
    library
        .backups()
        .report(
            new BackupAttempt(
                MARKUP,
                new UUID(0, 1) + "",
                MARKUP,
                "odd",
                null,
                MARKUP,
                List.of(MARKUP),
                MARKUP,
                1,
                1));
    library
        .backups()
        .report(
            new BackupAttempt(
                MARKUP,
                new UUID(0, 1) + "",
                MARKUP,
                "odd",
                1,
                MARKUP,
                List.of(MARKUP),
                MARKUP,
                1,
                1));
    Instant now = Instant.now();
    var step =
        new NightlyStep(
            MARKUP, new UUID(0, 1) + "", MARKUP, NightlyStep.Outcome.FAILED, 1, MARKUP, MARKUP);
    var setting = new NightlyRun.Setting(MARKUP, MARKUP, MARKUP);
    for (String id : List.of("0a", MARKUP)) {
      library
          .backups()
          .recordRun(
              new NightlyRun(
                  id,
                  MARKUP,
                  "",
                  now,
                  now,
                  NightlyRun.State.FAILED,
                  null,
                  List.of(setting),
                  List.of(step)));
    }
    BootOutput shown = new BootOutput(MARKUP + "\u001b", new byte[1]);
    library
        .backups()
        .record(
            "odd",
            new BackupCheck(
                BackupCheck.Kind.BOOTED,
                1,
                Instant.now(),
                BackupCheck.Outcome.FAILED,
                MARKUP,
                shown));
    library.reportScan(
        "<script>",
        List.of(ScanOutcome.of(new ImageReference("odd", 1), true, List.of(MARKUP + "\u0007"))));
    server =
        LibraryServer.start(
            library,
            new ServerSettings(
                null,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                null,
                List.of()),
            _ -> new Principal("root"),
            _ -> {},
            null);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    library.close();
  }

  private static HttpResponse<byte[]> get(String address) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + address);
    return CLIENT.send(
        HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Fetches a page, and checks that all its markup comes from the templates. */
  private static String page(String address) throws Exception {
    HttpResponse<byte[]> response = get(address);
    String page = new String(response.body(), StandardCharsets.UTF_8);
    assertThat(response.statusCode()).as(address + page).isEqualTo(200);
    assertThat(page).as(address).doesNotContainPattern("[\\p{Cc}\\x{202E}&&[^\\n]]");
    Matcher tag = TAG.matcher(page);
    for (int at = page.indexOf('<'); at >= 0; at = page.indexOf('<', at + 1)) {
      assertThat(tag.find(at) && tag.start() == at)
          .as(address + ": " + page.substring(at, Math.min(page.length(), at + 80)))
          .isTrue();
      assertThat(tag.group().replace("<script src=\"/assets/times.js\" defer>", ""))
          .as(address)
          .doesNotContain("<script")
          .doesNotContainPattern(EVENT_HANDLER);
    }
    assertThat(links(page)).allMatch(link -> link.startsWith("/") || link.startsWith("#"));
    return page;
  }

  private static List<String> links(String page) {
    List<String> links = new ArrayList<>();
    Matcher link = LINK.matcher(page);
    while (link.find()) {
      links.add(link.group(1).replace("&amp;", "&"));
    }
    return links;
  }

  @Test
  void escapesUntrustedTextOnEveryPage() throws Exception {
    for (String address :
        List.of(
            "/",
            "/?kind=scan",
            "/backups",
            "/backups/odd",
            "/jobs",
            "/nightly/0a",
            "/findings",
            "/images",
            "/?label=%3Cscript%3E",
            "/search?q=%22%3E%3Cscript%3E",
            "/search?q=%3C&in=files",
            "/search?q=*",
            "/search?q=*&in=files",
            "/images/odd",
            "/images/odd/settings",
            "/images/odd/access",
            "/images/odd/derived",
            "/images/odd/1",
            "/images/odd/1/publish",
            "/images/odd/1/remove",
            "/images/odd/1/packages?filter=%22%3E%3Cscript%3E",
            "/images/odd/1/files",
            "/images/odd/history/link",
            "/images/odd/history/%3Cscript%3E?part=%22%3E%3Cscript%3E",
            "/images/odd/1/files/%3Cb%3Edir/text")) {
      page(address);
    }
  }

  @Test
  void linksToEveryFileAsASafeDownload() throws Exception {
    Set<String> found = new TreeSet<>();
    for (String link : links(page("/images/odd/1/files/sub"))) {
      if (link.startsWith("/images/odd/1/files/sub/")) {
        String raw =
            links(page(link)).stream()
                .filter(other -> other.startsWith("/images/odd/1/raw/"))
                .findFirst()
                .orElseThrow();
        HttpResponse<byte[]> file = get(raw);
        found.add(new String(file.body(), StandardCharsets.UTF_8));
        assertThat(file.headers().map())
            .containsEntry("content-type", List.of("application/octet-stream"))
            .containsEntry("x-content-type-options", List.of("nosniff"));
        assertThat(file.headers().firstValue("content-disposition").orElse(""))
            .matches("attachment; filename=\"[ -~&&[^\"\\\\]]+\"; filename\\*=UTF-8''[!-~]+");
        assertThat(file.headers().firstValue("content-security-policy").orElse(""))
            .contains("sandbox");
      }
    }
    assertThat(found).hasSize(NAMES.size());
  }

  @Test
  void preservesBidiCharactersInFormFields() throws Exception {
    assertThat(page("/images/odd/settings")).contains("&#8238;\\x1B\\x07</textarea>");
  }

  @Test
  void apiServesAFileWithANonUtf8Name() throws Exception {
    HttpResponse<byte[]> file = get("/api/images/odd/1/content/sub/%FF%FE%20no%20text");
    assertThat(new String(file.body(), StandardCharsets.UTF_8))
        .isEqualTo(String.valueOf(NAMES.indexOf("\\377\\376 no text")));
  }

  @Test
  void returns404ForMissingResources() throws Exception {
    for (String address :
        List.of(
            "content/no",
            "content/link",
            "files/no",
            "files/no*",
            "tar/no",
            "disks/7",
            "digest?disk=7")) {
      assertThat(get("/api/images/odd/1/" + address).statusCode()).as(address).isEqualTo(404);
    }
    assertThat(get("/images/odd/1/files?part=p9").statusCode()).isEqualTo(404);
    for (String address : List.of("live/no", "tokens/0123456789ab")) {
      URI uri = URI.create("http://127.0.0.1:" + server.port() + "/api/" + address);
      HttpRequest request = HttpRequest.newBuilder(uri).DELETE().build();
      assertThat(CLIENT.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
          .as(address)
          .isEqualTo(404);
    }
  }
}
