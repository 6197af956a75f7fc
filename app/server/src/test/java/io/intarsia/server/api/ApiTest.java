package io.intarsia.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP API, which returns the commands' JSON documents, as its clients see it. */
class ApiTest {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final String JSON = "application/json";

  /** A request for each address of the API, in an order in which all of them succeed. */
  private static final List<String> EXAMPLES =
      List.of(
          "GET openapi.json",
          "POST images/{image}: images/disk?message=second",
          "GET images",
          "GET images/{image}: images/disk",
          "GET images/{image}/{version}: images/disk/latest",
          "GET images/{image}/{version}/disks/{disk}: images/disk/1/disks/0",
          "GET images/{image}/{version}/digest: images/disk/1/digest?disk=0",
          "GET images/{image}/{version}/packages: images/disk/default/packages",
          "GET images/{image}/{version}/sbom: images/disk/1/sbom?format=spdx",
          "GET images/{image}/{version}/provenance: images/disk/1/provenance",
          "GET images/{image}/{version}/similarity: images/disk/1/similarity",
          "GET images/{image}/{version}/changes/{other}/{to}: images/disk/1/changes/disk/2",
          "GET images/{image}/{version}/changed-lines/{other}/{to}:"
              + " images/disk/1/changed-lines/disk/2",
          "GET images/{image}/{version}/changed-packages/{other}/{to}:"
              + " images/disk/1/changed-packages/disk/2",
          "GET images/{image}/{version}/files/{path}: images/disk/1/files/etc?R=true",
          "GET images/{image}/{version}/content/{path}: images/disk/1/content/etc/link",
          "GET images/{image}/{version}/tar/{path}: images/disk/1/tar/etc",
          "POST images/{image}/{version}/reindex: images/disk/1/reindex",
          "GET files: files?glob=os*&i&default-only=false",
          "GET packages",
          "GET packages/search: packages/search?package=dash%3E0&package=d*",
          "GET similarity: similarity?image=disk%401&image=disk%402",
          "GET outdated",
          "GET backups: backups?max-age=2d",
          "GET log: log?since=2020-01-01",
          "GET images/{image}/log: images/disk/log",
          "GET images/{image}/access: images/disk/access",
          "PUT images/{image}/access: images/disk/access?grant=bert:read&grant=%40web:write&force=true",
          "PUT images/{image}/description: images/disk/description?text=a+disk",
          "PUT images/{image}/labels: images/disk/labels?label=team%3Dweb&label=a%3Db",
          "PUT images/{image}/default/{version}: images/disk/default/1",
          "PUT images/{image}/lock: images/disk/lock?mine=true&reason=a+test",
          "DELETE images/{image}/lock: images/disk/lock",
          "PUT images/{image}/{version}/protection: images/disk/1/protection",
          "DELETE images/{image}/{version}/protection: images/disk/1/protection",
          "POST live/{live}: live/vm?image=disk%401",
          "GET live",
          "POST live/{live}/commit: live/vm/commit",
          "DELETE live/{live}: live/vm",
          "GET stats",
          "GET config",
          "DELETE images/{image}/{version}: images/disk/2?dry-run=true",
          "DELETE images/{image}: images/disk?keep-last=1",
          "GET removed",
          "GET images/{image}/removed: images/disk/removed",
          "PUT images/{image}/name/{name}: images/disk/name/other",
          "POST gc",
          "POST verify: verify?quick",
          "POST optimize: optimize?image=other",
          "GET jobs",
          "GET jobs/{job}: jobs/JOB",
          "GET jobs/{job}/log: jobs/JOB/log?from=1",
          "DELETE jobs/{job}: jobs/JOB",
          "GET users",
          "POST tokens: tokens?purpose=a+test&read-only=true&expires=1d",
          "GET tokens",
          "DELETE tokens/{token}: tokens/TOKEN",
          "OPTIONS uploads",
          "POST uploads",
          "PATCH uploads/{upload}: uploads/UPLOAD",
          "GET uploads/{upload}: uploads/UPLOAD",
          "DELETE uploads/{upload}: uploads/UPLOAD",
          "POST pictures");

  private static final List<String> LOG = new CopyOnWriteArrayList<>();

  @TempDir static Path home;
  private static LocalServices library;
  private static LibraryServer server;
  private final HttpClient client = HttpClient.newHttpClient();

