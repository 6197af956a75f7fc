package io.intarsia.server.glance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.PushAll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Publications and the cloud serve zeros in free blocks. Each test starts from a store of release
 * 0.8.0, in which all versions have the same disk with a deleted key. web@1 and web@2 are published
 * and in the cloud, web@3 is a candidate, 'linked' has a secret link, and 'private' has none.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class FreeBlocksTest {
  private static final String KEY = "DELETED-KEY";
  private static final String ADMIN = "ops:admin";
  private static final Path ARCHIVES =
      Path.of("../../interop/src/test/resources/stores").toAbsolutePath();

  @TempDir Path directory;
  private final HttpClient client = HttpClient.newHttpClient();
  private Cloud cloud;
  private byte[] exact;

  /** What e2image leaves of the disk. */
  private byte[] zeroed;

  @BeforeEach
  void unpack() throws Exception {
    shell("tar --no-same-owner -xf '%s/13-published.tar.gz'".formatted(ARCHIVES));
    try (var library = Libraries.open(directory.resolve("store"));
        ByteSource disk = library.openDisk(ImageReference.parse("web@1"), 0)) {
      exact = disk.read(0, (int) disk.size());
    }
    Files.write(directory.resolve("exact.raw"), exact);
    shell("e2image -ra exact.raw zeroed.raw; truncate -r exact.raw zeroed.raw");
    zeroed = Files.readAllBytes(directory.resolve("zeroed.raw"));
    assertThat(text(exact)).contains(KEY);
    assertThat(text(zeroed)).doesNotContain(KEY);
    start("store");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    cloud.close();
  }

  /** The change comes before anything has read the list of publications. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStandingPublicationZeroesOnlyLaterVersions(boolean checksIn) throws Exception {
    JsonNode served = JsonMapper.shared().readTree(directory.resolve("served.json"));
    if (checksIn) {
      cloud.library.checkIn(request("exact.raw", "linked"), Progress.none());
      String link = served.propertyNames().iterator().next();
      assertThat(anonymous(link.replace("1/linked-1.qcow2", "2/linked-2.raw"))).isEqualTo(zeroed);
      assertThat(inCloud("linked", 2)).isEqualTo(zeroed);
    } else {
      cloud.library.setDefault("web", 3);
      assertThat(anonymous(raw("web", 3))).isEqualTo(zeroed);
      assertThat(inCloud("web", 3)).isEqualTo(zeroed);
    }
    assertThat(anonymous(raw("web", 2))).isEqualTo(exact);
    assertThat(inCloud("web", 2)).isEqualTo(exact);
    assertServes(served);
  }

  @Test
  void anEarlierVersionIsZeroedOnlyUnderNewUrlsAndIds() throws Exception {
    publish("private", false);
    publish("linked", false);
    assertThat(anonymous(raw("private", 1))).isEqualTo(zeroed);
    assertThat(loggedIn(raw("private", 1))).isEqualTo(exact);
    assertThat(anonymous(raw("linked", 1))).isEqualTo(zeroed);
    assertThat(anonymous("/files/" + publish("web@1", true).name() + "/1/web-1.raw"))
        .isEqualTo(zeroed);

    cloud.library.rename("web", "www");
    publish("www@1", false);
    assertThat(anonymous(raw("www", 1))).isEqualTo(zeroed);
    cloud.library.rename("www", "web");
    String sha256 = publish("web@1", false).sha256();
    assertThat(anonymous(raw("web", 1))).isEqualTo(exact);
    assertThat(hash("SHA-256", anonymous("/files/web/1/web-1.qcow2"))).isEqualTo(sha256);

    cloud.library.remove(ImageReference.parse("private@1"), false);
    cloud.library.recovery().undelete(ImageReference.parse("private@1"), Progress.none());
    assertThat(inCloud("private", 1)).isEqualTo(zeroed);
  }

  @Test
  void allFormsHaveTheSameZeroedDisk() throws Exception {
    shell(
        """
        qemu-img convert -O qcow2 exact.raw box.img
        echo '{"provider": "libvirt"}' >metadata.json
        tar -cf new.box metadata.json box.img
        """);
    cloud.library.checkIn(request("new.box", "new"), Progress.none());
    String sha256 = publish("new", false).sha256();
    for (String file : new String[] {"new-1.raw", "new-1.qcow2", "SHA256SUMS"}) {
      Files.write(directory.resolve(file), anonymous("/files/new/1/" + file));
    }
    assertThat(directory.resolve("new-1.qcow2")).hasDigest("SHA-256", sha256);
    JsonNode box = json("/vagrant/new").at("/versions/0/providers/0");
    assertThat(Files.write(directory.resolve("served.box"), anonymous("/vagrant/new/1.box")))
        .hasDigest("SHA-256", box.get("checksum").asString());
    String layer = json("/v2/new/manifests/1").at("/layers/0/digest").asString();
    assertThat(Files.write(directory.resolve("layer"), anonymous("/v2/new/blobs/" + layer)))
        .hasDigest("SHA-256", layer.substring("sha256:".length()));
    shell(
        """
        sha256sum -c SHA256SUMS; cmp zeroed.raw new-1.raw; e2fsck -fn new-1.raw
        qemu-img check new-1.qcow2; qemu-img compare -f raw -F qcow2 zeroed.raw new-1.qcow2
        tar -xOf served.box box.img | cmp - new-1.qcow2
        tar -xOf layer disk/disk.img | cmp - new-1.qcow2
        """);
    int at = text(exact).indexOf(KEY);
    assertThat(get(raw("new", 1), "Range", "bytes=%d-%d".formatted(at, at + 99)).body())
        .isEqualTo(new byte[100]);
    assertThat(loggedIn(raw("new", 1))).isEqualTo(zeroed);
  }

  @Test
  void anUploadStaysExactAndItsSuccessorHasTheHashesOfTheZeroedDisk() throws Exception {
    shell("qemu-img convert -O qcow2 exact.raw exact.qcow2");
    byte[] file = Files.readAllBytes(directory.resolve("exact.qcow2"));
    String upload = cloud.image(ADMIN, "{\"name\": \"up\", \"disk_format\": \"qcow2\"}", file);
    String name = "up-" + upload.substring(0, 8);
    cloud.library.checkIn(request("exact.raw", name), Progress.none());
    assertThat(inCloud(name, 1)).isEqualTo(file);
    Files.write(directory.resolve("served.qcow2"), hashedInCloud(name, 2));
    shell("qemu-img compare -f raw -F qcow2 zeroed.raw served.qcow2");
  }

  @Test
  void aKeptFileIsPublishedOnlyWithoutDeletedData() throws Exception {
    for (String disk : new String[] {"exact", "zeroed"}) {
      shell(
          """
          qemu-img convert -O vmdk -o subformat=streamOptimized %1$s.raw disk.vmdk
          echo '{"provider": "vmware_desktop"}' >metadata.json
          tar -cf %1$s.box metadata.json disk.vmdk
          """
              .formatted(disk));
    }
    cloud.library.checkIn(request("zeroed.box", "box"), Progress.none());
    publish("box", false);
    assertThat(directory.resolve("zeroed.box")).hasBinaryContent(anonymous("/vagrant/box/1.box"));
    assertThat(anonymous("/files/box/1/box-1.original.box")).isNotEmpty();

    cloud.library.checkIn(request("exact.box", "box"), Progress.none());
    assertThat(json("/vagrant/box").findValuesAsString("version")).containsExactly("1");
    for (String path : new String[] {"/vagrant/box/2.box", "/files/box/2/box-2.original.box"}) {
      assertThat(get(path, "Accept", "*/*").statusCode()).as(path).isEqualTo(404);
      assertThat(directory.resolve("exact.box")).hasBinaryContent(loggedIn(path));
    }
    assertThat(text(anonymous("/files/box/2/SHA256SUMS"))).doesNotContain("original");
    assertThat(text(anonymous("/files/box/2/"))).doesNotContain("original");
    assertThatThrownBy(() -> publish("box@2", false)).hasMessageContaining("deleted data");
  }

  @Test
  void nothingIsZeroedWithoutProof() throws Exception {
    shell("cp exact.raw unclean.raw; debugfs -w -R 'ssv state 0' unclean.raw");
    cloud.library.checkIn(request("unclean.raw", "web"), Progress.none());
    cloud.library.setDefault("web", 4);
    assertThat(directory.resolve("unclean.raw")).hasBinaryContent(anonymous(raw("web", 4)));
  }

  @Test
  void aFileOnFatDoesNotRevealTheOneThatHadItsCluster() throws Exception {
    shell(
        """
        yes %s | head -c 100000 >key; echo small >small; seq 3000 >large; head -c 4096 large >whole
        truncate -s 4M fat.fs; mkfs.vfat -s 8 fat.fs
        mcopy -i fat.fs key ::; mdel -i fat.fs ::key; mcopy -i fat.fs small whole large ::
        truncate -s 1M fat.raw; cat fat.fs >>fat.raw; echo 2048,,1 | sfdisk fat.raw
        """
            .formatted(KEY));
    cloud.library.checkIn(request("fat.raw", "fat"), Progress.none());
    publish("fat", false);
    byte[] served = anonymous(raw("fat", 1));
    assertThat(text(served).indexOf(KEY)).isNegative();
    Files.write(directory.resolve("served.raw"), served);
    shell(
        """
        tail -c 4M served.raw >served.fs; fsck.vfat -n served.fs
        for file in small whole large; do mtype -i served.fs ::$file | cmp - $file; done
        """);
  }

  @Test
  void publishNamesWhatIsServedAsItIs() throws Exception {
    shell(
        """
        cp exact.raw unclean.raw; debugfs -w -R 'ssv state 0' unclean.raw
        truncate -s 1M unused.raw; mkswap unused.raw
        cp unused.raw swap.raw; echo secret | dd of=swap.raw bs=4k seek=100 conv=notrunc
        mkdir tree; cp swap.raw tree/swapfile; mke2fs -t ext4 -d tree file.raw 4M
        printf 'LUKS\\272\\276\\0\\1' >luks.raw; truncate -s 1M luks.raw
        """);
    for (String name : List.of("exact", "unclean", "unused", "swap", "file", "luks")) {
      cloud.library.checkIn(request(name + ".raw", name), Progress.none());
    }
    assertThat(warnings("exact")).isEmpty();
    assertThat(warnings("unused")).isEmpty();
    assertThat(warnings("unclean")).contains("unclean@1", "p0", "free space kept");
    assertThat(warnings("swap")).contains("p0", "--drop swap");
    assertThat(warnings("file")).contains("p0:/swapfile", "--drop swap");
    assertThat(warnings("luks")).contains("crypto_LUKS");
    assertThat(warnings("web@1")).contains("earlier release", "deleted data");
  }

  private String warnings(String image) throws IOException {
    StringBuilder notes = new StringBuilder();
    var request = new PublishService.Request(ImageReference.parse(image), false, 0, false);
    cloud
        .library
        .publishing()
        .publish(
            request,
            new Progress() {
              @Override
              public void begin(String task, long totalBytes) {}

              @Override
              public void advance(long bytes) {}

              @Override
              public void end() {}

              @Override
              public void note(String text) {
                notes.append(text);
              }
            });
    return notes.toString();
  }

  @Test
  void theFirstCloudOfAnEarlierStoreServesZeros() throws Exception {
    for (String file : cloud.library.serviceFiles().list("")) {
      if (file.startsWith("glance")) {
        cloud.library.serviceFiles().change(file, _ -> null);
      }
    }
    assertThat(cloud.library.serviceFiles().list("glance/")).isEmpty();
    assertThat(inCloud("web", 2)).isEqualTo(zeroed);
  }

  /** The record of a disk without such ranges stands for that of a release that proves less. */
  @Test
  void theRecordedRangesDecideEvenAfterMaintenanceAndInReplicas() throws Exception {
    var unindexed = request("exact.raw", "web").toBuilder().index(false).build();
    cloud.library.checkIn(unindexed, Progress.none());
    cloud.library.setDefault("web", 4);
    assertThat(anonymous(raw("web", 4))).isEqualTo(zeroed);
    try (LocalServices early = replicate("early")) {
      assertThat(early.serviceFiles().list("zeroed/")).hasSize(1);
    }
    String file = cloud.library.serviceFiles().list("zeroed/").getFirst();
    cloud.library.serviceFiles().change(file, _ -> "\"AQA=\"");
    cloud.library.reindex(ImageReference.parse("web@4"), Progress.none());
    cloud.library.gc(false, Progress.none());
    cloud.close();
    Files.delete(directory.resolve("store/service/" + file + ".json"));

    start("store");
    assertThat(anonymous(raw("web", 4))).isEqualTo(exact);
    assertThat(hashedInCloud("web", 4)).isEqualTo(exact);
    replicate("early").close();
    replicate("late").close();
    for (var each : Map.of("early", zeroed, "late", exact).entrySet()) {
      cloud.close();
      start(each.getKey());
      assertThat(hashedInCloud("web", 4)).isEqualTo(each.getValue());
      assertThat(inCloud("web", 2)).isEqualTo(exact);
    }
  }

  /** Users pin these digests. If this test fails, fix the code and not the test. */
  @Test
  void zeroedFilesKeepTheirBytesInLaterReleases() throws Exception {
    shell("mkdir 17; tar --no-same-owner -xf '%s/17.tar.gz' -C 17".formatted(ARCHIVES));
    shell("rm -r 17/store/service/stable");
    cloud.close();
    start("17/store");
    assertServes(JsonMapper.shared().readTree(directory.resolve("17/served.json")));
  }

  /** Takes the SHA-256 of each path, as the build that wrote the store served it. */
  private void assertServes(JsonNode served) throws Exception {
    for (var each : served.properties()) {
      String path = each.getKey();
      assertThat(hash("SHA-256", loggedIn(path))).as(path).isEqualTo(each.getValue().asString());
      if (path.matches("/files/(web|link-).*")) {
        assertThat(anonymous(path)).as(path).isEqualTo(loggedIn(path));
      }
    }
  }

  private void start(String store) throws IOException {
    cloud = new Cloud(Libraries.open(directory.resolve(store)));
  }

  private LocalServices replicate(String name) throws IOException {
    Path store = directory.resolve(name);
    LocalServices to =
        LocalServices.of(
            Files.exists(store) ? Libraries.open(store) : Libraries.create(store, 1 << 16));
    new PushAll(cloud.library.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE)
        .run(_ -> {});
    ReplicatedImages.copy(cloud.library, to);
    return to;
  }

  private CheckInRequest request(String file, String image) {
    return CheckInRequest.of(directory.resolve(file), image);
  }

  private PublishService.Published publish(String image, boolean secret) throws IOException {
    var request = new PublishService.Request(ImageReference.parse(image), secret, 0, false);
    return cloud.library.publishing().publish(request, Progress.none());
  }

  private static String raw(String image, int version) {
    return "/files/%1$s/%2$d/%1$s-%2$d.raw".formatted(image, version);
  }

  private String cloudId(String image, int version) throws IOException {
    for (CloudImage each : cloud.library.cloudImages().all()) {
      if (Objects.requireNonNull(each.stored()).name().equals(image)
          && Objects.requireNonNull(each.version()).id().number() == version) {
        return each.image().id();
      }
    }
    throw new AssertionError("the cloud lacks " + image + "@" + version);
  }

  private byte[] inCloud(String image, int version) throws Exception {
    return loggedIn("/image/v2/images/" + cloudId(image, version) + "/file");
  }

  /** Also checks the properties that describe the data. */
  private byte[] hashedInCloud(String image, int version) throws Exception {
    byte[] data = inCloud(image, version);
    var shown = cloud.sendJson(ADMIN, "GET", "images/" + cloudId(image, version), "");
    assertThat(shown)
        .containsEntry("checksum", hash("MD5", data))
        .containsEntry("os_hash_value", hash("SHA-512", data));
    assertThat(shown.get("size")).hasToString(String.valueOf(data.length));
    return data;
  }

  private JsonNode json(String path) throws Exception {
    return JsonMapper.shared().readTree(anonymous(path));
  }

  private byte[] anonymous(String path) throws Exception {
    return body(get(path, "Authorization", "Bearer anonymous"));
  }

  private byte[] loggedIn(String path) throws Exception {
    return body(get(path, "X-Auth-Token", ADMIN));
  }

  private static byte[] body(HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as(response.uri().getPath()).isEqualTo(200);
    return response.body();
  }

  private HttpResponse<byte[]> get(String path, String header, String value) throws Exception {
    URI url = URI.create(cloud.endpoint()).resolve(path);
    var request = HttpRequest.newBuilder(url).header(header, value).build();
    return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  private void shell(String script) throws Exception {
    ImageFiles.run(directory, "PATH=$PATH:/usr/sbin:/sbin; " + script);
  }

  private static String hash(String algorithm, byte[] data) {
    return HexFormat.of().formatHex(MessageDigests.of(algorithm).digest(data));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }
}
