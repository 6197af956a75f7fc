package io.intarsia.server.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.Accounts;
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
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Authentication of API clients and browsers over TCP. */
@Tag("slow")
class LoginsTest {
  private static final String PASSWORD = "correct horse";

  @TempDir static Path directory = Path.of("");
  private static LocalServices library;
  private static LibraryServer server;
  private static AccountService accounts;
  private static String baseUrl = "";

  @BeforeAll
  static void start() throws IOException {
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    library.checkIn(
        CheckInRequest.of(Files.write(directory.resolve("disk"), new byte[4096]), "disk"),
        Progress.none());
    library.changeAccess("disk", List.of(new AccessGrant("@web", AccessRight.WRITE)));
    accounts = Accounts.of(library);
    accounts.addAccount(new Account("anna.test", Set.of("web"), false), PASSWORD);
    server =
        LibraryServer.start(
            library,
            new ServerSettings(
                null,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                null,
                List.of()),
            request -> null,
            message -> {},
            null);
    baseUrl = "http://127.0.0.1:" + server.port();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    accounts.close();
    library.close();
  }

  /** Probes the permissions of a credential with three requests. */
  private static String permissions(String authorization) throws Exception {
    String permissions = get("/api/images", authorization).body().contains("disk") ? "reads" : "";
    permissions +=
        labelIfAllowed("PUT", "/api/images/disk/description?text=new", authorization, " writes");
    return permissions + labelIfAllowed("GET", "/api/config", authorization, " administrates");
  }

  private static String labelIfAllowed(
      String method, String path, String authorization, String label) throws Exception {
    return send(method, path, authorization).statusCode() == 200 ? label : "";
  }

  private static String token(TokenRights permissions, String... images) throws IOException {
    return accounts
        .createToken(new TokenRequest("anna.test", "a test", permissions, Set.of(images), null))
        .secret();
  }

  private static HttpResponse<String> get(String path, String authorization) throws Exception {
    return send("GET", path, authorization);
  }