  @BeforeAll
  static void start() throws Exception {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    library.checkIn(CheckInRequest.of(image(), "disk"), Progress.none());
    library
        .backups()
        .report(
            new BackupAttempt(
                "vm", new UUID(0, 1) + "", "host", "disk", 1, "full", List.of(), null, 0, 0));
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account("anna", Set.of(), true, false, null), null);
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
            _ -> new Principal("anna"),
            LOG::add,
            null);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    library.close();
  }

  private static Path image() throws Exception {
    Path tree = Files.createDirectories(home.resolve("tree/etc"));
    byte[] noise = new byte[900_000];
    new Random(1).nextBytes(noise);
    Files.write(tree.resolve("noise"), noise);
    Files.createSymbolicLink(tree.resolve("link"), Path.of("noise"));
    Files.writeString(tree.resolve("os-release"), "ID=debian");
    Path dpkg = Files.createDirectories(home.resolve("tree/var/lib/dpkg"));
    Files.writeString(dpkg.resolve("status"), "Package: dash\nVersion: 0.5.12-2\n");
    Path image = home.resolve("disk.raw");
    ProcessBuilder builder =
        new ProcessBuilder(
            "mke2fs", "-q", "-F", "-t", "ext4", "-d", home.resolve("tree") + "", image + "", "8m");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    return image;
  }

  private HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .method(method, BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
    return send("GET", path, new byte[0], headers);
  }

  private static String text(HttpResponse<byte[]> answer) {
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  private JsonNode awaitJob(String location) throws Exception {
    JsonNode job;
    do {
      Thread.sleep(50);
      HttpResponse<byte[]> answer = get(location);
      assertThat(answer.statusCode()).as("%s %s", location, text(answer)).isEqualTo(200);
      job = MAPPER.readTree(answer.body());
    } while (!job.get("state").asString().equals("finished"));
    return job;
  }

  @Test
  void everyRouteRespondsAsTheOpenApiDescriptionSpecifies() throws Exception {
    HttpResponse<byte[]> description = get("/api/openapi.json");
    assertThat(description.statusCode()).as(text(description)).isEqualTo(200);
    JsonNode api = MAPPER.readTree(description.body());
    Set<String> untested = new TreeSet<>();
    api.get("paths")
        .properties()
        .forEach(path ->
            path.getValue()
                .propertyNames()
                .forEach(method ->
                    untested.add(
                        method.toUpperCase(java.util.Locale.ROOT)
                            + " "
                            + path.getKey().substring(5))));
    String job = "";
    String upload = "";
    String token = "";
    for (String example : EXAMPLES) {
      String[] parts = example.split(" |: ", -1);
      String operation = parts[0] + " " + parts[1];
      assertThat(untested.remove(operation)).as(operation).isTrue();
      String address =
          parts[parts.length - 1]
              .replace("JOB", job)
              .replace("UPLOAD", upload)
              .replace("TOKEN", token);
      HttpResponse<byte[]> answer =
          send(parts[0], "/api/" + address, body(operation), headers(operation));
      JsonNode described =
          api.get("paths").get("/api/" + parts[1]).get(parts[0].toLowerCase(java.util.Locale.ROOT));
      JsonNode response = described.get("responses").get(String.valueOf(answer.statusCode()));
      assertThat(response).as("%s: %s %s", example, answer, text(answer)).isNotNull();
      if (response.has("content")) {
        assertMatchesSchema(
            api, response.at("/content/application~1json/schema/$ref").asString(), answer);
      }
      if (operation.equals("POST tokens")) {
        token = MAPPER.readTree(answer.body()).get("id").asString();
      }
      String location = answer.headers().firstValue("Location").orElse("");
      if (location.startsWith("/api/jobs/")) {
        job = location.substring("/api/jobs/".length());
        assertThat(awaitJob(location).get("error").isNull()).as(operation).isTrue();
      } else if (!location.isEmpty()) {
        upload = location.substring("/api/uploads/".length());
      }
    }
    assertThat(untested).isEmpty();
    assertThat(LOG).isEmpty();
  }

  /** A resumed download never mixes versions. */
  @Test
  void supportsRangeAndConditionalRequests() throws Exception {
    byte[] disk = Files.readAllBytes(home.resolve("disk.raw"));
    library.checkIn(CheckInRequest.of(home.resolve("disk.raw"), "ranges"), Progress.none());
    String address = "/api/images/ranges/latest/disks/0";
    HttpResponse<byte[]> whole = get(address);
    assertThat(whole.body()).isEqualTo(disk);
    String tag = whole.headers().firstValue("ETag").orElseThrow();
    HttpResponse<byte[]> rest = get(address, "Range", "bytes=5000000-", "If-Range", tag);
    assertThat(rest.statusCode()).isEqualTo(206);
    assertThat(rest.body()).isEqualTo(Arrays.copyOfRange(disk, 5_000_000, disk.length));
    assertThat(get(address, "Range", "bytes=" + disk.length + "-").statusCode()).isEqualTo(416);
    for (String known : List.of(tag, "W/" + tag, "\"other\", " + tag, "*")) {
      assertThat(get(address, "If-None-Match", known).statusCode()).as(known).isEqualTo(304);
    }
    assertThat(get(address, "If-None-Match", "\"other\"").statusCode()).isEqualTo(200);
    assertThat(get(address, "If-Match", tag).statusCode()).isEqualTo(200);
    assertThat(get(address, "If-Match", "\"other\", W/" + tag).statusCode()).isEqualTo(412);
    HttpResponse<byte[]> head = send("HEAD", address, new byte[0]);
    assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(disk.length);
    byte[] noise = Files.readAllBytes(home.resolve("tree/etc/noise"));
    HttpResponse<byte[]> file =
        get("/api/images/ranges/1/content/etc/link", "Range", "bytes=-1000");
    assertThat(file.body()).isEqualTo(Arrays.copyOfRange(noise, noise.length - 1000, noise.length));
    disk[0] ^= 1;
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("other.raw"), disk), "ranges"), Progress.none());
    HttpResponse<byte[]> restarted = get(address, "Range", "bytes=5000000-", "If-Range", tag);
    assertThat(restarted.statusCode()).isEqualTo(200);
    assertThat(restarted.body()).isEqualTo(disk);
  }

  /**
   * Bytes received before the connection broke are not resent, and the upload becomes a version.
   */
  @Test
  void resumesAnInterruptedUpload() throws Exception {
    byte[] disk = Files.readAllBytes(home.resolve("disk.raw"));
    String length = String.valueOf(disk.length);
    HttpResponse<byte[]> created =
        send("POST", "/api/uploads", new byte[0], "Upload-Length", length);
    String address = created.headers().firstValue("Location").orElseThrow();
    int bytesBeforeDisconnect = 3_000_001;
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket
          .getOutputStream()
          .write(
              ("PATCH "
                      + address
                      + " HTTP/1.1\r\nHost: x\r\nUpload-Offset: 0\r\nContent-Length: "
                      + length
                      + "\r\nContent-Type: application/offset+octet-stream\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(disk, 0, bytesBeforeDisconnect);
    }
    String upload = address.substring("/api/uploads/".length());
    while (Files.size(home.resolve("store/tmp/uploads/" + upload)) < bytesBeforeDisconnect) {
      Thread.sleep(5);
    }
    assertThat(send("POST", "/api/images/sent?upload=" + upload, new byte[0]).statusCode())
        .isEqualTo(409);
    long offset =
        send("HEAD", address, new byte[0])
            .headers()
            .firstValueAsLong("Upload-Offset")
            .orElseThrow();
    assertThat(offset).isEqualTo(bytesBeforeDisconnect);
    String contentType = "application/offset+octet-stream";
    assertThat(
            send("PATCH", address, new byte[1], "Upload-Offset", "7", "Content-Type", contentType)
                .statusCode())
        .isEqualTo(409);
    send(
        "PATCH",
        address,
        Arrays.copyOfRange(disk, (int) offset, disk.length),
        "Upload-Offset",
        String.valueOf(offset),
        "Content-Type",
        contentType);
    HttpResponse<byte[]> job =
        send("POST", "/api/images/sent?message=resumed&upload=" + upload, new byte[0]);
    JsonNode ended = awaitJob(job.headers().firstValue("Location").orElseThrow());
    assertThat(ended.at("/result/image").asString()).as(ended.toString()).isEqualTo("sent");
    assertThat(get("/api/images/sent/1/disks/0").body()).isEqualTo(disk);
    assertThat(get(address).statusCode()).isEqualTo(404);
  }

  private static byte[] body(String operation) throws IOException {
    return switch (operation) {
      case "POST images/{image}" -> Files.readAllBytes(home.resolve("disk.raw"));
      case "POST pictures" -> samples();
      case "PATCH uploads/{upload}" -> new byte[3];
      default -> new byte[0];
    };
  }

  private static byte[] samples() throws IOException {
    Path key = home.resolve("key");
    io.intarsia.pictures.PictureKey.create(key);
    io.intarsia.pictures.Picture picture =
        new io.intarsia.pictures.Picture(
            16, 16, new byte[][] {new byte[256], new byte[64], new byte[64]});
    return new io.intarsia.pictures.Owner(io.intarsia.pictures.PictureKey.of(Files.readString(key)))
        .sense(picture, 50)
        .file();
  }

  private static String[] headers(String operation) {
    return switch (operation) {
      case "POST uploads" -> new String[] {"Upload-Length", "3"};
      case "PATCH uploads/{upload}" ->
          new String[] {"Upload-Offset", "0", "Content-Type", "application/offset+octet-stream"};
      default -> new String[0];
    };
  }

  private static void assertMatchesSchema(
      JsonNode api, String reference, HttpResponse<byte[]> answer) {
    String id = "https://example.org/api";
    SchemaRegistry registry =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            builder -> builder.schemas(Map.of(id, api.toString())));
    Schema schema = registry.getSchema(SchemaLocation.of(id + reference));
    assertThat(answer.headers().firstValue("Content-Type")).hasValue(JSON);
    assertThat(schema.validate(MAPPER.readTree(answer.body()))).as(text(answer)).isEmpty();
  }
}
