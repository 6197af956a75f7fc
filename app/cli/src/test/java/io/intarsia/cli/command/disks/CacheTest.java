package io.intarsia.cli.command.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.intarsia.bytes.file.CacheTag;
import io.intarsia.cli.Run;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Each of three disks has three parts of random data: one shared by all, one shared by b and c but
 * not a, and one that is unique.
 */
@Tag("slow")
class CacheTest {
  private static final int PART_BYTES = 2 << 20;

  @TempDir Path home = Path.of("");
  private String[] key = {};
  private Path store = Path.of("");

  private static byte[] randomPart(int seed) {
    byte[] bytes = new byte[PART_BYTES];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static byte[] disk(String name) {
    ByteBuffer disk = ByteBuffer.allocate(4 * PART_BYTES);
    disk.put(randomPart(name.hashCode()))
        .put(randomPart(name.equals("a") ? 1 : 2))
        .put(randomPart(3));
    return disk.array();
  }

  private void create(Path location, boolean isEncrypted) throws IOException {
    store = location;
    if (isEncrypted) {
      key =
          new String[] {
            "--key-file", Files.write(home.resolve("key"), Arrays.copyOf(randomPart(4), 32)) + ""
          };
      Run.good(home, words("init", "--encrypt"));
    } else {
      Run.good(home, words("init"));
    }
    for (String name : List.of("a", "b", "c")) {
      run("checkin", Files.write(home.resolve(name), disk(name)).toString(), name);
    }
  }

  private String[] words(String... words) {
    return Stream.of(new String[] {"--store", store.toString()}, key, words)
        .flatMap(Stream::of)
        .toArray(String[]::new);
  }

  private JsonNode run(String... words) {
    return Run.json(home, words(words));
  }

  private Path cache() {
    return home.resolve("cache");
  }

  private JsonNode fill(long size) throws IOException {
    JsonNode filled = run("cache", "fill", cache().toString(), "--size", "" + size);
    assertThat(bytes(cache()))
        .isEqualTo(filled.get("filledBytes").asLong())
        .isLessThanOrEqualTo(size);
    assertThat(cache().resolve("intarsia-contents").resolve(CacheTag.NAME)).exists();
    assertThat(cache().resolve(CacheTag.NAME)).as("the user's own directory").doesNotExist();
    return filled;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toFile().isFile() && file.toFile().length() > 0)
          .filter(file -> !file.endsWith(CacheTag.NAME))
          .toList();
    }
  }

  private static long bytes(Path directory) throws IOException {
    return files(directory).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** How much of each image is cached, in whole parts. */
  private static List<Long> cachedParts(JsonNode filled) {
    return filled
        .get("images")
        .valueStream()
        .map(each -> each.get("nearBytes").asLong() / PART_BYTES)
        .toList();
  }

  private JsonNode deploy(String name, Path file) throws IOException {
    JsonNode deployed = run("deploy", name, file.toString(), "--cache", cache().toString());
    assertThat(Files.readAllBytes(file)).isEqualTo(disk(name));
    return deployed;
  }

  private long cachedBytes(String name) throws IOException {
    return deploy(name, Files.createTempDirectory(home, "vm").resolve("disk"))
        .get("cachedBytes")
        .asLong();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void cachesTheMostSharedDataFirst(boolean isEncrypted, boolean isRemote) throws Exception {
    create(home.resolve("store"), isEncrypted);
    if (!isRemote) {
      fillAndDeploy();
      String start = new String(randomPart(3), 0, 64, StandardCharsets.ISO_8859_1);
      boolean isPlain = false;
      for (Path file : files(cache())) {
        isPlain |= Files.readString(file, StandardCharsets.ISO_8859_1).contains(start);
      }
      assertThat(isPlain).isNotEqualTo(isEncrypted);
      return;
    }
    Path socket = home.resolve("socket");
    String[] serve = words("serve", "--socket", socket.toString());
    store = Path.of("unix:" + socket);
    key = new String[0];
    Run server =
        Run.serving(
            home, () -> assertThatCode(this::fillAndDeploy).doesNotThrowAnyException(), serve);
    assertThat(server.status()).as(server.err()).isZero();
  }

  private void fillAndDeploy() throws IOException {
    assertThat(cachedParts(fill(PART_BYTES + PART_BYTES / 4))).containsExactly(1L, 1L, 1L);
    JsonNode more = fill(2 * PART_BYTES + PART_BYTES / 4);
    assertThat(cachedParts(more)).containsExactly(1L, 2L, 2L);
    assertThat(more.get("fetchedBytes").asLong()).isBetween(1L, PART_BYTES + PART_BYTES / 8L);
    assertThat(fill(2 * PART_BYTES + PART_BYTES / 4).get("fetchedBytes").asLong()).isZero();
    assertThat(cachedBytes("c")).isEqualTo(more.at("/images/2/nearBytes").asLong());

    Path file = home.resolve("vm.raw");
    deploy("b", file);
    JsonNode update = deploy("c", file);
    assertThat(update.get("from").asString()).isEqualTo("b@1");
    assertThat(update.get("writtenBytes").asLong()).isEqualTo(PART_BYTES);
    Files.write(file, randomPart(9));
    assertThat(deploy("a", file).get("source").asString()).isEqualTo("file");
    assertThat(cachedParts(fill(PART_BYTES + PART_BYTES / 4))).containsExactly(1L, 1L, 1L);
  }

  @Test
  void refetchesDamagedOrMissingData() throws IOException {
    create(home.resolve("store"), false);
    long all = fill(100 * PART_BYTES).get("filledBytes").asLong();
    for (Path file : files(cache())) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 100] ^= 1;
      Files.write(file, bytes);
    }
    assertThat(cachedBytes("a")).isZero();
    long left = bytes(cache());
    Files.writeString(cache().resolve("intarsia-contents/tmp/new-0"), "of a run that was killed");
    assertThat(fill(100 * PART_BYTES).get("fetchedBytes").asLong())
        .isCloseTo(all - left, within(1000L));
    assertThat(cachedBytes("a")).isEqualTo(3 * PART_BYTES);
    assertThat(cachedParts(fill(0))).containsOnly(0L);
  }

  @Test
  void deniesChunksOfOtherImagesRequestedByFingerprint() throws IOException {
    create(home.resolve("store"), false);
    run("access", "a", "--grant", "anna.test:read");
    String id = run("versions", "a").at("/0/id").asString();
    try (Library all = Libraries.open(store);
        Library anna = Libraries.forUser(all, new Principal("anna.test", Set.of(), false))) {
      OutputStream nowhere = OutputStream.nullOutputStream();
      LibraryServices.of(anna).contents().send(id, firstChunk(randomPart(1)), nowhere);
      assertThatThrownBy(() ->
              LibraryServices.of(anna).contents().send(id, firstChunk(randomPart(2)), nowhere))
          .hasMessageContaining("outside the versions being transferred");
    }
  }

  private static InputStream firstChunk(byte[] part) {
    return new ByteArrayInputStream(Fingerprint.ofChunk(part, 0, 64 << 10).toBytes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("daemon")
  void aNodeReadsFromItsFilledCache(boolean isEncrypted) throws IOException {
    try (TestCluster cluster = new TestCluster()) {
      String database = cluster.create();
      create(cluster.host(database, home.resolve("writer")), isEncrypted);
      store = cluster.host(database, home.resolve("node"));
      JsonNode filled = run("cache", "fill", "--size", "4500KiB");
      assertThat(cachedParts(filled)).containsExactly(1L, 2L, 2L);
      assertThat(filled.get("filledBytes").asLong()).isBetween(2L * PART_BYTES, 4500L << 10);
      long before = cluster.sentBytes();
      assertThat(run("cache", "fill", "--size", "4500KiB").get("fetchedBytes").asLong()).isZero();
      run("checkout", "c", home.resolve("out.raw").toString());
      assertThat(cluster.sentBytes() - before)
          .isBetween((long) PART_BYTES, PART_BYTES + PART_BYTES / 4L);

      String socket = "unix:" + home.resolve("nbd");
      JsonNode[] whileServing = new JsonNode[1];
      Run.serving(
          home,
          () -> whileServing[0] = run("cache", "fill", "--size", "1TiB"),
          words("node", "--nbd", socket, "--cache-size", "4GiB"));
      assertThat(whileServing[0].get("sizeBytes").asLong()).isEqualTo(2L << 30);
      assertThat(cachedParts(whileServing[0])).containsOnly(3L);
    }
  }
}
