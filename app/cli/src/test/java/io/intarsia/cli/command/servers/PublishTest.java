package io.intarsia.cli.command.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.archive.TarFile;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code publish} makes readable without a login, and for how long. */
@Tag("slow")
class PublishTest {
  @TempDir Path home;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);

  /** By version, the registry's routes by digest that were readable at some time. */
  private final Map<Integer, Set<String>> digestRoutes = new HashMap<>();

  private final Map<String, HttpResponse<byte[]>> responsesForMissing = new HashMap<>();

  private LocalServices library;
  private LibraryServer server;

  @BeforeEach
  void serve() throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve(".intarsia"), 1 << 16));
    var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var settings = new ServerSettings(null, any, null, null, List.of());
    server = LibraryServer.start(library, settings, _ -> null, log::add, log::add);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
    library.close();
  }

  @Test
  void checkInRefusesAnInvalidBoxVersionAndReportsARepeatedOne() throws IOException {
    Path box = Files.write(home.resolve("box"), TestBox.around(disk(1 << 16)));
    String checkIn = "checkin " + box + " web --message box_version=";
    assertThat(failure(checkIn + "v3.0")).contains("invalid box_version");
    assertThat(failure(checkIn + "3.0_rc1")).contains("invalid box_version");
    assertThat(run(checkIn + "3.0").err()).doesNotContain("box_version");
    assertThat(run(checkIn + "3.0").err()).contains("Vagrant will list the new version as 3.0.0.2");
  }

  private Run run(String words) {
    return Run.good(home, words.split(" "));
  }

  private String failure(String words) {
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).isNotZero();
    return run.err();
  }

  private byte[] disk(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }

  private byte[] checkIn(String words) throws IOException {
    byte[] bytes = disk(1 << 16);
    byte[] file = words.contains("--keep-file") ? bytes : TestBox.around(bytes);
    run("checkin " + Files.write(home.resolve("disk"), file) + " " + words);
    return bytes;
  }

  private void backUp(String name) throws IOException {
    var disk = new GivenMachine.Disk(new MemorySource("vda", disk(1 << 16)), 512, null);
    String disks = "<backup><disk target='vda'/><disk target='vdb'/></backup>";
    var files = List.of(new Attachment("backup.xml", disks.getBytes(UTF_8)));
    library.checkIn(
        new GivenMachine(List.of(disk, disk), files, null),
        CheckInRequest.builder(name).build(),
        Progress.none());
  }

  private HttpResponse<byte[]> send(String method, String path, String... headers)
      throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    request.method(method, HttpRequest.BodyPublishers.noBody());
    return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
    return send("GET", path, headers);
  }

  /**
   * The readable versions. On every route, all others must be indistinguishable from a missing
   * image.
   */
  private List<Integer> readable(String name) throws Exception {
    List<Integer> found = new ArrayList<>();
    for (int version = 1; version <= 5; version++) {
      if (get("/files/%s/%d/SHA256SUMS".formatted(name, version)).statusCode() == 200) {
        found.add(version);
        rememberDigests(name, version);
        continue;
      }
      assertNotInRegistry(name, "manifests/" + version);
      for (String route : digestRoutes.getOrDefault(version, Set.of())) {
        assertNotInRegistry(name, route);
      }
      for (String route :
          List.of(
              "/files/%s/%d/",
              "/files/%s/%d/SHA256SUMS", "/files/%s/%d/web-%<d.raw", "/vagrant/%s/%d.box")) {
        var missing = missing(route.formatted("missing", version));
        var answer = get(route.formatted(name, version));
        assertThat(answer.statusCode()).isEqualTo(missing.statusCode()).isEqualTo(404);
        assertThat(answer.body()).isEqualTo(missing.body());
      }
    }
    if (found.isEmpty()) {
      assertNotInRegistry(name, "tags/list");
      assertNotInRegistry(name, "manifests/latest");
      assertThat(get("/vagrant/" + name).body()).isEqualTo(get("/vagrant/a/missing").body());
    }
    return found;
  }

  /** The response for an image that never exists, which is requested once for each path. */
  private HttpResponse<byte[]> missing(String path, String... headers) throws Exception {
    HttpResponse<byte[]> response = responsesForMissing.get(path);
    if (response == null) {
      response = get(path, headers);
      responsesForMissing.put(path, response);
    }
    return response;
  }

  private HttpResponse<byte[]> pull(String name, String route) throws Exception {
    return get("/v2/" + name + "/" + route, "Authorization", "Bearer anonymous");
  }

  private void rememberDigests(String name, int version) throws Exception {
    var manifest = pull(name, "manifests/" + version);
    assertThat(manifest.statusCode()).isEqualTo(200);
    Set<String> routes = digestRoutes.computeIfAbsent(version, _ -> new HashSet<>());
    routes.add("manifests/sha256:" + sha256(manifest.body()));
    for (JsonNode digest : JsonMapper.shared().readTree(manifest.body()).findValues("digest")) {
      routes.add("blobs/" + digest.asString());
    }
  }

  private void assertNotInRegistry(String name, String route) throws Exception {
    var missing = missing("/v2/missing/" + route, "Authorization", "Bearer anonymous");
    var answer = pull(name, route);
    assertThat(answer.statusCode()).isEqualTo(missing.statusCode()).isEqualTo(404);
    assertThat(answer.body()).isEqualTo(missing.body());
  }

  private String link(String words) {
    String url = Run.json(home, ("publish --secret " + words).split(" ")).get("url").asString();
    return url.split("/", -1)[4];
  }

  private static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(MessageDigests.sha256().digest(bytes));
  }

  @Test
  void filesMatchTheirChecksumsAndSupportRanges() throws Exception {
    byte[] disk = checkIn("web --keep-file");
    JsonNode published = Run.json(home, "publish", "web", "--url", "https://images.test/");
    assertThat(published.get("url").asString())
        .isEqualTo("https://images.test/files/web/1/web-1.qcow2");
    String sums = new String(get("/files/web/1/SHA256SUMS").body(), UTF_8);
    assertThat(sums).hasLineCount(3).contains(published.get("sha256").asString() + "  web-1.qcow2");
    for (String file : List.of("web-1.qcow2", "web-1.raw", "web-1.original.raw")) {
      assertThat(sums).contains(sha256(get("/files/web/1/" + file).body()) + "  " + file + "\n");
    }
    String raw = "/files/web/1/web-1.raw";
    var head = send("HEAD", raw).headers();
    assertThat(head.firstValue("Content-Length")).hasValue("65536");
    assertThat(head.firstValue("Cache-Control")).hasValue("no-cache");
    assertThat(head.firstValue("Content-Disposition").orElseThrow()).contains("web-1.raw");
    String tag = head.firstValue("ETag").orElseThrow();
    assertThat(get(raw, "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(get(raw, "Range", "bytes=5-9", "If-Range", tag).body())
        .isEqualTo(Arrays.copyOfRange(disk, 5, 10));
    assertThat(get("/files/web/default/web-default.raw").headers().firstValue("Location"))
        .hasValue("../1/web-1.raw");

    run("rename web old");
    byte[] other = checkIn("web");
    run("publish web");
    assertThat(get(raw, "If-None-Match", tag).body()).isEqualTo(other);
    assertThat(get(raw, "Range", "bytes=5-9", "If-Range", tag).body()).isEqualTo(other);
  }

  private static String header(HttpResponse<byte[]> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  /** Waits until the modification time is in the past, so that the server reports it exactly. */
  private String lastModified(String path) throws Exception {
    while (true) {
      var head = send("HEAD", path);
      String modified = header(head, "Last-Modified");
      if (time(modified).plusSeconds(1).isBefore(time(header(head, "Date")))) {
        return modified;
      }
      Thread.sleep(200);
    }
  }

  private static Instant time(String date) {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
  }

  @Test
  void conditionalRequestsFollowRfc9110() throws Exception {
    checkIn("web");
    run("publish web");
    for (String path :
        List.of("/files/web/1/web-1.raw", "/files/web/1/SHA256SUMS", "/vagrant/web/1.box")) {
      String date = lastModified(path);
      var whole = get(path);
      String tag = header(whole, "ETag");
      String past = "Sat, 01 Jan 2000 00:00:00 GMT";
      String cases =
          """
          304 If-None-Match|"other", W/TAG
          304 If-Modified-Since|DATE
          304 If-Modified-Since|NOW
          200 If-Modified-Since|PAST
          200 If-Modified-Since|Fri, 01 Jan 2100 00:00:00 GMT
          200 If-Modified-Since|yesterday
          200 If-None-Match|"other"|If-Modified-Since|DATE
          412 If-Match|W/TAG
          412 If-Unmodified-Since|PAST
          200 If-Unmodified-Since|DATE
          200 If-Match|TAG|If-Unmodified-Since|PAST
          206 Range|BYTES=0-99999999999999999999|If-Range|DATE
          200 Range|bytes=1-2|If-Range|NOW
          200 Range|bytes=1-2|If-Range|W/TAG
          304 Range|bytes=1-2|If-None-Match|TAG
          416 Range|bytes=99999999999999999999-
          416 Range|bytes=-0
          """;
      for (String line : cases.lines().toList()) {
        String headers =
            line.substring(4)
                .replace("DATE", date)
                .replace("NOW", header(whole, "Date"))
                .replace("PAST", past)
                .replace("TAG", tag);
        var answer = get(path, headers.split("\\|", -1));
        assertThat(answer.statusCode()).as(line).hasToString(line.substring(0, 3));
        if (answer.statusCode() == 304) {
          for (String name : List.of("Content-Length", "ETag", "Cache-Control", "Vary")) {
            assertThat(header(answer, name)).as(name).isNotEmpty().isEqualTo(header(whole, name));
          }
        }
      }
      assertThat(send("HEAD", path, "Range", "bytes=1-2").statusCode()).isEqualTo(200);
      assertThat(header(send("PUT", path), "Allow")).isEqualTo("GET, HEAD");
    }
    assertThat(header(get("/files/" + link("web") + "/1/web-1.raw"), "Cache-Control"))
        .isEqualTo("private, no-cache");
  }

  @Test
  void treatsAnOlderFileAtTheSameUrlAsModified() throws Exception {
    byte[] other = checkIn("other");
    byte[] first = checkIn("web");
    run("publish web");
    checkIn("web");
    String date = lastModified("/files/web/2/web-2.raw");
    run("default web 1");
    assertThat(get("/files/web/1/web-1.raw", "If-Modified-Since", date).body()).isEqualTo(first);
    date = lastModified("/files/web/1/web-1.raw");
    run("rename web old");
    run("rename other web");
    run("publish web");
    assertThat(get("/files/web/1/web-1.raw", "If-Modified-Since", date).body()).isEqualTo(other);
  }

  @Test
  void allDisksAreListedAndLinkedFromAPage() throws Exception {
    backUp("web");
    assertThat(run("publish web --allow-backups").text()).contains("/files/web/1/web-1-d1.qcow2");
    JsonNode published = Run.json(home, "publish", "web", "--allow-backups", "--secret");
    String page = URI.create(published.get("page").asString()).getPath();
    assertThat(published.get("disks")).hasSize(2);
    for (JsonNode disk : published.get("disks")) {
      String file = URI.create(disk.get("url").asString()).getPath();
      assertThat(sha256(get(file).body())).isEqualTo(disk.get("sha256").asString());
      assertThat(new String(get(page).body(), UTF_8))
          .contains("href=\"" + file)
          .doesNotContain("vdb");
    }
    for (String path :
        List.of("/files/web", "/files/web/", "/files/web/1", "/files/web/default/")) {
      assertThat(URI.create(path).resolve(header(get(path), "Location"))).hasPath("/files/web/1/");
    }
    run("unpublish web --link public");
    assertThat(get("/files/web/1/").statusCode()).isEqualTo(404);
    assertThat(get(page).statusCode()).isEqualTo(200);
  }

  @Test
  void secretCatalogUsesTheNameThatVagrantExpects() throws Exception {
    checkIn("web");
    String catalog =
        run("publish web --secret").text().replaceFirst("(?s).*(/vagrant/.*?)'.*", "$1");
    assertThat(JsonMapper.shared().readTree(get(catalog).body()).get("name").asString())
        .isEqualTo("web");
  }

  @Test
  void publishingAnImageExposesOnlyItsDefaultVersions() throws Exception {
    checkIn("web");
    checkIn("web");
    run("access web --grant @everybody:read");
    assertThat(readable("web")).isEmpty();
    run("publish web");
    checkIn("web");
    checkIn("web --keep-default");
    checkIn("web --keep-default");
    run("default web 5");
    assertThat(readable("web")).containsExactly(2, 3, 5);
    run("publish web");
    run("remove web@2");
    run("undelete web@2");
    assertThat(readable("web")).containsExactly(3, 5);
    assertThat(failure("unpublish web@5")).contains("version 5 is the default", "intarsia default");
    run("unpublish web@3");
    run("publish web@1");
    assertThat(readable("web")).containsExactly(1, 5);
    assertThat(run("publish").text()).containsPattern("web +public +never +yes +5");
    run("unpublish web");
    assertThat(readable("web")).isEmpty();
    assertThat(failure("unpublish web")).contains("no matching publication");
  }

  @Test
  void removalDoesNotExposeAnOlderVersion() throws Exception {
    checkIn("web");
    checkIn("web");
    run("publish web");
    run("remove web@2");
    assertThat(readable("web")).isEmpty();
    checkIn("web --keep-default"); // pins version 1, which is already the default
    assertThat(readable("web")).isEmpty();
    run("default web 3");
    checkIn("web");
    run("remove web@3");
    assertThat(readable("web")).isEmpty();
    checkIn("web");
    assertThat(readable("web")).containsExactly(5);
    run("remove web@5");
    run("undelete web@5");
    assertThat(readable("web")).isEmpty();
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(plain);
    }
    return packed.toByteArray();
  }

  @Test
  void announcesAKeptFileAndNamesItByItsFormat() throws Exception {
    byte[] disk = disk(1 << 16);
    TarFile archive = new TarFile();
    archive.add("disk.raw", 0644, 0, new MemorySource("disk", disk));
    ByteSource whole = archive.finish();
    byte[] tar = whole.read(0, (int) whole.size());
    var originals =
        Map.of(
            "tar",
            tar,
            "tar.gz",
            gzip(tar),
            "raw.gz",
            gzip(disk),
            "box",
            gzip(TestBox.around(disk)));
    for (var each : originals.entrySet()) {
      String name = each.getKey();
      run("checkin --keep-file " + Files.write(home.resolve("disk"), each.getValue()) + " " + name);
      Run published = Run.at(home, "publish", name);
      String path = "/files/%1$s/1/%1$s-1.original.%1$s".formatted(name);
      assertThat(published.text()).contains(path + "\n");
      assertThat(published.err()).contains("is published too");
      assertThat(get(path).body()).isEqualTo(each.getValue());
    }
  }

  @Test
  void theDefaultChecksumsUseTheDefaultNames() throws Exception {
    byte[] disk = checkIn("web --keep-file");
    run("publish web");
    assertThat(new String(get("/files/web/default/SHA256SUMS").body(), UTF_8))
        .contains(sha256(disk) + "  web-default.raw\n", "web-default.original.raw\n")
        .doesNotContain("web-1");
  }

  @Test
  void revokesALinkBySecretOrUrl() throws Exception {
    checkIn("web");
    String kept = link("web");
    for (String form : List.of("%s", "https://images.test/files/%s/1/web-1.qcow2")) {
      String link = link("web");
      run("unpublish web --link " + form.formatted(link));
      assertThat(readable(link)).isEmpty();
    }
    assertThat(readable(kept)).containsExactly(1);
  }

  @Test
  void publishFailsIfTheImageIsRenamedMeanwhile() throws Exception {
    checkIn("web");
    var renamed = new AtomicBoolean();
    InvocationHandler rename = (_, _, _) -> renamed.getAndSet(true) ? null : run("rename web old");
    Class<?>[] type = {Progress.class};
    var progress = (Progress) Proxy.newProxyInstance(getClass().getClassLoader(), type, rename);
    var request = new PublishService.Request(new ImageReference("web", null), false, 0, false);
    assertThatThrownBy(() -> library.publishing().publish(request, progress))
        .hasMessageContaining("the image was renamed");
    assertThat(Run.json(home, "publish")).isEmpty();
  }

  /** No request is made between the changes, so they must be detected from the records. */
  @Test
  void renameOwnerChangeAndRemovalEndAPublicationPermanently() throws Exception {
    String owner = Principal.ofProcess().name();
    checkIn("web");
    for (String changes :
        List.of(
            "rename web old,rename old web",
            "access web --owner anna.test,access web --owner " + owner,
            "remove web@1,undelete web@1")) {
      run("publish web");
      run("publish web@1");
      String link = link("web");
      Stream.of(changes.split(",")).forEach(this::run);
      assertThat(readable("web")).as(changes).isEmpty();
      assertThat(readable(link)).as(changes).isEmpty();
    }
    run("publish web");
    Path other = home.resolve("other");
    Libraries.create(other, 1 << 16).close();
    run("push web " + other);
    assertThat(Run.json(home, "--store", other.toString(), "publish")).isEmpty();
    checkIn("web");
    run("remove web --all --purge");
    run("gc");
    checkIn("web");
    assertThat(readable("web")).isEmpty();
  }

  @Test
  void secretLinksExpireCanBeRevokedAndAreNeverLoggedOrStored() throws Exception {
    checkIn("web");
    checkIn("web");
    String kept = link("web@1 --expires 1h");
    String revoked = link("web");
    assertThat(readable("web")).isEmpty();
    assertThat(readable(kept)).containsExactly(1);
    assertThat(readable(revoked)).containsExactly(2);
    run("unpublish web --link " + Run.json(home, "publish").get(1).get("link").asString());
    assertThat(readable(revoked)).isEmpty();
    assertThat(readable(kept)).containsExactly(1);
    var past = new PublishService.Request(new ImageReference("web", null), true, -1, false);
    assertThat(readable(library.publishing().publish(past, Progress.none()).name())).isEmpty();
    get("/no/such/page/" + kept);
    assertThat(String.join("\n", log))
        .contains("/files/link-.../1/SHA256SUMS 200")
        .doesNotContain(kept.substring(5), revoked.substring(5));
    String stored = String.valueOf(LocalServices.of(library).serviceFiles().read("publications"));
    assertThat(new String(Base64.getMimeDecoder().decode(stored), ISO_8859_1))
        .contains(sha256(kept.getBytes(UTF_8)))
        .doesNotContain(kept.substring(5));
  }

  @Test
  void requiresConfirmationToPublishBackups() throws Exception {
    checkIn("web");
    run("publish web");
    backUp("web");
    assertThat(readable("web")).containsExactly(1);
    assertThat(get("/files/web/default/SHA256SUMS").statusCode()).isEqualTo(404);
    assertThat(failure("publish web@2")).contains("--allow-backups");
    run("publish web --allow-backups");
    backUp("web");
    assertThat(readable("web")).containsExactly(1, 2, 3);
    assertThat(get("/files/web/3/web-3-d1.qcow2").statusCode()).isEqualTo(200);
    assertThat(get("/files/web/3/backup.xml").statusCode()).isEqualTo(404);
    assertThat(get("/api/images/web/3").statusCode()).isEqualTo(401);
  }

  @Test
  void anAdministratorCanDisablePublishing() throws Exception {
    checkIn("web");
    run("publish web");
    String link = link("web");
    run("publish --disable");
    assertThat(readable("web")).isEmpty();
    assertThat(readable(link)).isEmpty();
    assertThat(failure("publish web")).contains("disabled");
    run("publish --enable");
    assertThat(readable("web")).containsExactly(1);
  }

  @Test
  void adminPermissionDoesNotAllowPublishing() throws Exception {
    checkIn("web");
    library.changeAccess("web", List.of(new AccessGrant("anna.test", AccessRight.ADMIN)));
    var request = new PublishService.Request(new ImageReference("web", null), false, 0, false);
    try (LocalServices anna = library.forUser(new Principal("anna.test", Set.of(), false))) {
      assertThatThrownBy(() -> anna.publishing().publish(request, Progress.none()))
          .hasMessageContaining("owner");
    }
  }

  @Test
  void damageAbortsADownload() throws Exception {
    // Publishing reads the version, and would leave its frames in this process's cache.
    checkIn("web");
    run("publish web");
    run("checkin " + Files.write(home.resolve("disk"), disk(8 << 20)) + " web");
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (file.toString().endsWith(".pack") && Files.size(file) > 8 << 20) {
          byte[] bytes = Files.readAllBytes(file);
          Arrays.fill(bytes, 5 << 20, 7 << 20, (byte) 0);
          Files.delete(file);
          Files.write(file, bytes);
        }
      }
    }
    String raw = "/files/web/2/web-2.raw";
    assertThatThrownBy(() -> get(raw)).isInstanceOf(IOException.class);
    var range = get(raw, "Range", "bytes=6000000-6000100");
    assertThat(range.statusCode()).isEqualTo(500);
    assertThat(new String(range.body(), UTF_8)).doesNotContain("pack");
  }
}
