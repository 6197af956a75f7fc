package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Damage is reported with everything that it affects, until it is repaired. */
@Tag("slow")
class RepairTest {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final long SEED = 20_261_121;

  @TempDir Path home;
  private Path image;
  private final byte[] content = new byte[900_000];

  @BeforeEach
  void makeStore() throws Exception {
    Path tree = Files.createDirectories(home.resolve("tree/etc"));
    new Random(SEED).nextBytes(content);
    Files.write(tree.resolve("noise"), content);
    Files.writeString(tree.resolve("os-release"), "NAME=test\n");
    image = home.resolve("disk.raw");
    run(
        "mke2fs",
        "-q",
        "-F",
        "-t",
        "ext4",
        "-d",
        home.resolve("tree").toString(),
        image.toString(),
        "8m");
    Run.good(home, "checkin", image.toString(), "disk");
  }

  private static void run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private List<Path> packs() throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia/packs"))) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** The largest pack, which holds the incompressible data. */
  private Path dataPack() throws IOException {
    Path largest = packs().getFirst();
    for (Path pack : packs()) {
      largest = Files.size(pack) > Files.size(largest) ? pack : largest;
    }
    return largest;
  }

  private static void flip(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 1;
    Files.write(file, bytes);
    if (file.toString().endsWith(".pack")) {
      deleteParity(file);
    }
  }

  private static void deleteParity(Path pack) throws IOException {
    Files.deleteIfExists(
        Path.of(pack.toString().replace("/packs/", "/heal/").replace(".pack", ".heal")));
  }

  private JsonNode damaged(String... command) {
    List<String> words = new ArrayList<>(List.of("--json"));
    words.addAll(List.of(command));
    Run run = Run.at(home, words.toArray(String[]::new));
    assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    return MAPPER.readTree(run.out()).get("damaged");
  }

  private void assertIntact() throws IOException {
    assertThat(Run.json(home, "verify").get("damaged")).isEmpty();
    Path out = home.resolve("out.raw");
    Files.deleteIfExists(out);
    Run.good(home, "checkout", "disk", out.toString());
    assertThat(Files.mismatch(out, image)).isEqualTo(-1);
    assertThat(Run.good(home, "cat", "disk:/etc/noise").out()).isEqualTo(content);
  }

  @Test
  void commitOnADamagedBaseExitsWith3AndCheckInRepairsIt() throws IOException {
    Run.good(home, "clone", "disk", "vm");
    byte[] written = Files.readAllBytes(image);
    written[written.length - 1] = 7;
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(written.length - 1, written, written.length - 1, 1);
    }
    flip(dataPack(), 400_000);
    damaged("verify");

    Run commit = Run.at(home, "commit", "vm", "disk");
    assertThat(commit.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(commit.err()).contains("disk@2 is incomplete", "backing version is damaged");

    assertThat(Run.good(home, "checkin", image.toString(), "disk").err()).contains("repaired");
    assertIntact();
    Path out = home.resolve("committed.raw");
    Run.good(home, "checkout", "disk@2", out.toString());
    assertThat(Files.readAllBytes(out)).isEqualTo(written);
  }

  @Test
  void reportsDamageUntilItsVersionIsRemoved() throws IOException {
    flip(dataPack(), 400_000);
    JsonNode damaged = damaged("verify");
    assertThat(damaged).hasSizeBetween(1, 40);
    JsonNode first = damaged.get(0);
    assertThat(first.get("kind").asString()).isEqualTo("chunk");
    assertThat(first.get("fingerprint").asString()).hasSize(64);
    assertThat(dataPack().toString()).contains(first.get("pack").asString());
    TreeSet<String> paths = new TreeSet<>();
    for (JsonNode each : damaged) {
      for (JsonNode touch : each.get("touches")) {
        assertThat(touch.get("image").asString()).isEqualTo("disk");
        assertThat(touch.get("version").asInt()).isEqualTo(1);
        paths.add(touch.get("path").asString());
      }
    }
    assertThat(paths).contains("/etc/noise");
    assertThat(damaged("verify", "--quick")).isNotEmpty();
    assertThat(Run.json(home, "versions", "disk").get(0).get("lost").asLong()).isPositive();
    assertThat(Run.good(home, "show", "disk").text()).contains("lost");
    Run.good(home, "remove", "disk@1", "--purge");
    Run.good(home, "gc");
    assertThat(Run.json(home, "verify").get("damaged")).isEmpty();
  }

