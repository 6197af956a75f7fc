package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A killed repair can be rerun, and does not worsen the remaining damage. */
@Tag("kill")
@Tag("disk")
class RepairKillTest {
  private static final long SEED = 20_261_121;
  private static final int KILLS = Sample.count(1, 6);
  private static final int IMAGE_BYTES = Sample.count(10_000_000, 80_000_000);

  @TempDir Path directory = Path.of("");

  @Test
  void completesRepairAfterKills() throws Exception {
    Path image = Images.random(directory.resolve("image"), SEED, IMAGE_BYTES);
    Path store = directory.resolve("store");
    Stored.create(store);
    Stored.checkIn(store, image, "image");
    damage(store);
    Path other = directory.resolve("other");
    Tool.run("cp", "-a", store, other);
    long start = System.nanoTime();
    Cli.at(other).good("repair", "--from", image);
    long millis = (System.nanoTime() - start) / 1_000_000;
    Random random = Sample.varyingRandom(SEED);
    for (int i = 0; i < KILLS; i++) {
      Cli.Running running = Cli.at(store).startInStore("repair", "--from", image);
      running.process().waitFor(random.nextLong(millis / 5, millis), TimeUnit.MILLISECONDS);
      running.process().destroyForcibly();
      Cli.end(running);
    }
    Cli.at(store).good("repair", "--from", image);
    Stored.assertSound(store);
    Stored.assertContentEquals(store, "image", image);
    Cli.at(store).good("gc");
    Stored.assertSound(store);
    Stored.assertContentEquals(store, "image", image);
  }

  /** Corrupts scattered bytes of each pack, so that each is only partly readable. */
  private static void damage(Path store) throws IOException {
    List<Path> packs;
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      packs = files.filter(file -> file.toString().endsWith(".pack")).toList();
    }
    assertThat(packs).hasSizeGreaterThan(1);
    for (Path pack : packs) {
      byte[] bytes = Files.readAllBytes(pack);
      for (int at = bytes.length / 10; at < bytes.length; at += bytes.length / 5) {
        bytes[at] ^= 1;
      }
      Files.write(pack, bytes);
      Files.deleteIfExists(
          Path.of(pack.toString().replace("/packs/", "/heal/").replace(".pack", ".heal")));
    }
  }
}
