package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How snapshots and derived images relate to their base, the public qcow2 image {@code debian}. */
class CloudFamilyTest {
  private static final String ADMIN = "ops:admin";
  private static final String USER = "shop:member";

  @TempDir Path directory = Path.of("");
  private final Random random = new Random(1);
  private Cloud cloud;
  private String base = "";

  @BeforeEach
  void uploadBase() throws IOException {
    cloud = new Cloud(directory.resolve("store"));
    checkIn("plain", null, false);
    String version = cloud.library.versions("plain").getFirst().id();
    try (ByteSource file = cloud.library.stableFiles().open(version, StableFiles.Kind.QCOW2, 0)) {
      byte[] bytes = new byte[(int) file.size()];
      file.read(0, bytes, 0, bytes.length);
      String properties =
          """
          {"name": "debian", "visibility": "public", "disk_format": "qcow2", "tags": ["lts"], "min_ram": 512,
           "hw_firmware_type": "uefi", "hw_disk_bus": "scsi", "hw_vif_model": "e1000", "os_distro": "debian",
           "hw_ephemeral_encryption_secret_uuid": "x", "description": "official",
           "image_build_date": "2020-01-01", "patchlevel": "1"}\
          """;
      base = cloud.image(ADMIN, properties, bytes);
    }
    cloud.library.rename("debian-" + base.substring(0, 8), "debian");
  }

  @AfterEach
  void stop() throws IOException {
    cloud.close();
  }

  private byte[] disk() {
    byte[] bytes = new byte[4096];
    random.nextBytes(bytes);
    return bytes;
  }

  private CheckInRequest request(String image, @Nullable String parent) throws IOException {
    return CheckInRequest.of(Files.write(directory.resolve("disk"), disk()), image).toBuilder()
        .derivedFrom(parent == null ? null : ImageReference.parse(parent))
        .build();
  }

  private void checkIn(String image, @Nullable String parent, boolean isCandidate)
      throws IOException {
    cloud.library.checkIn(request(image, parent).withKeepDefault(isCandidate), Progress.none());
  }

  /** Returns the name of the upload in the library. */
  private String upload(String token, Map<String, String> properties) throws IOException {
    return "image-" + cloud.image(token, Json.write(properties), disk()).substring(0, 8);
  }

  private @Nullable String parent(String image) throws IOException {
    return cloud.library.versions(image).getFirst().derivedFrom();
  }

  private String id(String image) throws IOException {
    return cloud.library.inspection().cloudVersions(image).getLast().id();
  }

  private Map<String, @Nullable Object> offered(String image) throws IOException {
    return cloud.sendJson(ADMIN, "GET", "images/" + id(image), "");
  }

