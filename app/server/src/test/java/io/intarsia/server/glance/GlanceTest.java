package io.intarsia.server.glance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The parts of the Image API that OpenStack's own tests do not cover: permissions, and images
 * created through other interfaces.
 */
class GlanceTest {
  private static final String ADMIN = "cloud:admin";
  private static final byte[] DATA = new byte[200_000];

  @TempDir static Path directory = Path.of("");
  private static Cloud cloud;

  @BeforeAll
  static void start() throws IOException {
    new Random(1).nextBytes(DATA);
    cloud = new Cloud(directory.resolve("store"));
  }

  @AfterAll
  static void stop() throws IOException {
    cloud.close();
  }

  private static byte[] file(String token, String id, String... headers) throws IOException {
    HttpResponse<byte[]> response =
        cloud.send(token, "GET", "/image/v2/images/" + id + "/file", "x/y", new byte[0], headers);
    return response.statusCode() == 404 ? new byte[0] : response.body();
  }

  @Test
  void storesAnUploadAsALibraryVersion() throws IOException {
    String id = cloud.image("p1:member", "{\"name\":\"My web!\",\"disk_format\":\"raw\"}", DATA);
    String name = "My-web-" + id.substring(0, 8);
    assertThat(cloud.library.image(name).owner()).isEqualTo("openstack/p1");
    assertThat(file("p1:member", id)).isEqualTo(DATA);
    assertThat(file("p1:member", id, "Range", "bytes=1000-1999"))
        .isEqualTo(Arrays.copyOfRange(DATA, 1000, 2000));
    HttpResponse<byte[]> pastEnd =
        cloud.send(
            "p1:member",
            "GET",
            "/image/v2/images/" + id + "/file",
            "x/y",
            new byte[0],
            "Range",
            "bytes=200000-");
    assertThat(pastEnd.statusCode()).isEqualTo(416);
    assertThat(pastEnd.headers().firstValue("Content-Range")).hasValue("bytes */200000");
    cloud.library.rename(name, "other");
    assertThat(file("p1:member", id)).isEqualTo(DATA);
    assertThat(cloud.status("p1:member", "DELETE", "images/" + id, "")).isEqualTo(204);
    assertThat(cloud.library.list()).noneMatch(image -> image.name().equals("other"));
  }

  @Test
  void mapsMembersAndVisibilityToLibraryPermissions() throws IOException {
    String id = cloud.image("p2:member", "{\"name\":\"shared\"}", DATA);
    String name = "shared-" + id.substring(0, 8);
    assertThat(file("p3:member", id)).isEmpty();
    cloud.sendJson("p2:member", "POST", "images/" + id + "/members", "{\"member\":\"p3\"}");
    assertThat(cloud.library.image(name).details().access())
        .isEqualTo(Map.of("openstack/p3", AccessRight.READ));
    assertThat(file("p3:member", id)).isEqualTo(DATA);
    assertThat(cloud.names("p3:member", "?visibility=shared&member_status=pending"))
        .containsExactly("shared");
    cloud.library.changeAccess(name, List.of(new AccessGrant("openstack/p3", null)));
    assertThat(file("p3:member", id)).isEmpty();
    cloud.sendJson(
        ADMIN,
        "PATCH",
        "images/" + id,
        "[{\"op\":\"replace\",\"path\":\"/visibility\",\"value\":\"community\"}]");
    assertThat(file("p4:member", id)).isEqualTo(DATA);
    assertThat(cloud.names("p4:member", "")).doesNotContain("shared");
    assertThat(cloud.names("p4:member", "?visibility=community")).containsExactly("shared");
  }

  @Test
  void servesImagesCheckedInOutsideGlance() throws IOException {
    Path disk = Files.write(directory.resolve("disk"), DATA);
    cloud.library.checkIn(CheckInRequest.of(disk, "debian"), Progress.none());
    assertThat(cloud.names("p5:member", "")).doesNotContain("debian");
    cloud.library.changeAccess("debian", List.of(new AccessGrant("@everybody", AccessRight.READ)));
    Map<String, ?> image = cloud.images("p5:member", "?name=debian").getFirst();
    String id = String.valueOf(image.get("id"));
    assertThat(image.get("size")).isEqualTo((long) DATA.length);
    assertThat(file("p5:member", id)).isEqualTo(DATA);
    cloud.library.rename("debian", "debian-12");
    assertThat(cloud.sendJson("p5:member", "GET", "images/" + id, "").get("name"))
        .isEqualTo("debian-12");
    assertThat(cloud.status("p5:member", "DELETE", "images/" + id, "")).isEqualTo(403);
  }

