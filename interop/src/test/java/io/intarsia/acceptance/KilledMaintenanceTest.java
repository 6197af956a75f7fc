package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Killing gc, an index merge or a key rotation at any moment leaves the store intact with all its
 * versions, and a retry succeeds.
 */
@Tag("kill")
@Tag("disk")
class KilledMaintenanceTest {
  private static final long SEED = 20261122;
  private static final int KILLS = Sample.count(1, 3);
  private static final int IMAGE_BYTES = Sample.count(2_000_000, 8_000_000);
  private static final int SMALLEST_CHUNK = 4 << 10;
  private static final int MAX_SEGMENTS = 12;

  @TempDir Path directory = Path.of("");
  private final Random random = Sample.varyingRandom(SEED);
  private final Map<String, Path> images = new TreeMap<>();
  private KeySource keys = KeySource.NONE;
  private List<Object> keyArgs = List.of();

  /** Half of each pack is garbage, so that all are rewritten. */
  @Test
  void survivesKilledGc() throws Exception {
    Path store = directory.resolve("store");
    Stored.create(store);
    for (int i = 0; i < 3; i++) {
      Path image = Images.random(directory.resolve("image-" + i), SEED + i, 2 * IMAGE_BYTES);
      Stored.checkIn(store, image, "removed-" + i);
      Path half = Files.copy(image, directory.resolve("half-" + i));
      Images.resize(half, IMAGE_BYTES);
      images.put("half-" + i, half);
      Stored.checkIn(store, half, "half-" + i);
      Cli.at(store).good("remove", "removed-" + i + "@1", "--purge");
    }
    long millis = measureMillis(copy(store), "gc");
    for (int i = 0; i < KILLS; i++) {
      Path copy = copy(store);
      runAndKill(copy, millis, "gc");
      assertComplete(copy);
      Cli.at(copy).good("gc");
      assertComplete(copy);
      assertThat(packBytes(copy)).isLessThan(4L * IMAGE_BYTES);
    }
  }

  /** A check-in that finds too many segments merges them. */
  @Test
  void survivesKilledIndexMerge() throws Exception {
    Path store = directory.resolve("store");
    Libraries.create(store, SMALLEST_CHUNK).close();
    Path beforeMerge = copy(store);
    for (int segments = 0; segments <= names(store, "index").size(); ) {
      segments = names(store, "index").size();
      assertThat(segments).as("index segments without a merge").isLessThan(MAX_SEGMENTS);
      beforeMerge = copy(store);
      String name = "image-" + images.size();
      images.put(name, Images.random(directory.resolve(name), SEED + images.size(), IMAGE_BYTES));
      Stored.checkIn(store, images.getOrDefault(name, store), name);
    }
    String last = "image-" + (images.size() - 1);
    Path image = images.getOrDefault(last, store);
    images.remove(last);
    long millis = measureMillis(copy(beforeMerge), "checkin", image, last);
    for (int i = 0; i < KILLS; i++) {
      Path copy = copy(beforeMerge);
      if (i == 0) {
        killWhenIndexChanges(copy, "checkin", image, "another");
      } else {
        runAndKill(copy, millis, "checkin", image, "another");
      }
      assertComplete(copy);
      Cli.at(copy).good("checkin", image, "another");
      Stored.assertContentEquals(copy, "another", image);
      assertComplete(copy);
    }
  }

  @Test
  void survivesKilledKeyRotation() throws Exception {
    Path store = createEncryptedStore();
    long millis = measureMillis(copy(store), "key", "rotate");
    for (int i = 0; i < KILLS; i++) {
      runAndKill(store, millis, "key", "rotate");
      assertComplete(store);
    }
    rotateAndReencrypt(store);
  }

  @Test
  void survivesKilledReencryption() throws Exception {
    Path store = createEncryptedStore();
    long millis = measureMillis(copy(store), "key", "rotate", "--reencrypt");
    for (int i = 0; i < KILLS; i++) {
      runAndKill(store, millis, "key", "rotate", "--reencrypt");
      assertComplete(store);
    }
    rotateAndReencrypt(store);
  }

  /** Creates an encrypted store with one version. Later commands use its key. */
  private Path createEncryptedStore() throws IOException {
    Path store = directory.resolve("store");
    Path key = Files.write(directory.resolve("key"), TestKeys.hexadecimal(SEED));
    keys = () -> Secret.of(Files.readAllBytes(key));
    keyArgs = List.of("--key-file", key);
    Cli.at(store).good(withKey("init", "--encrypt"));
    int size = Sample.count(2, 4) * IMAGE_BYTES;
    images.put("image", Images.random(directory.resolve("image"), SEED, size));
    Stored.checkIn(store, keys, images.getOrDefault("image", store), "image");
    return store;
  }

  private void rotateAndReencrypt(Path store) throws IOException {
    int epoch =
        Cli.at(store).json(withKey("key", "rotate", "--reencrypt")).get("dataKey").intValue();
    assertThat(epoch).isGreaterThan(1);
    for (String pack : names(store, "packs")) {
      assertThat(Files.readAllBytes(store.resolve(pack))[12]).as(pack).isEqualTo((byte) epoch);
    }
    assertComplete(store);
  }

  private Object[] withKey(Object... words) {
    List<Object> all = new ArrayList<>(keyArgs);
    all.addAll(List.of(words));
    return all.toArray();
  }

  private Path copy(Path store) throws IOException {
    Path copy = Files.createTempDirectory(directory, "copy").resolve("store");
    Tool.run("cp", "-a", store, copy);
    return copy;
  }

  /** Measures an uninterrupted run of the command. */
  private long measureMillis(Path store, Object... words) {
    long start = System.nanoTime();
    Cli.at(store).good(withKey(words));
    Tool.run("rm", "-r", store);
    return (System.nanoTime() - start) / 1_000_000;
  }

  /** Kills the command at a random moment after it has opened the store. */
  private void runAndKill(Path store, long millis, Object... words) throws Exception {
    Cli.Running running = Cli.at(store).startInStore(withKey(words));
    running.process().waitFor(random.nextLong(millis / 3, millis + 1), TimeUnit.MILLISECONDS);
    kill(running);
  }

  private void killWhenIndexChanges(Path store, Object... words) throws Exception {
    List<String> before = segments(store);
    Cli.Running running = Cli.at(store).start(withKey(words));
    while (segments(store).equals(before) && running.process().isAlive()) {
      Thread.sleep(2);
    }
    kill(running);
  }

  /** Reads only names, because the files may be deleted at any moment. */
  private static List<String> segments(Path store) throws IOException {
    try (Stream<Path> files = Files.list(store.resolve("index"))) {
      return files.map(Path::toString).sorted().toList();
    }
  }

  private static void kill(Cli.Running running) {
    running.process().destroyForcibly();
    Cli.end(running);
  }

  private void assertComplete(Path store) throws IOException {
    Stored.assertSound(store, keys);
    try (Library library = Libraries.open(store, keys)) {
      assertThat(library.list()).hasSizeGreaterThanOrEqualTo(images.size());
    }
    for (Map.Entry<String, Path> image : images.entrySet()) {
      Stored.assertContentEquals(store, keys, image.getKey(), image.getValue());
    }
  }

  private static long packBytes(Path store) throws IOException {
    long bytes = 0;
    for (String pack : names(store, "packs")) {
      bytes += Files.size(store.resolve(pack));
    }
    return bytes;
  }

  private static List<String> names(Path store, String folder) throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve(folder))) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> store.relativize(file).toString())
          .sorted()
          .toList();
    }
  }
}