  /** A null value removes the property. */
  private void set(String image, String property, @Nullable Object value) throws IOException {
    Map<String, Object> change =
        value == null
            ? Map.of("op", "remove", "path", "/" + property)
            : Map.of("op", "add", "path", "/" + property, "value", value);
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + id(image), Json.write(List.of(change))))
        .isEqualTo(200);
  }

  @Test
  void aSnapshotIsDerivedFromTheVersionThatItsVmBooted() throws IOException {
    checkIn("debian", null, false);
    String snapshot = upload(USER, Map.of("base_image_ref", base.toUpperCase(Locale.ROOT)));
    assertThat(parent(snapshot)).isEqualTo("debian@1");
  }

  @Test
  void theOwnerOfASnapshotMustBeAbleToDownloadItsBase() throws IOException {
    Map<String, String> forProject = Map.of("base_image_ref", base, "owner", "shop");
    set("debian", "visibility", "shared");
    assertThat(parent(upload(ADMIN, forProject))).isNull();
    assertThat(parent(upload("other:admin", Map.of("base_image_ref", base)))).isNull();
    cloud.sendJson(ADMIN, "POST", "images/" + base + "/members", "{\"member\": \"shop\"}");
    assertThat(parent(upload(ADMIN, forProject))).isEqualTo("debian@1");
    cloud.sendJson(ADMIN, "POST", "images/" + base + "/actions/deactivate", "");
    assertThat(parent(upload(ADMIN, forProject))).isNull();
  }

  @Test
  void aSnapshotGetsNoBaseThatItsProjectMayNotDownload() throws IOException {
    String snapshot = upload(USER, Map.of("base_image_ref", base));
    checkIn("debian", null, false);
    set("debian", "visibility", "private");
    assertThatThrownBy(() -> checkIn(snapshot, "debian@2", true))
        .hasMessageContaining("may not download its new base");
    set("debian", "visibility", "public");
    checkIn(snapshot, "debian@2", false);
    assertThat(cloud.library.versions(snapshot)).hasSize(2);
  }

  @Test
  void otherUploadsHaveNoBase() throws IOException {
    String queued = String.valueOf(cloud.sendJson(USER, "POST", "images", "{}").get("id"));
    String installer = id(upload(USER, Map.of("disk_format", "iso")));
    for (String id : List.of("", "../x", UUID.randomUUID().toString(), queued, installer)) {
      assertThat(parent(upload(USER, Map.of("base_image_ref", id)))).as(id).isNull();
    }
    assertThat(parent(upload(USER, Map.of("base_image_ref", base, "image_type", "backup"))))
        .isNull();
  }

  @Test
  void backupsAreNeverUpdatedAndSnapshotsOnlyIfTheirOwnerAsks() throws IOException {
    String backup = upload(USER, Map.of("image_type", "backup", "intarsia_patch", "shop"));
    Map<String, String> inherited =
        Map.of("image_type", "snapshot", "base_image_ref", base, "intarsia_patch", "ops");
    String snapshot = upload(USER, inherited);
    assertThat(cloud.library.releases().changeable()).containsExactlyInAnyOrder("debian", "plain");
    assertThat(cloud.library.releases().preserved()).containsOnlyKeys(backup, snapshot);
    checkIn("debian", null, false);
    assertThat(cloud.library.outdated()).anyMatch(each -> each.image().equals(snapshot));

    set(snapshot, "intarsia_patch", "shop");
    checkIn(snapshot, "debian@2", false);
    assertThat(cloud.library.releases().changeable()).contains(snapshot).doesNotContain(backup);
    set(snapshot, "intarsia_patch", null);
    assertThat(cloud.library.releases().preserved().get(snapshot)).endsWith("intarsia_patch=shop");
  }

  @Test
  void anUploadOutlivesItsBase() throws IOException {
    CheckInRequest begun =
        request("late", "debian@1").toBuilder()
            .notes(List.of(CloudNotes.upload(UUID.randomUUID().toString())))
            .build();
    cloud.sendJson(ADMIN, "DELETE", "images/" + base, "");
    cloud.library.checkIn(begun, Progress.none());
    assertThat(parent("late")).isNull();
  }

  @Test
  void aDerivedImageInheritsOnlyWhatItNeedsToBoot() throws IOException {
    checkIn("web", "debian", true);
    checkIn("shop", "web", false);
    assertThat(offered("shop"))
        .containsAllEntriesOf(
            Map.of(
                "hw_firmware_type", "uefi",
                "os_distro", "debian",
                "min_ram", 512L,
                "disk_format", "qcow2",
                "name", "shop",
                "visibility", "private",
                "tags", List.of()))
        .doesNotContainKeys(
            "description", "image_build_date", "hw_ephemeral_encryption_secret_uuid");
  }

  @Test
  void aRebaseTakesTheChangesOfTheBaseAndKeepsTheImagesOwn() throws IOException {
    checkIn("web", "debian", false);
    Map<String, String> copied =
        Map.of(
            "base_image_ref", base,
            "hw_firmware_type", "uefi",
            "hw_disk_bus", "scsi",
            "hw_vif_model", "e1000",
            "os_distro", "debian");
    List<String> images = List.of("web", upload(USER, copied));
    checkIn("debian", null, false);
    set("debian", "hw_disk_bus", "virtio");
    set("debian", "hw_vif_model", "virtio");
    set("debian", "hw_machine_type", "q35");
    set("debian", "os_distro", null);
    for (String image : images) {
      set(image, "hw_vif_model", "rtl8139");
      set(image, "hw_firmware_type", null);
      // As 'patch' does it: a rebase and an upgrade, of which only the second is released.
      checkIn(image, "debian", true);
      checkIn(image, null, true);
      cloud.library.setDefault(image, 3);
      assertThat(offered(image))
          .containsAllEntriesOf(
              Map.of("hw_disk_bus", "virtio", "hw_machine_type", "q35", "hw_vif_model", "rtl8139"))
          .doesNotContainKeys("os_distro", "hw_firmware_type", "base_image_ref");
    }
  }

  @Test
  void aSuccessorHasItsOwnBuildDate() throws IOException {
    checkIn("debian", null, false);
    String created = cloud.library.versions("debian").getLast().created();
    assertThat(offered("debian"))
        .containsEntry("image_build_date", created.substring(0, "YYYY-MM-DD".length()))
        .doesNotContainKey("patchlevel");
  }
}