  /** Clients may choose IDs, and scripts choose consecutive ones. */
  @Test
  void separatesImagesWithTheSameNameAndIdPrefix() throws IOException {
    String id = "00000000-0000-0000-0000-00000000000";
    cloud.image("p8:member", "{\"name\":\"same\",\"id\":\"" + id + "1\"}", DATA);
    cloud.image("p8:member", "{\"name\":\"same\",\"id\":\"" + id + "2\"}", new byte[] {1});
    cloud.sendJson("p8:member", "POST", "images/" + id + "2/members", "{\"member\":\"p9\"}");
    assertThat(file("p9:member", id + "2")).containsExactly(1);
    assertThat(file("p9:member", id + "1")).isEmpty();
  }

  @Test
  void anImageEndsWithItsVersion() throws IOException {
    String id = cloud.image("p8:member", "{\"name\":\"gone\"}", DATA);
    String name = "gone-" + id.substring(0, 8);
    Path disk = Files.write(directory.resolve("next"), new byte[] {1});
    cloud.library.checkIn(CheckInRequest.of(disk, name), Progress.none());
    cloud.library.remove(new ImageReference(name, 1), false);
    assertThat(cloud.status("p8:member", "GET", "images/" + id, "")).isEqualTo(404);
    assertThat(cloud.library.versions(name)).hasSize(1);
  }

  /** A client would mistake a single disk for the whole machine. */
  @Test
  void rejectsDownloadOfAMultiDiskImage() throws IOException {
    String disk = "<Disk ovf:diskId='%d' ovf:capacity='1048576'/>";
    String descriptor =
        "<?xml version='1.0'?><Envelope xmlns='http://schemas.dmtf.org/ovf/envelope/1'"
            + " xmlns:ovf='http://schemas.dmtf.org/ovf/envelope/1'><References/><DiskSection>"
            + disk.formatted(1)
            + disk.formatted(2)
            + "</DiskSection></Envelope>";
    Path file = Files.writeString(directory.resolve("two.ovf"), descriptor);
    cloud.library.checkIn(CheckInRequest.of(file, "two"), Progress.none());
    Object id = cloud.images(ADMIN, "?name=two").getFirst().get("id");
    assertThat(cloud.sendJson(ADMIN, "GET", "images/" + id + "/file", "").toString())
        .contains("two@1 has 2 disks");
  }

  @Test
  void readerRoleCannotModifyImages() throws IOException {
    String id = cloud.image("p10:member", "{\"name\":\"kept\"}", DATA);
    assertThat(file("p10:reader", id)).isEqualTo(DATA);
    String name = "[{\"op\":\"replace\",\"path\":\"/name\",\"value\":\"x\"}]";
    assertThat(cloud.status("p10:reader", "PATCH", "images/" + id, name)).isEqualTo(403);
    assertThat(cloud.status("p10:reader", "DELETE", "images/" + id, "")).isEqualTo(403);
    assertThat(cloud.status("p10:reader", "POST", "images", "{}")).isEqualTo(403);
    assertThat(cloud.names("p10:reader", "?owner=p10")).containsExactly("kept");
  }

