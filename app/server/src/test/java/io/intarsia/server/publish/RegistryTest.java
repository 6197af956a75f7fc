package io.intarsia.server.publish;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.protocol.RepositoryName;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The OCI registry's protocol. {@code PublishedClientsTest} pulls with a real client. */
@Tag("slow")
class RegistryTest {
  private static final String ANONYMOUS = "Bearer anonymous";

  /** The manifest of {@code web@1}. Users pin such digests: never update this value. */
  private static final String PINNED =
      "sha256:0e1d5f9d350c0786444873d8f94b36c18ced17e857120ba5cc76c2094e7ace3b";

  @TempDir Path home = Path.of("");
  private final HttpClient client = HttpClient.newHttpClient();
  private LocalServices library;
  private LibraryServer server;

  @BeforeEach
  void create() throws Exception {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    for (int seed = 1; seed <= 3; seed++) {
      checkIn("web", seed);
    }
    serve();
  }

  private void serve() throws Exception {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var settings = new ServerSettings(null, address, null, null, List.of());
    server = LibraryServer.start(library, settings, _ -> null, _ -> {}, null);
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    server.close();
    library.close();
  }

  private void checkIn(String name, int seed) throws Exception {
    byte[] disk = new byte[1 << 17];
    new Random(seed).nextBytes(disk);
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("disk"), disk), name), Progress.none());
  }

  private void publish(String image) throws Exception {
    var request = new PublishService.Request(ImageReference.parse(image), false, 0, false);
    library.publishing().publish(request, Progress.none());
  }

  private String administratorsToken() throws Exception {
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account("anna.test", Set.of(), true), "a password");
      return accounts
          .createToken(new TokenRequest("anna.test", "", TokenRights.READ, Set.of(), null))
          .secret();
    }
  }

  private HttpResponse<String> send(String method, String path, String... headers)
      throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v2/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString(ISO_8859_1));
  }

  private HttpResponse<String> get(String path, String authorization) throws Exception {
    return send("GET", path, "Authorization", authorization);
  }

  private static JsonNode json(HttpResponse<String> response) {
    return JsonMapper.shared().readTree(response.body());
  }

  private static String error(HttpResponse<String> response) {
    return response.statusCode() + " " + json(response).at("/errors/0/code").asString();
  }

  /** The digest of a response, which its header must agree with. */
  private static String digest(HttpResponse<String> response) {
    String digest = sha256(response.body());
    assertThat(response.headers().firstValue("Docker-Content-Digest")).hasValue(digest);
    return digest;
  }

  private static String sha256(String text) {
    return "sha256:"
        + HexFormat.of().formatHex(MessageDigests.sha256().digest(text.getBytes(ISO_8859_1)));
  }

  /** The paths of a manifest, its configuration and its layer, below the repository. */
  private static List<String> byDigest(HttpResponse<String> manifest) {
    return List.of(
        "/manifests/" + digest(manifest),
        "/blobs/" + json(manifest).at("/config/digest").asString(),
        "/blobs/" + json(manifest).at("/layers/0/digest").asString());
  }

  @Test
  void aPinnedDigestSurvivesReindexAndRestart() throws Exception {
    publish("web@1");
    List<String> paths = byDigest(get("web/manifests/1", ANONYMOUS));
    assertThat(paths.getFirst()).endsWith(PINNED);
    library.reindex(ImageReference.parse("web@1"), Progress.none());
    server.close();
    library.close();
    library = LocalServices.of(Libraries.open(home.resolve("store")));
    serve();
    for (String path : paths) {
      assertThat(path).endsWith(digest(get("web" + path, ANONYMOUS)));
    }
    var part =
        send(
            "GET", "web" + paths.getLast(), "Authorization", ANONYMOUS, "Range", "bytes=1024-1026");
    assertThat(part.body()).isEqualTo("QFI");
  }

  @Test
  void reportsTheRealArchitectureAndStillServesTheAmd64Digest() throws Exception {
    Path tree = home.resolve("tree");
    Files.writeString(Files.createDirectories(tree.resolve("etc")).resolve("os-release"), "ID=a\n");
    byte[] elf = Arrays.copyOf("\177ELF".getBytes(ISO_8859_1), 128);
    elf[18] = (byte) 183; // EM_AARCH64
    Files.write(Files.createDirectories(tree.resolve("bin")).resolve("sh"), elf);
    var mkfs =
        new ProcessBuilder("/sbin/mke2fs", "-q", "-t", "ext4", "-d", "tree", "arm.raw", "4M");
    assertThat(mkfs.directory(home.toFile()).start().waitFor()).isZero();
    library.checkIn(CheckInRequest.of(home.resolve("arm.raw"), "arm"), Progress.none());
    publish("arm");

    var manifest = get("arm/manifests/1", ANONYMOUS);
    var config = get("arm" + byDigest(manifest).get(1), ANONYMOUS);

    assertThat(json(config).get("architecture").asString()).isEqualTo("arm64");
    String formerConfig = sha256(config.body().replace("arm64", "amd64"));
    String former = sha256(manifest.body().replace(digest(config), formerConfig));
    assertThat(digest(get("arm/manifests/" + former, ANONYMOUS))).isEqualTo(former);
    assertThat(digest(get("arm/blobs/" + formerConfig, ANONYMOUS))).isEqualTo(formerConfig);
  }

  @Test
  void theCatalogListsWhatAUserMayPull() throws Exception {
    checkIn("Public", 1);
    publish("Public");
    String authorization;
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account("bert.test", Set.of(), false), "a password");
      var request = new TokenRequest("bert.test", "", TokenRights.READ, Set.of(), null);
      authorization = "Bearer " + accounts.createToken(request).secret();
    }
    assertThat(json(get("_catalog", authorization)).get("repositories"))
        .hasToString("[\"hex/5075626c6963\"]");
    assertThat(json(get("_catalog", "Bearer " + administratorsToken())).get("repositories"))
        .hasSize(2);
    assertThat(error(get("_catalog", ANONYMOUS))).isEqualTo("401 UNAUTHORIZED");

    // The web UI sends this user to the download page of an image that is only public.
    for (String image : List.of("Public", "web")) {
      var page =
          HttpRequest.newBuilder(
              URI.create("http://127.0.0.1:" + server.port() + "/images/" + image));
      var response =
          client.send(
              page.header("Authorization", authorization).build(),
              HttpResponse.BodyHandlers.discarding());
      assertThat(response.headers().firstValue("Location").orElse(""))
          .isEqualTo(image.equals("web") ? "" : "/files/Public/");
    }
  }

  @Test
  void servesDigestsOnlyFromReadableVersions() throws Exception {
    String authorization = "Bearer " + administratorsToken();
    checkIn("other", 4);
    publish("other");
    publish("web@1");
    for (String path : byDigest(get("web/manifests/2", authorization))) {
      assertThat(get("web" + path, authorization).statusCode()).isEqualTo(200);
      var missing = get("nothing" + path, ANONYMOUS);
      assertThat(error(missing))
          .isEqualTo(path.contains("blobs") ? "404 BLOB_UNKNOWN" : "404 MANIFEST_UNKNOWN");
      assertThat(get("web" + path, ANONYMOUS).body()).isEqualTo(missing.body());
      assertThat(get("other" + path, authorization).body()).isEqualTo(missing.body());
    }
    assertThat(error(get("web/manifests/2", ANONYMOUS))).isEqualTo("404 MANIFEST_UNKNOWN");
    assertThat(error(get("web/manifests/latest", ANONYMOUS))).isEqualTo("404 MANIFEST_UNKNOWN");
    String unrequested = library.versions("web").getLast().id();
    get("web/manifests/sha256:" + "0".repeat(64), authorization);
    assertThat(library.stableFiles().known(unrequested, StableFiles.Kind.CONTAINER_DISK, 0))
        .as("an unknown digest starts no hashing")
        .isNull();
  }

  @Test
  void tagsAreTheReadableVersionsAndLatestIsTheDefault() throws Exception {
    library.setDefault("web", 1);
    publish("web");
    publish("web@3");
    assertThat(digest(get("web/manifests/latest", ANONYMOUS))).isEqualTo(PINNED);
    var first = get("web/tags/list?n=2", ANONYMOUS);
    assertThat(json(first)).hasToString("{\"name\":\"web\",\"tags\":[\"1\",\"3\"]}");
    assertThat(first.headers().firstValue("Link"))
        .hasValue("</v2/web/tags/list?n=2&last=3>; rel=\"next\"");
    var last = get("web/tags/list?n=2&last=3", ANONYMOUS);
    assertThat(json(last).get("tags")).hasToString("[\"latest\"]");
    assertThat(last.headers().firstValue("Link")).isEmpty();
    assertThat(json(get("web/tags/list?n=0", ANONYMOUS)).get("tags")).isEmpty();
    for (String query : List.of("n=-1", "n=x")) {
      assertThat(error(get("web/tags/list?" + query, ANONYMOUS))).isEqualTo("400 UNSUPPORTED");
    }
  }

  @Test
  void hexEncodesNamesThatOciForbids() throws Exception {
    checkIn("Web", 1);
    publish("Web");
    publish("web");
    assertThat(RepositoryName.of("Web")).isEqualTo("hex/576562");
    assertThat(RepositoryName.of("a..b")).isEqualTo("hex/612e2e62");
    assertThat(RepositoryName.of("a--b_c.1")).isEqualTo("a--b_c.1");
    assertThat(digest(get("hex/576562/manifests/latest", ANONYMOUS))).isEqualTo(PINNED);
    assertThat(digest(get("web/manifests/latest", ANONYMOUS))).isNotEqualTo(PINNED);
    assertThat(error(get("hex/00ff/tags/list", ANONYMOUS))).isEqualTo("404 NAME_UNKNOWN");
  }

  @Test
  void clientsAreChallengedAndGetTokens() throws Exception {
    String token = administratorsToken();
    for (String path : List.of("", "web/manifests/1", "nothing/manifests/1")) {
      var challenge = send("GET", path, "X-Forwarded-Proto", "https", "X-Forwarded-Host", "a.test");
      assertThat(error(challenge)).isEqualTo("401 UNAUTHORIZED");
      assertThat(challenge.headers().firstValue("WWW-Authenticate"))
          .hasValue("Bearer realm=\"https://a.test/v2/token\",service=\"intarsia\"");
    }
    assertThat(json(send("GET", "token")).get("token").asString()).isEqualTo("anonymous");
    assertThat(json(get("token", basic("x:" + token))).get("token").asString()).isEqualTo(token);
    assertThat(get("token", basic("anna.test:a password")).body()).contains("use a token");
    assertThat(error(get("token", basic("x:" + token + "x")))).isEqualTo("401 UNAUTHORIZED");
    assertThat(get("", "Bearer " + token).statusCode()).isEqualTo(200);
  }

  private static String basic(String pair) {
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(ISO_8859_1));
  }

  @Test
  void writesAreRefused() throws Exception {
    assertThat(error(send("POST", "web/blobs/uploads/"))).isEqualTo("405 UNSUPPORTED");
    assertThat(send("DELETE", "web/manifests/1").body()).contains("read-only");
  }
}