  @Test
  void reportsEachDamagedFileOnceWithAllItsVersions() throws Exception {
    run("debugfs", "-w", "-R", "rm /etc/os-release", image.toString());
    Run.good(home, "checkin", image.toString(), "disk");
    Run.good(home, "checkin", image.toString(), "other");
    // Corrupt every frame of the file, not just one chunk.
    for (int at = 100_000; at < 900_000; at += 100_000) {
      flip(dataPack(), at);
    }
    assertThat(Run.at(home, "verify").text().lines().filter(line -> line.contains("noise")))
        .containsExactly("  disk@1,2:p0:/etc/noise", "  other@1:p0:/etc/noise");
    JsonNode images = Run.json(home, "list");
    assertThat(images.get(0).get("damagedVersions").toString()).isEqualTo("[1,2]");
    assertThat(images.get(1).get("damagedVersions").toString()).isEqualTo("[1]");
    assertThat(Run.good(home, "list").text()).contains("damaged: @1,2\n", "damaged: @1\n");
  }

  @Test
  void extractReportsDamagedFilesAndWritesTheRest() throws Exception {
    Path added = Files.writeString(home.resolve("added"), "in a pack of its own");
    run("debugfs", "-w", "-R", "write " + added + " /etc/added", image.toString());
    run("debugfs", "-w", "-R", "rm /etc/os-release", image.toString());
    Run.good(home, "checkin", image.toString(), "disk");
    flip(dataPack(), 400_000);
    Path out = home.resolve("out");
    Run run = Run.at(home, "--json", "extract", "disk:/etc", out.toString());
    assertThat(run.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(run.err()).contains("intarsia: damaged: /etc/noise\n", "1 file is damaged");
    assertThat(MAPPER.readTree(run.out()).get("damaged").toString())
        .isEqualTo("[{\"path\":\"/etc/noise\"}]");
    assertThat(out.resolve("etc/noise")).doesNotExist();
    assertThat(out.resolve("etc/added")).hasContent("in a pack of its own");
  }

  /** All of these files are recoverable, so no version loses data. */
  @ParameterizedTest
  @ValueSource(strings = {"index", "records", "store", "catalog.db"})
  void reportsDamageOutsidePacksOnceWithNoAffectedVersions(String name) throws IOException {
    Path file = home.resolve(".intarsia").resolve(name);
    if (Files.isDirectory(file)) {
      try (Stream<Path> files = Files.list(file)) {
        file = files.findFirst().orElseThrow();
      }
    }
    flip(file, 3);
    JsonNode damaged = damaged("verify");
    assertThat(damaged).hasSize(1);
    assertThat(damaged.get(0).get("file").asString()).startsWith(name);
    assertThat(damaged.get(0).get("versions")).isEmpty();
    assertThat(Run.json(home, "list").get(0).get("damagedVersions")).isEmpty();
  }

  @Test
  void reportsAMissingIndexUntilItIsRebuilt() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve(".intarsia/index"))) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Run checkOut = Run.at(home, "checkout", "disk", home.resolve("none").toString());
    assertThat(checkOut.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(checkOut.err()).contains("index is damaged").contains("intarsia rebuild index");
    assertThat(Run.json(home, "list")).isNotEmpty();
    JsonNode damaged = damaged("verify");
    assertThat(damaged).hasSize(1);
    assertThat(damaged.get(0).get("file").asString()).isEqualTo("index");
    assertThat(damaged.get(0).get("versions")).isEmpty();
    Run.good(home, "rebuild", "index");
    assertIntact();
  }

  @Test
  void successiveSamplesCoverAllData() {
    long read = 0;
    long all = 0;
    for (int i = 0; i < 4; i++) {
      JsonNode sample = Run.json(home, "verify", "--sample", "25%");
      read += sample.get("readBytes").asLong();
      all = sample.get("dataBytes").asLong();
    }
    assertThat(read).isEqualTo(all);
  }

  @Test
  void repairsEveryStoreFileFromAnImageFile() throws Exception {
    Path qcow2 = home.resolve("disk.qcow2");
    run("qemu-img", "convert", "-O", "qcow2", "-c", image.toString(), qcow2.toString());
    Path intactCopy = home.resolve("sound");
    run("cp", "-a", home.resolve(".intarsia").toString(), intactCopy.toString());
    int turn = 0;
    for (Path file : repairable()) {
      int size = (int) Files.size(file);
      for (int cut : new int[] {-1, size / 2}) {
        if (cut < 0) {
          flip(file, size / 3);
        } else {
          Files.write(file, Arrays.copyOf(Files.readAllBytes(file), cut));
        }
        // A catalog that has lost everything, or only unused pages, does not count as damaged.
        if (!file.endsWith("catalog.db")) {
          assertThat(damaged("verify")).as("%s %s", file, cut).isNotEmpty();
        }
        Path source = turn++ % 2 == 0 ? image : qcow2;
        Run repair = Run.at(home, "repair", "--from", source.toString());
        assertThat(repair.status())
            .as("%s cut %s: %s %s", file, cut, repair.err(), repair.text())
            .isZero();
        assertIntact();
        Run.good(home, "gc");
        assertIntact();
        run("rm", "-r", home.resolve(".intarsia").toString());
        run("cp", "-a", intactCopy.toString(), home.resolve(".intarsia").toString());
      }
    }
  }

  private List<Path> repairable() throws IOException {
    List<Path> files = new ArrayList<>(packs());
    try (Stream<Path> index = Files.list(home.resolve(".intarsia/index"))) {
      files.addAll(index.toList());
    }
    try (Stream<Path> records = Files.list(home.resolve(".intarsia/records"))) {
      files.addAll(records.toList());
    }
    files.add(home.resolve(".intarsia/catalog.db"));
    if (Files.exists(home.resolve(".intarsia/settings"))) {
      files.add(home.resolve(".intarsia/settings"));
    }
    return files;
  }

  @Test
  void repairsPacksFromStoresOfAnyChunkSize() throws Exception {
    Path same = home.resolve("same");
    Path other = home.resolve("other");
    for (Map.Entry<Path, String> store : Map.of(same, "64KiB", other, "16KiB").entrySet()) {
      Run.good(
          home, "--store", store.getKey().toString(), "init", "--chunk-size", store.getValue());
      Run.good(home, "--store", store.getKey().toString(), "checkin", image.toString(), "copy");
    }
    for (Path pack : packs()) {
      flip(pack, (int) Files.size(pack) / 2);
    }
    JsonNode repaired = Run.json(home, "repair", "--from", same.toString());
    assertThat(repaired.get("restored")).isEqualTo(repaired.get("lost"));
    assertThat(repaired.get("lost").asLong()).isPositive();
    assertIntact();
    Run.good(home, "gc");
    assertIntact();
    flip(dataPack(), (int) Files.size(dataPack()) / 2);
    assertThat(Run.json(home, "repair", "--from", other.toString()).get("damaged")).isEmpty();
    assertIntact();
  }

  @Test
  void repairsFromUnencryptedAndEncryptedStores() throws Exception {
    Path key = home.resolve("my.key");
    Path wrong = home.resolve("wrong.key");
    Files.writeString(key, "0123456789abcdef".repeat(4));
    Files.writeString(wrong, "fedcba9876543210".repeat(4));
    String plain = home.resolve(".intarsia").toString();
    String encrypted = home.resolve("sealed").toString();
    String[] own = {"--store", encrypted, "--key-file", key.toString()};
    Run.good(home, words(own, "init", "--encrypt"));
    Run.good(home, words(own, "checkin", image.toString(), "copy"));
    for (Path pack : packs()) {
      flip(pack, (int) Files.size(pack) / 2);
    }
    for (String[] options :
        List.of(new String[] {"--from-key-file", wrong.toString()}, new String[0])) {
      Run refused = Run.at(home, words(new String[] {"repair", "--from", encrypted}, options));
      assertThat(refused.status()).as(refused.err()).isEqualTo(ExitStatus.FAILED);
      assertThat(refused.err().lines()).as(refused.err()).hasSize(1);
      assertThat(refused.err()).contains(encrypted);
    }
    Run repair = Run.at(home, "repair", "--from", encrypted, "--from-key-file", key.toString());
    assertThat(repair.status()).as(repair.err() + repair.text()).isZero();
    assertIntact();
    // The stores have different fingerprints for the same chunks.
    String third = home.resolve("third").toString();
    String[] others = {"--store", third, "--key-file", wrong.toString()};
    Run.good(home, words(others, "init", "--encrypt"));
    Run.good(home, words(others, "checkin", image.toString(), "copy"));
    assertRepaired(third, others, "--from", encrypted, "--from-key-file", key.toString());
    assertRepaired(encrypted, own, "--from", plain);
  }

  /** Damages all packs of a store that has {@code copy}, and repairs it. */
  private void assertRepaired(String store, String[] options, String... from) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(store, "packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        flip(pack, (int) Files.size(pack) / 2);
      }
    }
    Path out = home.resolve("out.raw");
    String[] checkOut = words(options, "checkout", "copy", out.toString());
    assertThat(Run.at(home, checkOut).status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    Run repair = Run.at(home, words(words(options, "repair"), from));
    assertThat(repair.status()).as(repair.err() + repair.text()).isZero();
    Run.good(home, checkOut);
    assertThat(Files.mismatch(out, image)).isEqualTo(-1);
    Files.delete(out);
  }

  private static String[] words(String[] first, String... then) {
    return Stream.of(first, then).flatMap(Arrays::stream).toArray(String[]::new);
  }

  /** A directory in place of the pack causes an I/O error, as a bad sector would. */
  @Test
  void treatsUnreadablePacksAsDamaged() throws Exception {
    for (Path pack : packs()) {
      Files.delete(pack);
      Files.createDirectory(pack);
      String name = String.valueOf(pack.getFileName());
      assertThat(damaged("verify").toString()).contains(name);
      Run run = Run.at(home, "checkout", "disk", home.resolve("out.raw").toString());
      assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
      assertThat(run.err()).contains(name, "'intarsia verify'").hasLineCount(1);
      Run.good(home, "repair", "--from", image.toString());
      assertIntact();
    }
  }

  @Test
  void healsPacksFromParity() throws IOException {
    for (String command : List.of("heal", "repair")) {
      for (Path pack : packs()) {
        byte[] bytes = Files.readAllBytes(pack);
        Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + bytes.length / 50, (byte) 0);
        Files.write(pack, bytes);
      }
      Run run = Run.at(home, "verify");
      assertThat(run.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
      assertThat(run.text()).contains("damaged packs can be repaired from parity");
      Run read = Run.good(home, "cat", "disk:/etc/noise");
      assertThat(read.out()).isEqualTo(content);
      assertThat(read.err()).contains("'intarsia repair'").hasLineCount(1);
      assertThat(Run.good(home, command).text()).doesNotContain("'intarsia gc'");
      assertThat(Run.good(home, "cat", "disk:/etc/noise").err()).isEmpty();
      assertIntact();
    }
  }

  @Test
  void repairReportsTheExactExtentOfDamage() throws IOException {
    assertThat(Run.good(home, "repair").text()).isEqualTo("no damage found\n");
    flip(dataPack(), 400_000);
    assertThat(Run.good(home, "repair", "--from", image.toString()).text())
        .contains(
            "1 file was damaged; 1 chunk was lost",
            "all damage was repaired; run 'intarsia gc' to delete the damaged packs")
        .doesNotContain("no damage found");
  }

  @Test
  void repairReportsWhatItCannotRestore() throws IOException {
    String record = "records/0000000000000001.rec";
    flip(home.resolve(".intarsia").resolve(record), 30);
    assertThat(Run.at(home, "verify").text())
        .contains("'intarsia repair' to rebuild", "--from BACKUP");
    Files.delete(home.resolve(".intarsia/records/0000000000000001-copy"));
    Files.delete(home.resolve(".intarsia/catalog.db"));
    Run repair = Run.at(home, "repair");
    assertThat(repair.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(repair.err() + repair.text()).contains(record);
    assertThat(Run.good(home, "help", "repair").text()).contains("records", "parity");
  }

  @Test
  void rejectsInvalidSamplePercentages() {
    for (String percent : List.of("0", "-1", "100.1", "101%", "NaN", "x", "", "%", "1e9", "5%%")) {
      Run run = Run.at(home, "verify", "--sample=" + percent);
      assertThat(run.status()).as("%s: %s", percent, run.err()).isEqualTo(ExitStatus.WRONG_USAGE);
    }
  }

  @Test
  void acceptsAnyPositiveSampleUpTo100Percent() {
    for (String percent : List.of("0.001", "1e-300", "5", "99.9%", "100")) {
      assertThat(Run.json(home, "verify", "--sample", percent).get("damaged"))
          .as(percent)
          .isEmpty();
    }
  }

  @Test
  void keepsReportingChunksThatTheSourceAlsoLacks() throws Exception {
    Path other = home.resolve("other");
    Run.good(home, "--store", other.toString(), "init");
    Run.good(home, "--store", other.toString(), "checkin", image.toString(), "copy");
    Path pack = dataPack();
    byte[] bytes = Files.readAllBytes(pack);
    bytes[300_000] ^= 4;
    bytes[700_000] ^= 4;
    Files.write(pack, bytes);
    deleteParity(pack);
    // the source has only the second half of the file
    try (Stream<Path> files = Files.walk(other.resolve("packs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.size(file) > content.length) {
          flip(file, 300_000);
        }
      }
    }
    JsonNode lost = damaged("repair", "--from", other.toString());
    assertThat(lost).isNotEmpty();
    assertThat(damaged("verify")).isEqualTo(lost);
    assertThat(damaged("verify", "--quick")).isEqualTo(lost);
    assertThat(Run.json(home, "versions", "disk").get(0).get("lost").asLong())
        .isEqualTo(lost.size());
    assertThat(Run.at(home, "checkout", "disk", home.resolve("x").toString()).status())
        .isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(Run.at(home, "repair", "--from", image.toString()).status()).isZero();
    assertIntact();
    assertThat(Run.json(home, "versions", "disk").get(0).get("lost").asLong()).isZero();
  }

  @Test
  void rejectsUnusableSourcesInOneLine() throws Exception {
    Path empty = Files.createDirectory(home.resolve("empty"));
    Path damagedStore = home.resolve("damaged");
    Run.good(home, "--store", damagedStore.toString(), "init");
    flip(damagedStore.resolve("store"), 20);
    flip(damagedStore.resolve("store.copy"), 20);
    for (String from :
        List.of(
            home.resolve("nowhere").toString(),
            empty.toString(),
            damagedStore.toString(),
            home.resolve(".intarsia").toString())) {
      Run run = Run.at(home, "repair", "--from", from);
      assertThat(run.status()).as(from).isEqualTo(ExitStatus.FAILED);
      assertThat(run.err().lines()).as(run.err()).hasSize(1);
      assertThat(run.err()).contains(from);
    }
  }
}