  /** A qcow2 header whose backing file is on the host that opens the image. */
  private static byte[] qcow2WithBackingFile(String file) {
    byte[] name = file.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 << 18)
        .putInt(0x514649FB)
        .putInt(2)
        .putLong(512)
        .putInt(name.length)
        .putInt(16)
        .putLong(1 << 20)
        .putInt(0)
        .putInt(1)
        .putLong(1 << 16)
        .position(512)
        .put(name)
        .array();
  }

  @Test
  void rejectsImagesThatReferToHostFiles() throws IOException {
    byte[] vmdk = "# Disk DescriptorFile\nRW 8 FLAT \"/etc/shadow\" 0\n".getBytes(US_ASCII);
    for (byte[] data : List.of(qcow2WithBackingFile("/etc/shadow"), vmdk)) {
      for (String format : List.of("raw", "iso", "qcow2", "vmdk")) {
        String properties = "{\"disk_format\":\"" + format + "\",\"container_format\":\"bare\"}";
        assertThatThrownBy(() -> cloud.image("p11:member", properties, data))
            .as(format)
            .hasMessageContaining("status 4");
      }
    }
    String id = cloud.image("p11:member", "{\"name\":\"x\",\"disk_format\":\"raw\"}", DATA);
    String change = "[{\"op\":\"replace\",\"path\":\"/disk_format\",\"value\":\"qcow2\"}]";
    assertThat(cloud.status("p11:member", "PATCH", "images/" + id, change)).isEqualTo(403);
    // A guest can write anything to its disk.
    Path disk = Files.write(directory.resolve("guest"), qcow2WithBackingFile("/etc/shadow"));
    cloud.library.checkIn(
        CheckInRequest.builder("guest").file(disk).format("raw").build(), Progress.none());
    Object guest = cloud.images(ADMIN, "?name=guest").getFirst().get("id");
    assertThat(cloud.status(ADMIN, "GET", "images/" + guest + "/file", "")).isEqualTo(400);
  }

  /** Readers can compute the ID of an image that was checked in outside Glance. */
  @Test
  void rejectsTheIdOfAnExistingImage() throws IOException {
    Path disk = Files.write(directory.resolve("known"), DATA);
    cloud.library.checkIn(CheckInRequest.of(disk, "known"), Progress.none());
    Object id = cloud.images(ADMIN, "?name=known").getFirst().get("id");
    assertThat(cloud.status("p12:member", "POST", "images", "{\"id\":\"" + id + "\"}"))
        .isEqualTo(409);
  }

  @Test
  void onlyAdministratorsShareWithEverybody() throws IOException {
    String members = "images/" + cloud.image("p13:member", "{}", DATA) + "/members";
    for (String member : List.of("intarsia:@everybody", "intarsia:@web", "@everybody")) {
      assertThat(cloud.status("p13:member", "POST", members, "{\"member\":\"" + member + "\"}"))
          .isEqualTo(400);
    }
  }

  @Test
  void paginatesSortsAndFiltersListings() throws IOException {
    for (String name : List.of("b", "a", "c")) {
      cloud.sendJson("p6:member", "POST", "images", "{\"name\":\"" + name + "\"}");
    }
    Map<String, ?> page =
        cloud.sendJson("p6:member", "GET", "images?limit=2&sort=name:asc&owner=p6", "");
    assertThat(((List<?>) page.get("images"))).hasSize(2);
    String next = String.valueOf(page.get("next")).substring("/v2/images".length());
    assertThat(cloud.names("p6:member", next)).containsExactly("c");
    assertThat(cloud.names("p6:member", "?name=in:a,b&sort=name:desc")).containsExactly("b", "a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          p7:member | POST  | images           | {"name":                          | 400
          p7:member | POST  | images           | []                                | 400
          p7:member | POST  | images           | {"size":5}                        | 403
          p7:member | POST  | images           | {"owner":"p8"}                    | 403
          p7:member | POST  | images           | {"visibility":"public"}           | 403
          p7:member | POST  | images           | {"id":"../x"}                     | 400
          p7:member | POST  | images           | {"min_disk":-1}                   | 400
          p7:member | POST  | images           | {"name":"${255}"}                 | 201
          p7:member | POST  | images           | {"name":"${256}"}                 | 400
          p7:member | GET   | images?limit=x   |                                   | 400
          p7:member | GET   | images?sort=x    |                                   | 400
          p7:member | GET   | images?marker=x  |                                   | 400
          p7:member | GET   | images/..%2fx    |                                   | 404
          p7:member | PUT   | images           |                                   | 405
          p7:member | POST  | metadefs/namespaces | {"namespace":"x"}              | 403
          nobody    | GET   | images           |                                   | 401
          """)
  void badRequestsAreRefused(String token, String method, String path, String json, int status)
      throws IOException {
    String sent =
        json == null
            ? ""
            : json.replace("${255}", "🚀".repeat(255)).replace("${256}", "🚀".repeat(256));
    assertThat(cloud.status(token, method, path, sent)).isEqualTo(status);
  }

  @Test
  void rejectsAnUploadWithoutContainerFormat() throws IOException {
    Object id =
        cloud.sendJson("p14:member", "POST", "images", "{\"disk_format\":\"raw\"}").get("id");
    String file = "/image/v2/images/" + id + "/file";
    HttpResponse<byte[]> response =
        cloud.send("p14:member", "PUT", file, "application/octet-stream", DATA);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(new String(response.body(), US_ASCII)).contains("set the container_format");
    assertThat(response.headers().allValues("Connection")).doesNotContain("close");
  }

  @ParameterizedTest
  @CsvSource({"file, 200001, 400", "stage, 199999, 400", "file, many, 400", "file, 200000, 204"})
  void checksTheDeclaredSizeOfAnUpload(String target, String size, int status) throws IOException {
    String formats = "{\"disk_format\":\"raw\",\"container_format\":\"bare\"}";
    String id = String.valueOf(cloud.sendJson("p17:member", "POST", "images", formats).get("id"));
    String path = "/image/v2/images/" + id + "/" + target;
    String type = "application/octet-stream";
    assertThat(cloud.send("p17:member", "PUT", path, type, DATA, "x-openstack-image-size", size))
        .returns(status, HttpResponse::statusCode);
    assertThat(cloud.sendJson("p17:member", "GET", "images/" + id, ""))
        .containsEntry("status", status == 204 ? "active" : "queued");
    assertThat(cloud.library.images().containsKey("image-" + id.substring(0, 8)))
        .isEqualTo(status == 204);
  }

  @Test
  void buildsUrlsFromForwardedHeaders() throws IOException {
    HttpResponse<byte[]> created =
        cloud.send(
            "p15:member",
            "POST",
            "/image/v2/images",
            "application/json",
            "{}".getBytes(US_ASCII),
            "X-Forwarded-Proto",
            "https",
            "X-Forwarded-Host",
            "cloud.example",
            "X-Forwarded-Prefix",
            "/vm");
    assertThat(created.headers().firstValue("Location").orElseThrow())
        .startsWith("https://cloud.example/vm/image/v2/images/");
  }

  @Test
  void storesMetadefNamespacesWithTheirContents() throws IOException {
    String namespace =
        """
        {"namespace":"CPU","visibility":"public","tags":[{"name":"t"}],"objects":[{"name":"o"}],
        "properties":{"cores":{"title":"Cores","type":"integer"}},
        "resource_type_associations":[{"name":"OS::Glance::Image","prefix":"hw_"}]}\
        """;
    assertThat(cloud.status(ADMIN, "POST", "metadefs/namespaces", namespace)).isEqualTo(201);
    assertThat(cloud.sendJson("p16:member", "GET", "metadefs/namespaces/CPU", "").toString())
        .contains("title=Cores", "{name=t}", "{name=o}", "prefix=hw_");
    assertThat(
            cloud
                .sendJson("p16:member", "GET", "metadefs/namespaces/CPU/properties/cores", "")
                .get("type"))
        .isEqualTo("integer");
  }

  /** Nova finishes a snapshot even if the user's token has expired meanwhile. */
  @Test
  void acceptsAnExpiredTokenWithAServiceToken() throws IOException {
    String service = "X-Service-Token";
    String path = "/image/v2/images";
    byte[] none = new byte[0];
    assertThat(cloud.status("over:member", "GET", "images", "")).isEqualTo(401);
    assertThat(cloud.send("over:member", "GET", path, "x/y", none, service, "p1:member"))
        .returns(401, HttpResponse::statusCode);
    assertThat(cloud.send("over:member", "GET", path, "x/y", none, service, "nova:service"))
        .returns(200, HttpResponse::statusCode);
    assertThat(cloud.status("over:member", "GET", "images", "")).isEqualTo(401);
  }

  @Test
  void enforcesAccessRulesOfApplicationCredentials() throws IOException {
    assertThat(cloud.status("ruled:member", "GET", "images/x/file", "")).isEqualTo(404);
    assertThat(cloud.status("ruled:member", "GET", "images", "")).isEqualTo(401);
    assertThat(cloud.status("ruled:member", "DELETE", "images/x", "")).isEqualTo(401);
    assertThat(AccessRules.matches("/v2/images/{id}/*", "/v2/images/1/file")).isTrue();
    assertThat(AccessRules.matches("/v2/images/*", "/v2/images/1/file")).isFalse();
    assertThat(AccessRules.matches("/v2/**/file", "/v2/images/1/file")).isTrue();
  }

  @Test
  void acceptsOnlyCachedTokensWhileKeystoneIsDown() throws IOException {
    try (Cloud other = new Cloud(directory.resolve("other"))) {
      assertThat(other.status("p1:member", "GET", "images", "")).isEqualTo(200);
      other.stopIdentityService();
      assertThat(other.status("p1:member", "GET", "images", "")).isEqualTo(200); // cached
      assertThat(other.status("p2:member", "GET", "images", "")).isEqualTo(503);
    }
  }
}
