package io.intarsia.acceptance;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import io.intarsia.store.crypt.KeySource;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A push that is killed at any moment leaves the receiver intact, and a retry succeeds. */
@Tag("kill")
@Tag("disk")
class KilledPushTest {
  private static final long SEED = 20261220;
  private static final int KILLS = Sample.count(4, 20);
  private static final int IMAGE_BYTES = Sample.count(10_000_000, 100_000_000);

  @TempDir Path directory = Path.of("");

  @Test
  void killedPushLeavesReceiverIntact() throws Exception {
    Random random = Sample.varyingRandom(SEED);
    Path from = directory.resolve("from");
    Path to = directory.resolve("to");
    Stored.create(from);
    Stored.create(to);
    Path image = Images.random(directory.resolve("image"), SEED, IMAGE_BYTES);
    Stored.checkIn(from, image, "image");
    long start = System.nanoTime();
    Path whole = directory.resolve("whole");
    Stored.create(whole);
    Cli.at(from).good("push", "image", whole);
    long millis = (System.nanoTime() - start) / 1_000_000;
    for (int i = 0; i < KILLS; i++) {
      Cli.Running running = Cli.at(from).startInStore("push", "image", to);
      running.process().waitFor(random.nextLong(millis / 4, millis), TimeUnit.MILLISECONDS);
      running.process().destroyForcibly();
      Cli.end(running);
      Stored.assertSound(to, KeySource.NONE);
    }
    Cli.at(from).good("push", "image", to);
    Stored.assertContentEquals(to, "image", image);
    Stored.assertSound(to, KeySource.NONE);
  }
}