  private static HttpResponse<String> send(String method, String path, String authorization)
      throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(baseUrl + path))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .header("Authorization", authorization)
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  private static String basic(String name, String password) {
    byte[] credentials = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(credentials);
  }

  @Test
  void authenticatesApiClientsByTokenOrPassword() throws Exception {
    String token = token(TokenRights.READ, "disk");
    assertThat(permissions("Bearer " + token)).isEqualTo("reads");
    assertThat(permissions(basic("", token))).isEqualTo("reads");
    assertThat(permissions("Bearer " + token(TokenRights.ALL, "other"))).isEmpty();
    assertThat(permissions(basic("anna.test", PASSWORD))).isEqualTo("reads writes");
    assertThat(get("/api/images", basic("anna.test", "wrong")).statusCode()).isEqualTo(401);
    assertThat(get("/api/images", basic("nobody", PASSWORD)).statusCode()).isEqualTo(401);
    assertThat(get("/api/images", "none").headers().firstValue("WWW-Authenticate"))
        .hasValueSatisfying(challenge -> assertThat(challenge).startsWith("Basic "));
    assertThat(accounts.tokens())
        .filteredOn(each -> each.rights() == TokenRights.READ)
        .allMatch(each -> each.used() != null);
  }

  @Test
  void rejectsExpiredAndRevokedTokens() throws Exception {
    Instant soon = Instant.now().plus(Duration.ofMillis(500));
    String shortLived =
        accounts
            .createToken(new TokenRequest("anna.test", "", TokenRights.ALL, Set.of(), soon))
            .secret();
    var revoked =
        accounts.createToken(new TokenRequest("anna.test", "", TokenRights.ALL, Set.of(), null));
    assertThat(get("/api/images", "Bearer " + revoked.secret()).statusCode()).isEqualTo(200);
    accounts.revokeToken(revoked.token().id());
    assertThat(get("/api/images", "Bearer " + revoked.secret()).statusCode()).isEqualTo(401);
    Thread.sleep(Math.max(0, Duration.between(Instant.now(), soon).toMillis() + 1));
    assertThat(get("/api/images", "Bearer " + shortLived).statusCode()).isEqualTo(401);
  }

  /** URLs end up in proxy logs, but feed readers have no other way to authenticate. */
  @Test
  void onlyFeedTokensAreAcceptedInUrls() throws Exception {
    String feed = token(TokenRights.FEED);
    String all = token(TokenRights.ALL);
    assertThat(get("/api/images", "Bearer " + feed).statusCode()).isEqualTo(403);
    try (Browser reader = new Browser(baseUrl)) {
      assertThat(reader.open("/feed?token=" + all).statusCode()).isEqualTo(403);
      assertThat(reader.open("/?token=" + feed).statusCode()).isEqualTo(303);
      assertThat(reader.open("/feed?token=" + feed).statusCode()).isNotIn(303, 401, 403);
    }
  }

  @Test
  void browsersLogInAndOut() throws Exception {
    try (Browser browser = new Browser(baseUrl)) {
      HttpResponse<String> first = browser.open("/?q=disk");
      assertThat(first.headers().firstValue("Location")).hasValue("/login?to=%2F%3Fq%3Ddisk");
      assertThat(browser.post("/login", "name=anna.test&password=wrong").body())
          .contains("the user name or password is incorrect");
      HttpResponse<String> loggedIn =
          browser.post("/login", "name=anna.test&to=%2F%3Fq%3Ddisk&password=" + PASSWORD);
      assertThat(loggedIn.headers().firstValue("Location")).hasValue("/?q=disk");
      assertThat(loggedIn.headers().firstValue("Set-Cookie").orElse(""))
          .contains("HttpOnly", "SameSite=Lax", "Max-Age=")
          .doesNotContain("Secure");
      assertThat(browser.open("/").body()).contains("anna.test");
      browser.post("/logout", "");
      assertThat(browser.open("/api/images").statusCode()).isEqualTo(401);
    }
  }

  @Test
  void rejectsCrossOriginPosts() throws Exception {
    try (Browser browser = new Browser(baseUrl)) {
      String elsewhere = "https://other.example";
      String form = "name=anna.test&password=" + PASSWORD;
      assertThat(browser.postFrom(elsewhere, "/login", form).statusCode()).isEqualTo(403);
      browser.post("/login", form);
      assertThat(browser.post("/api/tokens", "").statusCode()).isEqualTo(200);
      for (String path : new String[] {"/api/tokens", "/library/v2/list", "/logout"}) {
        assertThat(browser.postFrom(elsewhere, path, "").statusCode()).as(path).isEqualTo(403);
      }
      assertThat(browser.open("/api/images").statusCode()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "images.lan:81, http://images.lan:81, 303",
    "images.lan, http://images.lan:81, 303",
    "images.lan:82, http://images.lan:81, 403",
    "127.0.0.1, http://images.lan:81, 403"
  })
  void checksTheOriginAgainstTheForwardedHost(String host, String origin, int status)
      throws Exception {
    try (Browser browser = new Browser(baseUrl, "X-Forwarded-Host", host)) {
      HttpResponse<String> response =
          browser.postFrom(origin, "/login", "name=anna.test&password=" + PASSWORD);
      assertThat(response.statusCode()).isEqualTo(status);
      assertThat(response.body().contains("proxy_set_header Host")).isEqualTo(status == 403);
    }
  }

  @ParameterizedTest
  @CsvSource({"/vm/intarsia, /vm/intarsia", "/intarsia/, /intarsia", "//other.example, ''"})
  void honoursTheForwardedPathPrefix(String header, String path) throws Exception {
    try (Browser browser = new Browser(baseUrl, "X-Forwarded-Prefix", header)) {
      assertThat(browser.open("/jobs").headers().firstValue("Location"))
          .hasValue(path + "/login?to=%2Fjobs");
      assertThat(browser.open("/login").body())
          .contains("href=\"" + path + "/assets/style.css\"", "action=\"" + path + "/login\"");
      HttpResponse<String> loggedIn =
          browser.post("/login", "name=anna.test&to=/jobs&password=" + PASSWORD);
      assertThat(loggedIn.headers().firstValue("Location")).hasValue(path + "/jobs");
      assertThat(loggedIn.headers().firstValue("Set-Cookie").orElse(""))
          .contains("Path=" + path + "/;");
    }
  }

  @Test
  void firstLoginLinkWorksOnceAndCreatesAnAdministrator() throws Exception {
    String link = String.valueOf(server.firstLogin());
    try (Browser browser = new Browser(baseUrl);
        Browser late = new Browser(baseUrl)) {
      assertThat(browser.follow(link).body()).contains("Create account");
      assertThat(late.open(link).statusCode()).isEqualTo(401);
      browser.post("/login/account", "name=boss&password=" + PASSWORD);
      assertThat(browser.open("/").body()).contains("boss");
      assertThat(browser.open("/api/config").statusCode()).isEqualTo(200);
      assertThat(server.firstLogin()).isNull();
    }
    new AccountDatabase(library.serviceFiles()).accounts.change(all -> all.with("boss", null));
  }

  @ParameterizedTest
  @CsvSource({
    "/, 303",
    "/images/disk, 303",
    "/login, 200",
    "/logout, 200",
    "/image/v2/images, 401"
  })
  void headReturnsTheSameStatusAsGet(String path, int status) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (String method : List.of("GET", "HEAD")) {
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(baseUrl + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
            .as(method)
            .isEqualTo(status);
      }
    }
  }
}
