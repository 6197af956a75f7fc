package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.live.LiveImages;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.server.http.PathPattern;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Requests every route of the server as each kind of user and with each kind of token. {@code
 * addresses.txt} lists the permission that each route requires; a route without an entry fails the
 * test. {@code OperationRightsTest} covers library calls.
 *
 * <p>Every denial is tested, and every allowed GET request.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("variants")
class AddressRightsTest {
  private static final List<String> REFUSALS =
      List.of("there is no live image", "belongs to another image");
  private static final Pattern NO_TOKEN = Pattern.compile("token \\S+ not found");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)(\\.\\.\\.)?}");

  /**
   * The permissions of each caller. The restricted tokens belong to the owner and to an
   * administrator.
   */
  private static final Map<String, Set<String>> CALLERS =
      Map.ofEntries(
          caller("nobody", "PUBLIC"),
          caller("stranger.test", "PUBLIC USER FEED SEND CREATE OWN"),
          caller("reader.test", "PUBLIC USER FEED SEND CREATE OWN READ READLIVE"),
          caller("writer.test", "PUBLIC USER FEED SEND CREATE OWN READ READLIVE ADD WRITER WRITE"),
          caller(
              "owner.test",
              "PUBLIC USER FEED SEND CREATE OWN READ READLIVE ADD WRITER WRITE ADMIN PRIVATE JOB UPLOAD RUN"),
          caller("owner.test FEED", "PUBLIC FEED"),
          caller("owner.test READ", "PUBLIC USER FEED READ WRITER JOB RUN"),
          caller("owner.test WRITE", "PUBLIC USER FEED SEND CREATE READ ADD WRITER JOB UPLOAD RUN"),
          caller("owner.test ALL open", "PUBLIC USER FEED SEND"),
          caller("owner.test WRITE secret", "PUBLIC USER FEED SEND READ ADD WRITER JOB"),
          caller(
              "administrator",
              "PUBLIC USER FEED SEND CREATE OWN READ READLIVE ADD WRITER WRITE ADMIN PRIVATE JOB UPLOAD RUN"
                  + " OVERVIEW STORE"),
          caller("administrator READ", "PUBLIC USER FEED READ WRITER OVERVIEW RUN"),
          caller(
              "administrator WRITE", "PUBLIC USER FEED SEND CREATE READ ADD WRITER OVERVIEW RUN"),
          caller("administrator ALL open", "PUBLIC USER FEED SEND"));

  @TempDir static Path home;
  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, String> tokens = new HashMap<>();
  private final Map<String, String> values = new HashMap<>();
  private LocalServices library;
  private LibraryServer server;

  private static Map.Entry<String, Set<String>> caller(String name, String permissions) {
    return Map.entry(name, Set.of(permissions.split(" ")));
  }

  @BeforeAll
  void start() throws Exception {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    Path disk = Files.write(home.resolve("disk"), TestBox.around(new byte[1 << 16]));
    try (Library owner = Libraries.forUser(library, new Principal("owner.test", Set.of(), false));
        LiveImages live = new LiveImages(owner)) {
      owner.checkIn(CheckInRequest.of(disk, "secret"), Progress.none());
      owner.checkIn(CheckInRequest.of(disk, "open"), Progress.none());
      owner.changeAccess("open", List.of(new AccessGrant("@everybody", AccessRight.READ)));
      owner.changeAccess(
          "secret",
          List.of(
              new AccessGrant("reader.test", AccessRight.READ),
              new AccessGrant("writer.test", AccessRight.WRITE)));
      LibraryServices.of(owner)
          .backups()
          .report(
              new BackupAttempt(
                  "vm", new UUID(0, 1) + "", "h", "secret", 1, null, List.of(), null, 0, 0));
      Instant now = Instant.now();
      NightlyRun.State state = NightlyRun.State.SUCCEEDED;
      LibraryServices.of(owner)
          .backups()
          .recordRun(new NightlyRun("0a", "h", "", now, now, state, null, List.of(), List.of()));
      values.put("run", "0a");
      var inputs = new PatchInputs("0".repeat(16), "", "", "");
      LibraryServices.of(owner)
          .releases()
          .recordAttempt(
              "secret",
              new PatchAttempt(inputs, 1, null, PatchAttempt.Result.FAILED, "", List.of(), null));
      values.put("attempt", inputs.attempt());
      BootOutput output = new BootOutput("", new byte[1]);
      LibraryServices.of(owner)
          .backups()
          .record(
              "secret",
              new BackupCheck(
                  BackupCheck.Kind.BOOTED,
                  1,
                  Instant.now(),
                  BackupCheck.Outcome.PASSED,
                  "",
                  output));
      live.createEmpty("machine", 1 << 16);
    }
    server =
        LibraryServer.start(
            library,
            new ServerSettings(
                null,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                null,
                List.of()),
            _ -> null,
            _ -> {},
            null);
    try (AccountService accounts = Accounts.of(library)) {
      for (String user :
          List.of("stranger.test", "reader.test", "writer.test", "owner.test", "administrator")) {
        accounts.addAccount(
            new Account(user, Set.of(), user.equals("administrator")), "a password");
      }
      for (String caller : CALLERS.keySet()) {
        String[] words = caller.split(" ", -1);
        TokenRights rights = words.length > 1 ? TokenRights.valueOf(words[1]) : TokenRights.ALL;
        Set<String> images = words.length > 2 ? Set.of(words[2]) : Set.of();
        if (!caller.equals("nobody")) {
          TokenRequest request = new TokenRequest(words[0], "", rights, images, null);
          tokens.put(caller, accounts.createToken(request).secret());
        }
      }
      TokenRequest another = new TokenRequest("owner.test", "", TokenRights.READ, Set.of(), null);
      values.put("token", accounts.createToken(another).token().id());
    }
    values.putAll(
        Map.of(
            "image",
            "secret",
            "other",
            "secret",
            "version",
            "1",
            "to",
            "1",
            "disk",
            "0",
            "path",
            "",
            "name",
            "renamed",
            "live",
            "machine",
            "user",
            "owner.test",
            "work",
            "gc"));
    values.putAll(Map.of("tag", "x", "namespace", "space", "kind", "tags", "element", "tag"));
    values.put("member", "p");
    createObjects();
  }

  /** Creates the objects that routes refer to, as the owner or as an administrator. */
  private void createObjects() throws Exception {
    HttpResponse<String> job =
        send("owner.test", "GET", "/api/images/secret/1/digest", "", "Prefer", "respond-async");
    values.put("job", lastSegment(job.headers().firstValue("Location").orElseThrow()));
    HttpResponse<String> manifest = send("owner.test", "GET", "/v2/secret/manifests/1", "");
    values.put("manifest", manifest.headers().firstValue("Docker-Content-Digest").orElseThrow());
    values.put("layer", manifest.body().replaceAll(".*(sha256:\\w+).*", "$1"));
    HttpResponse<String> upload =
        send("owner.test", "POST", "/api/uploads", "", "Upload-Length", "5");
    values.put("upload", lastSegment(upload.headers().firstValue("Location").orElseThrow()));
    String images = send("owner.test", "GET", "/image/v2/images?name=secret", "").body();
    values.put("id", images.replaceAll("(?s).*\"id\":\"([^\"]+)\".*", "$1"));
    send(
        "owner.test",
        "POST",
        "/image/v2/images/" + values.get("id") + "/members",
        "{\"member\":\"p\"}");
    String space = "{\"namespace\":\"space\",\"owner\":\"p\"}";
    send("administrator", "POST", "/image/v2/metadefs/namespaces", space);
    send("administrator", "POST", "/image/v2/metadefs/namespaces/space/tags/tag", "");
    String state = "";
    while (!state.contains("\"finished\"")) {
      state = send("owner.test", "GET", "/api/jobs/" + values.get("job"), "").body();
    }
  }

  private static String lastSegment(String address) {
    return address.substring(address.lastIndexOf('/') + 1);
  }

  @AfterAll
  void stop() throws Exception {
    client.close();
    server.close();
    library.close();
  }

  private HttpResponse<String> send(
      String caller, String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .method(method, BodyPublishers.ofString(body));
    if (tokens.containsKey(caller)) {
      request.header("Authorization", "Bearer " + tokens.get(caller));
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (body.isEmpty()) {
      return client.send(request.build(), BodyHandlers.ofString());
    }
    // After refusing a body, the server may close the connection just as the next request arrives.
    try (HttpClient once = HttpClient.newHttpClient()) {
      return once.send(request.build(), BodyHandlers.ofString());
    }
  }

  /** The required permission by {@code METHOD PATH?QUERY}. */
  private static Map<String, String> rules() throws Exception {
    Map<String, String> rules = new LinkedHashMap<>();
    try (InputStream in = AddressRightsTest.class.getResourceAsStream("addresses.txt")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      for (String line : text.lines().toList()) {
        String[] words = line.split(" +", -1);
        if (words.length == 3 && !line.startsWith("#")) {
          rules.put(words[1] + " " + words[2], words[0]);
        }
      }
    }
    return rules;
  }

  /** All routes. Their lists are package-private, so they are read by reflection. */
  private Set<String> addresses() throws Exception {
    Set<String> addresses =
        new TreeSet<>(
            Set.of("GET /health", "GET /healthcheck", "GET /image/healthcheck", "GET /metrics"));
    for (String file : List.of("SHA256SUMS", "{image}-{version}.qcow2", "{image}-{version}.raw")) {
      addresses.add("GET /files/{image}/{version}/" + file);
    }
    addresses.add("GET /files/{image}/default/SHA256SUMS");
    for (String route :
        List.of("tags/list", "manifests/{version}", "manifests/{manifest}", "blobs/{layer}")) {
      addresses.add("GET /v2/{image}/" + route);
    }
    addresses.add("GET /vagrant/{image}");
    addresses.add("GET /vagrant/{image}/{version}.box");
    addAll(addresses, "/api/", routesOf("io.intarsia.server.api.Routes"));
    addAll(addresses, "/", routesOf("io.intarsia.server.Pages"));
    Method glance =
        Class.forName("io.intarsia.server.glance.GlanceRoute")
            .getDeclaredMethod("all", LocalServices.class);
    glance.setAccessible(true);
    addAll(addresses, "/image/v2/", (List<?>) glance.invoke(null, library));
    return addresses;
  }

  private static List<?> routesOf(String name) throws Exception {
    Field all = Class.forName(name).getDeclaredField("ALL");
    all.setAccessible(true);
    return (List<?>) all.get(null);
  }

  private static void addAll(Set<String> addresses, String prefix, List<?> routes)
      throws Exception {
    for (Object route : routes) {
      PathPattern path = (PathPattern) component(route, "path");
      addresses.add(component(route, "method") + " " + prefix + String.join("/", path.parts()));
    }
  }

  private static Object component(Object route, String name) throws Exception {
    Method accessor = route.getClass().getDeclaredMethod(name);
    accessor.setAccessible(true);
    return accessor.invoke(route);
  }

  @Test
  void everyRouteHasARule() throws Exception {
    Set<String> described = new TreeSet<>();
    rules().keySet().forEach(address -> described.add(address.replaceFirst("\\?.*", "")));
    assertThat(addresses())
        .as(
            "addresses.txt has a line for each address; clients of earlier releases use all of"
                + " /api, so none of these may be removed or renamed")
        .containsExactlyElementsOf(described);
  }

  @Test
  void everyRouteChecksPermissions() throws Exception {
    List<String> before = state();
    List<String> violations = new ArrayList<>();
    for (Map.Entry<String, String> rule : rules().entrySet()) {
      String address = rule.getKey();
      String permission = rule.getValue();
      List<String> allowed = new ArrayList<>();
      for (Map.Entry<String, Set<String>> caller : new TreeMap<>(CALLERS).entrySet()) {
        if (caller.getValue().contains(permission)) {
          allowed.add(caller.getKey());
        } else {
          checkAccess(address, caller.getKey(), false, violations);
        }
      }
      // Other methods would change what later requests ask for.
      if (address.startsWith("GET ")) {
        for (String caller : allowed) {
          checkAccess(address, caller, true, violations);
        }
      }
    }
    assertThat(violations).isEmpty();
    assertThat(state()).as("the state after the denied requests").isEqualTo(before);
  }

  private void checkAccess(
      String address, String caller, boolean isAllowed, List<String> violations) throws Exception {
    String method = address.substring(0, address.indexOf(' '));

    String path =
        PLACEHOLDER
            .matcher(
                address
                    .substring(method.length() + 1)
                    .replace("v2/schemas/{element}", "v2/schemas/image"))
            .replaceAll((MatchResult part) ->
                Objects.requireNonNull(values.get(part.group(1)), part.group()));
    int query = path.indexOf('?');
    boolean isForm = method.equals("POST") && !path.matches("/(api|image)/.*");
    String type =
        isForm
            ? "application/x-www-form-urlencoded"
            : method.equals("PATCH") && path.startsWith("/image")
                ? "application/openstack-images-v2.1-json-patch"
                : path.startsWith("/api/uploads")
                    ? "application/offset+octet-stream"
                    : "application/octet-stream";
    HttpResponse<String> response =
        send(
            caller,
            method,
            isForm && query > 0 ? path.substring(0, query) : path,
            isForm && query > 0 ? path.substring(query + 1) : body(method, path),
            "Content-Type",
            type,
            "Upload-Length",
            "5",
            "Upload-Offset",
            "0");
    boolean isRefused =
        Set.of(401, 403, 404).contains(response.statusCode())
            || response.headers().firstValue("Location").orElse("").startsWith("/login")
            || REFUSALS.stream().anyMatch(response.body()::contains)
            || NO_TOKEN.matcher(response.body()).find();
    boolean lacksManual = response.body().contains("not part of the installed manual");
    if ((isRefused && !lacksManual) == isAllowed) {
      violations.add(caller + ": " + address + ": " + response.statusCode() + text(response));
    }
  }

  private static String text(HttpResponse<String> response) {
    String text = response.body().replaceAll("(?s)^.*<h1>|<[^>]*>|\\s+", " ");
    return text.substring(0, Math.min(text.length(), 200));
  }

  private static String body(String method, String path) {
    if (method.equals("GET")) {
      return "";
    }
    if (!path.startsWith("/image/")) {
      return "x";
    }
    return method.equals("PATCH")
        ? "[{\"op\":\"replace\",\"path\":\"/name\",\"value\":\"x\"}]"
        : path.endsWith("/import")
            ? "{\"method\":{\"name\":\"glance-direct\"}}"
            : "{\"namespace\":\"other\",\"name\":\"x\",\"member\":\"p\",\"status\":\"accepted\"}";
  }

  /** A snapshot of everything that a request could change. */
  private List<String> state() throws Exception {
    List<String> state = new ArrayList<>();
    library.log(null, null).forEach(entry -> state.add(entry.toString()));
    ServiceFiles files = LocalServices.of(library).serviceFiles();
    for (String folder : List.of("jobs/", "uploads/", "glance/")) {
      state.addAll(files.list(folder));
    }
    state.add(String.valueOf(files.read("accounts")));
    state.add(String.valueOf(files.read("glance-definitions")));
    try (AccountService accounts = Accounts.of(library)) {
      accounts.tokens().forEach(token -> state.add(token.id()));
    }
    return state;
  }
}
