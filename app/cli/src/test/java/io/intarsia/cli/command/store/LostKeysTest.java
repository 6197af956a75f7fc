package io.intarsia.cli.command.store;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No command writes to an encrypted store that lacks {@code keys} and {@code keys.copy}, so
 * restoring those files recovers it.
 */
@Tag("slow")
class LostKeysTest {
  @TempDir Path home;
  private Path store;
  private String key;
  private String image;

  @BeforeEach
  void makeStore() throws IOException {
    store = home.resolve(".intarsia");
    key = randomFile("my.key", 32).toString();
    image = randomFile("disk.raw", 100_000).toString();
    Run.good(home, "--key-file", key, "init", "--encrypt");
    Run.good(home, "--key-file", key, "config", "compression.level", "3");
    Run.good(home, "--key-file", key, "checkin", image, "disk");
  }

  private Path randomFile(String name, int length) throws IOException {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Files.write(home.resolve(name), bytes);
  }

  private List<String> commands() {
    String out = home.resolve("out").toString();
    return List.of(
        "list",
        "show disk",
        "digest disk",
        "stats",
        "search x",
        "verify",
        "verify --quick",
        "gc",
        "gc --dry-run",
        "optimize",
        "repair",
        "repair --from " + image,
        "rebuild index",
        "rebuild catalog",
        "config gc.slack 4",
        "key list",
        "key rotate",
        "remove disk@1",
        "reindex disk",
        "checkout disk " + out,
        "checkin " + image + " disk");
  }

  @Test
  void everyCommandFailsWithoutModifyingTheStore() throws IOException {
    Files.delete(store.resolve("keys"));
    Files.delete(store.resolve("keys.copy"));
    assertRefusedByAll();
    Files.delete(store.resolve("catalog.db"));
    assertRefusedByAll();
  }

  /** The version records then show that the store is encrypted. */
  @Test
  void detectsMissingKeysEvenIfBothHeadersAreCorrupt() throws IOException {
    Map<String, byte[]> keys = new TreeMap<>();
    for (String name : List.of("keys", "keys.copy", "store", "store.copy")) {
      keys.put(name, Files.readAllBytes(store.resolve(name)));
    }
    Files.delete(store.resolve("keys"));
    Files.delete(store.resolve("keys.copy"));
    Files.write(store.resolve("store"), new byte[64]);
    Files.write(store.resolve("store.copy"), new byte[64]);
    assertRefusedByAll();
    for (Map.Entry<String, byte[]> file : keys.entrySet()) {
      Files.write(store.resolve(file.getKey()), file.getValue());
    }
    assertThat(Run.good(home, "--key-file", key, "verify").text()).contains("no damage");
  }

  /** Simulates writes by commands that mistook the store for an unencrypted one. */
  @Test
  void repairsUnencryptedFilesInAnEncryptedStore() throws IOException {
    Path plain = home.resolve("plain");
    Run.good(home, "--store", plain.toString(), "init");
    Run.good(home, "--store", plain.toString(), "checkin", image, "other");
    Files.copy(plain.resolve("catalog.db"), store.resolve("catalog.db"), REPLACE_EXISTING);
    new Condemned(1, Map.of()).write(new DirectoryBlobs(store, "test"));
    Files.delete(store.resolve("settings"));
    try (Stream<Path> index = Files.list(store.resolve("index"))) {
      for (Path segment : (Iterable<Path>) index::iterator) {
        Files.delete(segment);
      }
    }
    Run.good(home, "--key-file", key, "repair");
    assertThat(Run.good(home, "--key-file", key, "verify").text()).contains("no damage");
    Path out = home.resolve("out");
    Run.good(home, "--key-file", key, "checkout", "disk", out.toString());
    assertThat(out).hasSameBinaryContentAs(Path.of(image));
  }

  private void assertRefusedByAll() throws IOException {
    Map<String, String> before = files();
    for (String command : commands()) {
      for (String global : List.of("", "--key-file " + key + " ")) {
        Run run = Run.at(home, (global + command).split(" "));
        assertThat(run.status()).as(global + command + ": " + run.err()).isEqualTo(3);
        assertThat(run.err())
            .as(global + command)
            .startsWith("intarsia: keys is damaged: the file is missing")
            .containsOnlyOnce("\n");
        assertThat(files()).as(global + command).isEqualTo(before);
      }
    }
  }

  /** The fingerprint of each store file, by name. */
  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(store)) {
      for (Path file : (Iterable<Path>) all.filter(Files::isRegularFile)::iterator) {
        byte[] bytes = Files.readAllBytes(file);
        files.put(
            store.relativize(file).toString(), Fingerprint.ofChunk(bytes, 0, bytes.length).toHex());
      }
    }
    return files;
  }
}
