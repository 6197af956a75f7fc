package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.openstack.CloudChanges;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How changes to the library appear in the Image API. */
class CloudVersionsTest {
  private static final String ADMIN = "ops:admin";
  private static final String USER = "shop:member";

  @TempDir Path directory = Path.of("");
  private Cloud cloud;
  private String first = "";
  private String name = "";

  @BeforeEach
  void upload() throws IOException {
    cloud = new Cloud(directory.resolve("store"));
    String properties =
        "{'name':'debian','visibility':'public','tags':['lts'],'hw_firmware_type':'uefi','img_signature':'x'}";
    first = cloud.image(ADMIN, properties.replace("'", "\""), disk(1));
    name = "debian-" + first.substring(0, 8);
  }

  @AfterEach
  void stop() throws IOException {
    cloud.close();
  }

  private static byte[] disk(int seed) {
    byte[] bytes = new byte[4096];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private CheckInRequest request(String image, int seed) throws IOException {
    return CheckInRequest.of(Files.write(directory.resolve("disk"), disk(seed)), image);
  }

  private String checkIn(int seed) throws IOException {
    cloud.library.checkIn(request(name, seed), Progress.none());
    return cloud.library.inspection().cloudVersions(name).getLast().id();
  }

  private List<String> listed(String token) throws IOException {
    return cloud.images(token, "").stream().map(each -> String.valueOf(each.get("id"))).toList();
  }

  private Map<String, @Nullable Object> show(String id) throws IOException {
    return cloud.sendJson(ADMIN, "GET", "images/" + id, "");
  }

  private HttpResponse<byte[]> download(String id) throws IOException {
    return cloud.send(USER, "GET", "/image/v2/images/" + id + "/file", "x/y", new byte[0]);
  }

  private int create(String id) throws IOException {
    return cloud.status(
        USER,
        "POST",
        "images",
        Json.write(Map.of("id", id, "disk_format", "raw", "container_format", "bare")));
  }

  private void set(String id, String property, Object value) throws IOException {
    String patch = Json.write(List.of(Map.of("op", "add", "path", "/" + property, "value", value)));
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + id, patch)).isEqualTo(200);
  }

  private Map<String, String> files(String prefix) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    for (String file : cloud.library.serviceFiles().list("")) {
      if (file.startsWith(prefix)) {
        texts.put(file, Objects.requireNonNull(cloud.library.serviceFiles().read(file)));
      }
    }
    return texts;
  }

  private void restore(String prefix, Map<String, String> texts) throws IOException {
    Set<String> names = new HashSet<>(files(prefix).keySet());
    texts.keySet().stream().filter(file -> file.startsWith(prefix)).forEach(names::add);
    for (String file : names) {
      cloud.library.serviceFiles().change(file, _ -> texts.get(file));
    }
  }

  @Test
  void eachImageHasItsOwnProtection() throws IOException {
    String second = checkIn(2);
    String current = checkIn(3);
    set(second, "protected", true);
    assertThat(show(current)).containsEntry("protected", false);
    set(current, "protected", true);
    set(first, "protected", true);
    set(first, "protected", false);
    assertThat(cloud.status(ADMIN, "DELETE", "images/" + current, "")).isEqualTo(403);
    assertThat(cloud.status(ADMIN, "DELETE", "images/" + first, "")).isEqualTo(204);

    set(current, "protected", false);
    assertThat(cloud.library.image(name).locked()).isFalse();
    assertThat(cloud.status(ADMIN, "DELETE", "images/" + second, "")).isEqualTo(403);
  }

  @Test
  void anOldImageCannotLiftALockOnAllVersions() throws IOException {
    checkIn(2);
    cloud.library.lock(name, "audit", false);
    String patch = Json.write(List.of(Map.of("op", "add", "path", "/protected", "value", false)));
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + first, patch)).isEqualTo(409);
    assertThat(show(first)).containsEntry("protected", true);
  }

  @Test
  void aNewDefaultSucceedsItsPredecessor() throws IOException {
    String second = checkIn(2);
    assertThat(listed(USER)).containsExactly(second);
    assertThat(show(second))
        .containsAllEntriesOf(
            Map.of("name", "debian", "tags", List.of("lts"), "hw_firmware_type", "uefi"))
        .doesNotContainKey("img_signature");
    assertThat(download(first).body()).isEqualTo(disk(1));
    assertThat(download(second).body()).isEqualTo(disk(2));
    cloud.library.checkIn(request(name, 3).withKeepDefault(true), Progress.none());
    assertThat(listed(ADMIN)).containsExactly(second);
    cloud.library.setDefault(name, 1);
    assertThat(listed(USER)).containsExactly(first);

    cloud.sendJson(ADMIN, "POST", "images/" + first + "/actions/deactivate", "");
    set(first, "os_hidden", true);
    cloud.library.unsetDefault(name);
    assertThat(show(checkIn(4)))
        .containsEntry("status", "deactivated")
        .containsEntry("os_hidden", true);
  }

  @Test
  void theSuccessorOfAQcow2FileIsQcow2WithAHash() throws IOException {
    String version = cloud.library.versions(name).getFirst().id();
    try (ByteSource file = cloud.library.stableFiles().open(version, StableFiles.Kind.QCOW2, 0)) {
      byte[] bytes = new byte[(int) file.size()];
      file.read(0, bytes, 0, bytes.length);
      name = "image-" + cloud.image(USER, "{\"disk_format\":\"qcow2\"}", bytes).substring(0, 8);
    }
    String second = checkIn(2);
    byte[] sent = download(second).body();
    assertThat(sent).startsWith('Q', 'F', 'I').containsSequence(disk(2));
    assertThat(show(second))
        .containsEntry("disk_format", "qcow2")
        .containsEntry("size", (long) sent.length)
        .containsEntry(
            "os_hash_value", HexFormat.of().formatHex(MessageDigests.of("SHA-512").digest(sent)));
  }

  @Test
  void aFileThatIsNotStoredAsADiskGetsNoSuccessor() throws Exception {
    byte[] encrypted = ImageFiles.make(directory, 512, "qemu-img create -f qcow2 out 1M");
    ByteBuffer.wrap(encrypted).putInt(32, 2); // crypt_method
    String luks = cloud.image(USER, "{\"disk_format\":\"qcow2\"}", encrypted);
    String docker = cloud.image(USER, "{\"container_format\":\"docker\"}", disk(2));
    for (String id : List.of(luks, docker)) {
      cloud.library.checkIn(request("image-" + id.substring(0, 8), 3), Progress.none());
    }
    assertThat(listed(USER)).containsExactlyInAnyOrder(first, luks, docker);
  }

  @Test
  void stagedDataGetsNoSuccessorBeforeItsImport() throws IOException {
    String id = UUID.randomUUID().toString();
    create(id);
    cloud.send(
        USER, "PUT", "/image/v2/images/" + id + "/stage", "application/octet-stream", disk(2));
    name = "image-" + id.substring(0, 8);
    checkIn(3);
    cloud.sendJson(
        USER, "POST", "images/" + id + "/import", "{\"method\":{\"name\":\"glance-direct\"}}");
    assertThat(listed(USER)).containsExactlyInAnyOrder(first, id);

    String successor = checkIn(4);
    assertThat(listed(USER)).containsExactlyInAnyOrder(first, successor);
    assertThat(download(successor).body()).isEqualTo(disk(4));
  }

  @Test
  void anEditDoesNotListAnImageThatWasDeletedMeanwhile() throws IOException {
    GivenImage edited =
        new GivenImage(
            null,
            FileSource.open(Files.write(directory.resolve("edited"), disk(2))),
            BackingFiles.none("edited"),
            () -> cloud.sendJson(ADMIN, "DELETE", "images/" + first, ""));
    cloud.library.checkIn(edited, CheckInRequest.builder(name).build(), Progress.none());
    assertThat(listed(ADMIN)).isEmpty();
    assertThat(cloud.names(ADMIN, "?os_hidden=true&visibility=private")).containsExactly(name);
  }

  @Test
  void retentionSparesWhatTheCloudHasUsed() throws IOException {
    String unused = checkIn(2);
    String used = checkIn(3);
    download(used);
    checkIn(4);
    RemoveResult result = cloud.library.removeAllButLast(name, 1, false);
    assertThat(result.versions()).containsExactly(2);
    assertThat(String.join(" ", result.warnings())).contains(first, used);
    assertThat(download(unused).statusCode()).isEqualTo(404);
  }

  @Test
  void aDeletionIsFinalAndOffersNothingElse() throws IOException {
    String second = checkIn(2);
    assertThat(cloud.status(ADMIN, "DELETE", "images/" + second, "")).isEqualTo(204);
    checkIn(3);
    cloud.library.recovery().undelete(new ImageReference(name, 2), Progress.none());
    assertThat(listed(ADMIN)).isEmpty();
    assertThat(download(second).statusCode()).isEqualTo(404);
    assertThat(create(second.toUpperCase(Locale.ROOT))).isEqualTo(409);
  }

  @Test
  void aRestrictionOutlastsTheRemovalOfItsImage() throws IOException {
    String second = checkIn(2);
    set(second, "visibility", "private");
    cloud.sendJson(ADMIN, "POST", "images/" + second + "/actions/deactivate", "");
    cloud.library.remove(new ImageReference(name, 2), false);
    String third = checkIn(3);
    assertThat(download(third).statusCode()).isEqualTo(404);
    assertThat(show(third)).containsEntry("status", "deactivated");
  }

  @Test
  void aPatchedBackupKeepsItsPlaceInTheRotation() throws IOException {
    Map<String, String> old = Map.of("image_type", "backup", "created_at", "2020-01-01T00:00:00Z");
    cloud.library.cloudImages().amend(first, image -> image.showing(old));
    assertThat(show(checkIn(2))).containsAllEntriesOf(old);
  }

  @Test
  void anImageIsNotActiveWhileItsDataIsLost() throws IOException {
    Path packs = directory.resolve("store/packs");
    Path away = Files.move(packs, directory.resolve("away"));
    Files.createDirectory(packs);
    cloud.library.verify(new VerifyRequest(100, false), Progress.none());
    assertThat(show(first)).containsEntry("status", "killed");
    assertThat(download(first).statusCode()).isEqualTo(500);

    Files.move(away, packs, StandardCopyOption.REPLACE_EXISTING);
    cloud.library.verify(new VerifyRequest(100, false), Progress.none());
    assertThat(download(first).body()).isEqualTo(disk(1));
  }

  @Test
  void aGrantDoesNotOpenEarlierVersions() throws IOException {
    cloud.library.changeAccess(name, List.of(new AccessGrant("@everybody", null)));
    String second = checkIn(2);
    cloud.library.changeAccess(name, List.of(new AccessGrant("@everybody", AccessRight.READ)));
    assertThat(show(second)).containsEntry("visibility", "public");
    assertThat(show(first)).containsEntry("visibility", "private");
    assertThat(download(first).statusCode()).isEqualTo(404);
  }

  /** An older release leaves all files behind the log, and a crash those that are written last. */
  @Test
  void catchingUpGivesTheSameFiles() throws IOException {
    Map<String, String> before = files("glance");
    checkIn(2);
    Map<String, String> after = files("glance");
    restore("glance-", before);
    cloud.library.cloudImages().start();
    assertThat(files("glance")).isEqualTo(after);

    checkIn(3);
    cloud.library.checkIn(request(name, 4).withKeepDefault(true), Progress.none());
    cloud.library.changeAccess(name, List.of(new AccessGrant("@everybody", null)));
    cloud.library.remove(new ImageReference(name, 3), false);
    checkIn(5);
    cloud.library.setDefault(name, 2);
    after = files("glance");
    restore("glance", before);
    cloud.library.cloudImages().start();
    assertThat(files("glance")).isEqualTo(after);
  }

  @Test
  void aCheckInAfterAnUpgradeKeepsTheOldIds() throws IOException {
    cloud.library.checkIn(request("plain", 7), Progress.none());
    cloud.library.changeAccess("plain", List.of(new AccessGrant("@everybody", AccessRight.READ)));
    String identity = "2@1 " + cloud.library.image("plain").created();
    String derived = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString();
    Map<String, @Nullable Object> old =
        Json.object(Objects.requireNonNull(files("glance/").get("glance/" + first)));
    old.keySet().retainAll(Set.of("properties", "members", "image", "version"));
    restore("glance", Map.of("glance/" + first, Json.write(old)));

    String second = checkIn(2);
    cloud.library.checkIn(request("plain", 8), Progress.none());
    assertThat(cloud.library.removeAllButLast(name, 1, false).versions()).isEmpty();
    assertThat(show(second)).containsEntry("hw_firmware_type", "uefi");
    assertThat(cloud.library.inspection().cloudVersions(name).getLast().firmware())
        .isEqualTo("uefi");
    assertThat(download(first).body()).isEqualTo(disk(1));
    assertThat(download(derived).body()).isEqualTo(disk(7));
  }

  @Test
  void aFileWithoutAnIntactCopyCostsAtMostItsImage() throws IOException {
    String second = checkIn(2);
    Path service = directory.resolve("store/service");
    for (String file : List.of("glance-position", "glance-versions/1", "glance/" + first)) {
      Files.writeString(service.resolve(file + ".json"), "damaged");
      Files.delete(service.resolveSibling(ServicePaths.copyOf(ServicePaths.of(file))));
      assertThat(listed(USER)).containsExactly(second);
      second = checkIn(file.length());
    }
    assertThat(cloud.library.serviceFiles().discardLost()).hasSize(1);
    assertThat(download(first).statusCode()).isEqualTo(404);
    assertThat(create(first)).isEqualTo(409);
    assertThat(cloud.library.removeAllButLast(name, 1, true).versions()).containsExactly(2, 3, 4);
  }

  @Test
  void anUploadCanBeRepeatedAfterItsServerHasDied() throws IOException {
    String id = UUID.randomUUID().toString();
    create(id);
    String path = "/image/v2/images/" + id + "/file";
    String type = "application/octet-stream";
    CloudChanges otherServer = cloud.library.cloudImages().changesBy("openstack/shop");
    Session session = otherServer.beginUpload();
    otherServer.change(
        id, image -> image.withUpload(new GlanceImage.Upload(session.id(), "partial")));
    cloud.library.checkIn(
        request("partial", 2).toBuilder().notes(List.of(CloudNotes.upload(id))).build(),
        Progress.none());
    assertThat(show(id)).containsEntry("status", "saving");
    assertThat(listed(ADMIN)).containsExactlyInAnyOrder(first, id);
    assertThat(cloud.send(USER, "PUT", path, type, disk(3)).statusCode()).isEqualTo(409);

    session.abandon();
    assertThat(cloud.send(USER, "PUT", path, type, disk(3)).statusCode()).isEqualTo(204);
    assertThat(download(id).body()).isEqualTo(disk(3));
    assertThat(cloud.library.images()).doesNotContainKey("partial");
  }
}
