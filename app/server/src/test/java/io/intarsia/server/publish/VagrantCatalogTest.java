package io.intarsia.server.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.image.archive.TarFile;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The catalog's names, versions and access. interop/publish.sh runs Vagrant itself. */
class VagrantCatalogTest {
  @TempDir Path home = Path.of("");
  private final HttpClient client = HttpClient.newHttpClient();
  private LocalServices library;
  private LibraryServer server;

  @BeforeEach
  void start() throws Exception {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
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

  @Test
  void listsPublishedBoxesUnderTheRequestedName() throws Exception {
    checkIn("team-base", "private words, box_version=202407.22.0.", "Vagrantfile");
    checkIn("team-base", "not published", "Vagrantfile");
    checkIn("base", "private words", "Vagrantfile");
    publish("team-base@1");
    publish("base");

    JsonNode catalog = catalog("team/base");
    assertThat(catalog.toString()).doesNotContain("private");
    assertThat(catalog.get("name").asString()).isEqualTo("team/base");
    assertThat(catalog.findValuesAsString("version")).containsExactly("202407.22.0");
    JsonNode provider = catalog.at("/versions/0/providers/0");
    assertThat(provider.get("name").asString()).isEqualTo("libvirt");
    assertThat(provider.get("url").asString()).isEqualTo(url("team/base/1.box"));
    assertThat(provider.get("architecture").asString()).isEqualTo("arm64");
    assertThat(provider.get("default_architecture").asBoolean()).isTrue();
    byte[] sha256 = MessageDigests.sha256().digest(get("team/base/1.box").body());
    assertThat(provider.get("checksum").asString()).isEqualTo(HexFormat.of().formatHex(sha256));
    assertMissing("team/base/2.box");

    assertThat(catalog("base").findValuesAsString("version")).containsExactly("1");
    assertThat(get("base/1.box").statusCode()).isEqualTo(200);
    assertMissing("other/base");

    assertThat(statusWith("issued-elsewhere", "team/base/1.box")).isEqualTo(200);
    assertThat(statusWith("issued-elsewhere", "team/base/2.box")).isEqualTo(404);
    assertThat(statusWith("intarsia_revoked", "team/base/1.box")).isEqualTo(401);
  }

  @Test
  void versionsAreUniqueAndSurviveRemovals() throws Exception {
    for (String message :
        List.of("box_version=2.1", "patched", "box_version=2.01.0", "box_version=3.0.0")) {
      checkIn("base", message, "Vagrantfile");
    }
    checkIn("base", "a patch of the old release", "Vagrantfile", ImageReference.parse("base@2"));
    for (int version = 1; version <= 5; version++) {
      publish("base@" + version);
    }
    assertThat(catalog("base").findValuesAsString("version"))
        .containsExactly("2.1", "2.1.0.2", "2.01.0.3", "3.0.0", "2.1.0.5");

    library.remove(ImageReference.parse("base@1"), false);
    checkIn("base", "box_version=2.1", "Vagrantfile");
    publish("base@6");
    assertThat(catalog("base").findValuesAsString("version"))
        .containsExactly("2.1.0.2", "2.01.0.3", "3.0.0", "2.1.0.5", "2.1.0.6");
  }

  @Test
  void aWithdrawnVersionIsUnpublishedAndUnlistedUntilItIsReleasedAgain() throws Exception {
    checkIn("base", "good", "Vagrantfile");
    publish("base");
    checkIn("base", "bad", "Vagrantfile");
    publish("base@2");
    library.setDefault("base", 1);
    assertMissing("base/2.box");
    assertThat(library.publishing().list()).hasSize(1);

    publish("base@2");
    assertThat(get("base/2.box").statusCode()).isEqualTo(200);
    assertThat(catalog("base").findValuesAsString("version")).containsExactly("1");
    library.publishing().unpublish(ImageReference.parse("base@2"), null);

    library.setDefault("base", 2);
    assertThat(catalog("base").findValuesAsString("version")).containsExactly("1", "2");
  }

  @Test
  void returns404ForUnpublishedBoxesAndOtherImages() throws Exception {
    checkIn("private", "", "Vagrantfile");
    checkIn("vm", "", "domain.xml");
    publish("vm");
    for (String path : List.of("private", "private/1.box", "vm", "vm/1.box", "a", "a%22/vm", "")) {
      assertMissing(path);
    }
  }

  private void checkIn(String name, String message, String member) throws Exception {
    checkIn(name, message, member, null);
  }

  private void checkIn(String name, String message, String member, @Nullable ImageReference parent)
      throws Exception {
    TarFile tar = new TarFile();
    tar.add(
        "metadata.json", 0644, 0, text("{\"provider\": \"libvirt\", \"architecture\": \"arm64\"}"));
    tar.add(member, 0644, 0, text(message));
    tar.add("box.img", 0644, 0, text("x".repeat(8192)));
    ByteSource box = tar.finish();
    Path file = Files.write(home.resolve("box"), box.read(0, (int) box.size()));
    var request =
        CheckInRequest.builder(name)
            .file(file)
            .message(message)
            .release(ReleaseRequest.NONE.replacing())
            .build();
    library.checkIn(request.withDerivedFrom(parent), Progress.none());
  }

  private static ByteSource text(String text) {
    return new MemorySource("text", text.getBytes(StandardCharsets.UTF_8));
  }

  private void publish(String image) throws Exception {
    var request = new PublishService.Request(ImageReference.parse(image), false, 0, false);
    library.publishing().publish(request, Progress.none());
  }

  private String url(String path) {
    return "http://127.0.0.1:" + server.port() + "/vagrant/" + path;
  }

  private HttpResponse<byte[]> get(String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url(path))).build();
    return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  private int statusWith(String token, String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url(path)));
    request.header("Authorization", "Bearer " + token);
    return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private JsonNode catalog(String name) throws Exception {
    HttpResponse<byte[]> response = get(name);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
    return JsonMapper.shared().readTree(response.body());
  }

  private void assertMissing(String path) throws Exception {
    HttpResponse<byte[]> response = get(path);
    assertThat(response.statusCode()).as(path).isEqualTo(404);
    assertThat(response.body()).isEqualTo(get("no/such").body());
  }
}
