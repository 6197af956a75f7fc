package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.TestCluster;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Opens a store of each format, and expects the answers that the build which wrote it gave. {@code
 * earlier/stores.py} describes the archives.
 */
@Tag("daemon")
class StoreFormatsTest {
  private static final Path ARCHIVES = Path.of("src/test/resources/stores");
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  /** Keys whose values change with gc, a new index or the clock. */
  private static final Set<String> VARYING =
      Set.of("exclusiveBytes", "sharedBytes", "writtenAgeSeconds");

  /**
   * A reworded message, the writes of a live image on a host that has not reported them, and a new
   * default.
   */
  private static final Set<String> INTENDED_CHANGES =
      Set.of(
          "log --json /3/detail was \"by host1; what was there is moved-host1\","
              + " and is \"by host1; the previous data is kept as moved-host1\"",
          "live --json /1/writtenBytes was 0, and is null",
          "config --json /undelete.days was 0, and is 7");

  @TempDir Path directory = Path.of("");

  static List<String> archives() throws IOException {
    try (Stream<Path> files = Files.list(ARCHIVES)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void everyReleasedFormatHasAStore() throws IOException {
    String specification = Files.readString(Path.of("../docs/internals/formats/store.md"));
    String changelog = Files.readString(Path.of("../CHANGELOG.md"));
    assertThat(Pattern.compile("(?m)^\\| (\\d+) \\| (\\S+) ").matcher(specification).results())
        .filteredOn(row -> changelog.contains("\n## " + row.group(2)))
        .map(row -> "%02d.tar.gz".formatted(Integer.parseInt(row.group(1))))
        .isNotEmpty()
        .isSubsetOf(archives());
  }

  @ParameterizedTest
  @MethodSource("archives")
  void readsAllThatItsBuildRead(String archive) throws Exception {
    read(archive, List.of());
  }

  /** The catalog and the index would otherwise hide records and packs that cannot be parsed. */
  @ParameterizedTest
  @MethodSource("archives")
  void readsTheSameFromRecordsAndPacks(String archive) throws Exception {
    read(archive, List.of("rebuild catalog", "rebuild index", "gc"));
  }

  @Test
  @Tag("root")
  @Timeout(600)
  void readsTheLiveDirectory() throws Exception {
    Kernel.required();
    JsonNode files = unpack("14.tar.gz").required("files");
    assertThat(files).isNotEmpty();
    Cli cli = Cli.at(directory.resolve("store"));
    assertHasFiles(cli, files);
    // A mirror has only the checkpoint.
    cli.good("mirror", directory.resolve("mirror"));
    Cli restored = Cli.at(directory.resolve("restored"));
    restored.good("mirror", "--restore", directory.resolve("mirror"));
    assertHasFiles(restored, files);
  }

  private void assertHasFiles(Cli cli, JsonNode files) throws Exception {
    Path point = Files.createDirectories(directory.resolve("point"));
    Cli.Running mount = cli.start("mount", "--live", point);
    while (Files.size(mount.out()) == 0 && mount.process().isAlive()) {
      Thread.sleep(20);
    }
    try {
      for (Map.Entry<String, JsonNode> file : files.properties()) {
        assertThat(sha256(Files.readAllBytes(point.resolve(file.getKey()))))
            .as(file.getKey())
            .isEqualTo(file.getValue().asString());
      }
    } finally {
      cli.run("umount", point);
      assertThat(Cli.end(mount).status()).isZero();
    }
  }

  /** Omits the records of local NBD clients, which count until the archive's host reboots. */
  private JsonNode unpack(String archive) {
    Tool.run(
        "tar",
        "--no-same-owner",
        "--exclude=locks/nbd/*",
        "-xf",
        ARCHIVES.resolve(archive),
        "-C",
        directory);
    return MAPPER.readTree(directory.resolve("expected.json"));
  }

  private void read(String archive, List<String> preparations) throws Exception {
    JsonNode readings = unpack(archive).required("readings");
    if (Files.exists(directory.resolve("store"))) {
      read(Cli.at(directory.resolve("store")), preparations, readings);
    } else {
      try (TestCluster cluster = new TestCluster()) {
        read(Cli.at(restore(cluster)), preparations, readings);
      }
    }
  }

  private static void psql(String database, String input) throws IOException {
    Tool.run(
        TestDatabase.binDirectory().resolve("psql"),
        "--set=ON_ERROR_STOP=1",
        "--username=intarsia",
        input,
        database.substring("jdbc:".length()));
  }

  private Path restore(TestCluster cluster) throws IOException {
    String database = cluster.create();
    psql(database, "--file=" + directory.resolve("database.sql"));
    if (Files.exists(directory.resolve("bucket/journal"))) {
      // The journals of a restored dump are dropped, so this one must pass for the original.
      psql(database, "--command=update intarsia_log set origin = intarsia_current_origin()");
    }
    String prefix = "/images" + database.substring(database.lastIndexOf('/')) + "/";
    Path bucket = directory.resolve("bucket");
    try (Stream<Path> files = Files.walk(bucket)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        cluster.objects().put(prefix + bucket.relativize(file), Files.readAllBytes(file));
      }
    }
    Path settings = cluster.host(database, directory.resolve("host"));
    Files.move(directory.resolve("local"), directory.resolve("host/local"));
    return settings;
  }

  private void read(Cli cli, List<String> preparations, JsonNode readings) throws Exception {
    preparations.forEach(command -> run(cli, command));
    List<String> differences = new ArrayList<>();
    for (JsonNode reading : readings) {
      String command = reading.required("command").asString();
      byte[] output = run(cli, command);
      if (command.contains("OUT")) {
        output = Files.readAllBytes(directory.resolve("OUT"));
        Files.delete(directory.resolve("OUT"));
      }
      if (reading.has("json")) {
        compare(command + " ", reading.required("json"), MAPPER.readTree(output), differences);
      } else if (reading.has("sha256")) {
        assertThat(sha256(output)).as(command).isEqualTo(reading.required("sha256").asString());
      }
    }
    assertThat(differences).isSubsetOf(INTENDED_CHANGES);
    run(cli, "verify");
  }

  /** Objects may have gained keys. */
  private static void compare(String place, JsonNode then, JsonNode now, List<String> differences) {
    if (then.isObject() && now.isObject()) {
      for (String key : then.propertyNames()) {
        if (!VARYING.contains(key)) {
          compare(place + "/" + key, then.path(key), now.path(key), differences);
        }
      }
    } else if (then.isArray() && now.isArray() && then.size() == now.size()) {
      for (int i = 0; i < then.size(); i++) {
        compare(place + "/" + i, then.path(i), now.path(i), differences);
      }
    } else if (!then.equals(now)) {
      differences.add(place + " was " + then + ", and is " + now);
    }
  }

  private byte[] run(Cli cli, String command) {
    List<Object> words = new ArrayList<>();
    if (Files.exists(directory.resolve("key"))) {
      words.addAll(List.of("--key-file", directory.resolve("key")));
    }
    for (String word : command.split(" ", -1)) {
      words.add(word.equals("OUT") ? directory.resolve(word) : word);
    }
    return cli.good(words.toArray());
  }

  private static String sha256(byte[] bytes) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }
}
