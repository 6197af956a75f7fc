package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user finds with the search field. The image {@code ssl-hidden} is not readable. */
@Timeout(300)
class SearchPageTest {
  private static final String DISKS =
      """
      disk() { # name, OpenSSL
        mkdir -p $1/etc/ssl $1/lib $1/var/lib/dpkg
        p='Package: %s\\nStatus: install ok installed\\nSource: %s\\nVersion: %s\\n\\n'
        printf "$p" openssl openssl $2 libssl3 openssl $2 ssl-cert ssl-cert 1.1 \\
          openssh-server openssh 1:9.2p1-2 >$1/var/lib/dpkg/status
        echo abc >$1/etc/ssl/openssl.cnf
        touch $1/lib/libssl.so $1/lib/ssl-$1 $1/lib/libcrypto.so "$1/lib/$(printf 'odd[1]\\351')"
        echo "Listen on $1" >$1/etc/motd
        mke2fs -q -t ext2 -d $1 $1.raw 1m
      }
      disk a-ssl 3.0.11-1~deb12u2; disk ssl 3.0.11-1~deb12u2; disk ssl-new 3.0.15-1
      disk ssl-hidden 3.0.1-1
      """;

  /** The SHA-256 of {@code openssl.cnf}. */
  private static final String SHA256 =
      "edeaaff3f1774ad2888673770c6d64097e391bc362d7d6fb34982ddf0efd18cb";

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir static Path home = Path.of("");
  private static LocalServices library;
  private static LibraryServer server;

  @BeforeAll
  static void serve() throws Exception {
    ProcessBuilder script = new ProcessBuilder("bash", "-ec", DISKS).directory(home.toFile());
    script.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(script.inheritIO().start().waitFor()).isZero();
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    for (String name : List.of("a-ssl", "ssl", "ssl-new", "ssl-hidden")) {
      library.checkIn(
          CheckInRequest.of(home.resolve(name + ".raw"), name).withFileKept(), Progress.none());
      if (!name.endsWith("hidden")) {
        library.changeAccess(name, List.of(new AccessGrant("anna.test", AccessRight.READ)));
      }
    }
    library.indexText(1 << 20, Progress.none());
    server =
        LibraryServer.start(
            library,
            new ServerSettings(
                null,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                null,
                List.of()),
            _ -> new Principal("anna.test", Set.of(), false),
            _ -> {},
            null);
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    library.close();
  }

  /** Polls a page until it has no Refresh header. */
  private static String page(String address) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + address);
    while (true) {
      HttpResponse<String> response =
          CLIENT.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      assertThat(response.body()).doesNotContain("ssl-hidden");
      if (response.headers().firstValue("Refresh").isEmpty()) {
        return response.body();
      }
    }
  }

  private static String search(String text, String more) throws Exception {
    return page("/search?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + more);
  }

  private static List<String> findAll(String regex, String page) {
    return Pattern.compile(regex).matcher(page).results().map(each -> each.group(1)).toList();
  }

  private static String text(String page) {
    return page.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  /** The row headers, separated by spaces. */
  private static String rows(String page) {
    return String.join(" ", findAll("<th scope=\"row\"[^>]*>(?:<a[^>]*>)?([^<\\s]+)", page));
  }

  @Test
  void showsCountsAndTheTopResultsOfEachKind() throws Exception {
    String page = search("SSL", "");
    assertThat(text(page)).contains("Images 3 Packages 5 Files 6 File contents 2", "All 6 files");
    assertThat(rows(page))
        .isEqualTo(
            "ssl ssl-new a-ssl ssl-cert libssl3 openssl libssl3 openssl /etc/ssl/ /lib/ssl-ssl"
                + " /lib/ssl-a-ssl /lib/ssl-ssl-new /lib/libssl.so /etc/motd /var/lib/dpkg/status");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          openssl<3.0.15          | packages | openssl libssl3
          OpenSSL < 3.0.15        | packages | openssl libssl3
          openssl >= 3 << 3.0.15  | packages | openssl libssl3
          openssl >= 3, != 3.0.15-1 | packages | openssl libssl3
          openssl 3.0.11          | packages | openssl libssl3
          openssl=3.0.11-1        | packages | openssl libssl3
          openssl<=3.0.11         | packages | openssl libssl3
          openssl 3.0.1           | packages | ''
          openssl<3.0.9           | packages | ''
          ssl<9                   | packages | ''
          openssh<9.3             | packages | openssh-server
          openssh<1:9.1           | packages | ''
          server ssh              | packages | openssh-server
          dpkg:*-cert             | packages | ssl-cert
          /etc/ssl/               | files    | /etc/ssl/ /etc/ssl/openssl.cnf
          ssl/open                | files    | /etc/ssl/openssl.cnf
          etc cnf                 | files    | /etc/ssl/openssl.cnf
          lib cnf                 | files    | ''
          /etc/*.cnf              | files    | /etc/ssl/openssl.cnf
          lib[cs]*.so             | files    | /lib/libssl.so /lib/libcrypto.so
          new listen              | words    | /etc/motd
          ssl*                    | images   | ssl ssl-new
          ssl-new@1               | images   | ssl-new
          """)
  void interpretsQuerySyntax(String text, String kind, String rows) throws Exception {
    String page = search(text, "&in=" + kind);
    assertThat(rows(page)).isEqualTo(rows);
    assertThat(page).doesNotContain("were not searched");
  }

  @Test
  void findsFilesAndVersionsBySha256() throws Exception {
    for (String typed :
        List.of(
            SHA256.toUpperCase(Locale.ROOT),
            "sha256:" + SHA256,
            SHA256 + "  ./suspect",
            "SHA256 (suspect) = " + SHA256)) {
      assertThat(text(search(typed, "")))
          .contains("/etc/ssl/openssl.cnf a-ssl@1 and 2 more versions");
    }
    assertThat(rows(search(sha256("ssl"), ""))).isEqualTo("ssl@1");
    assertThat(rows(search(sha256("ssl-hidden"), ""))).isEmpty();
  }

  private static String sha256(String image) throws Exception {
    return Objects.requireNonNull(library.show(new ImageReference(image, 1)).file()).sha256();
  }

  @ParameterizedTest
  @CsvSource({"odd, a-ssl@1 ssl@1 ssl-new@1", "libssl3 3.0.11, a-ssl@1 ssl@1"})
  void linksEachResultToAllImagesThatContainIt(String text, String images) throws Exception {
    String link = findAll("href=\"([^\"]*of=[^\"]*)\"", search(text, "")).getFirst();
    assertThat(findAll(">([a-z-]+@1)<", page(link.replace("&amp;", "&"))))
        .containsExactly(images.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "openssl<, invalid package condition",
    "lib[ssl, The [ in the pattern has no closing ]",
    "sha256:edeaaff3, has 64 hexadecimal digits",
    "nowhere, 'No image with that name, no package, no file and no file containing these words'"
  })
  void explainsInvalidQueriesAndEmptyResults(String text, String message) throws Exception {
    assertThat(search(text, "")).contains(message);
  }

  @Test
  void paginatesImagesWithoutAKindParameter() throws Exception {
    assertThat(rows(search("ssl", "&from=2"))).isEqualTo("a-ssl");
  }
}
