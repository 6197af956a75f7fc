package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A killed check-in leaves the store intact, and a retry reuses the data that it stored. */
@Tag("kill")
@Tag("disk")
class CrashTest {
  private static final long SEED = 20260106;
  private static final int KILLS = Sample.count(2, 8);
  private static final int IMAGE_BYTES = Sample.count(60_000_000, 150_000_000);

  @TempDir Path directory = Path.of("");
  private Path store = Path.of("");
  private Path earlier = Path.of("");
  private Path image = Path.of("");

  @BeforeEach
  void prepare() throws IOException {
    store = directory.resolve("store");
    earlier = Images.random(directory.resolve("earlier"), SEED, 2_000_000);
    image = Images.random(directory.resolve("image"), SEED + 1, IMAGE_BYTES);
    Stored.create(store);
    Stored.checkIn(store, earlier, "image");
  }

  @Test
  void killedCheckInLeavesStoreIntact() throws Exception {
    long millis = measureCheckInMillis();
    Random random = Sample.varyingRandom(SEED);
    for (int i = 0; i < KILLS; i++) {
      Cli.Running running = Cli.at(store).startInStore("checkin", image, "image");
      running.process().waitFor(random.nextLong(millis / 4, millis), TimeUnit.MILLISECONDS);
      kill(running);
      Stored.assertSound(store);
      Stored.assertContentEquals(store, "image@1", earlier);
    }
    JsonNode result = Cli.at(store).json("checkin", image, "image");
    Stored.assertContentEquals(store, "image@" + result.get("version").intValue(), image);
    Stored.assertSound(store);
    Cli.at(store).good("gc");
    Stored.assertContentEquals(store, "image@" + result.get("version").intValue(), image);
  }

  /** Measures an uninterrupted check-in of the same image. */
  private long measureCheckInMillis() throws IOException {
    Path other = directory.resolve("other");
    Stored.create(other);
    long start = System.nanoTime();
    Cli.at(other).good("checkin", image, "image");
    Tool.run("rm", "-r", other);
    return (System.nanoTime() - start) / 1_000_000;
  }

  /** The commit lock keeps the check-in from publishing its packs or ending before the kill. */
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void reusesPacksSealedBeforeKill() throws Exception {
    try (var _ = StoreBackend.of(store).coordination().lock(Coordination.Lock.COMMIT)) {
      Cli.Running running = Cli.at(store).start("checkin", image, "image");
      try {
        while (countDataPacks() == 0) {
          assertThat(running.process().isAlive()).as("the check-in is running").isTrue();
          Thread.sleep(10);
        }
      } finally {
        kill(running);
      }
    }
    JsonNode result = Cli.at(store).json("checkin", image, "image");
    assertThat(result.get("version").intValue()).isEqualTo(2);
    assertThat(result.get("newBytes").longValue()).isLessThan(IMAGE_BYTES * 3L / 4);
    assertThat(result.get("storedBytes").longValue()).isLessThan(IMAGE_BYTES * 3L / 4);
    Stored.assertContentEquals(store, "image", image);
  }

  private static void kill(Cli.Running running) throws IOException {
    running.process().destroyForcibly();
    Cli.end(running);
  }

  /** Counts only data packs, because the small pack of objects may be written first. */
  private long countDataPacks() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      return files
          .filter(file -> file.toString().endsWith(".pack"))
          .filter(file -> file.toFile().length() > 10_000_000)
          .count();
    }
  }
}
