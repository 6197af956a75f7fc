package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that check in, remove and collect garbage in one store at once lose nothing. */
@Tag("slow")
class TogetherTest {
  private static final long SEED = 20260107;
  private static final int ROUNDS = Sample.count(1, 3);

  @TempDir Path directory = Path.of("");

  @Test
  void concurrentCheckInsAndGcLoseNothing() throws IOException {
    Path store = directory.resolve("store");
    Stored.create(store);
    Cli.at(store).good("config", "undelete.days", "0");
    Path tree = Images.tree(directory.resolve("tree"), SEED);
    Path one = Images.ext(directory.resolve("one"), "-t ext4", tree, "20M");
    Path two = Images.ext(directory.resolve("two"), "-t ext4 -b 1024", tree, "20M");
    Path noise = Images.random(directory.resolve("noise"), SEED, 5_000_000);
    Stored.checkIn(store, noise, "kept");
    for (int round = 0; round < ROUNDS; round++) {
      // The chunks that the check-ins will reuse become garbage first.
      Stored.checkIn(store, one, "removed");
      Stored.checkIn(store, two, "removed");
      Cli cli = Cli.at(store);
      cli.good("remove", "removed@" + (2 * round + 1));
      cli.good("remove", "removed@" + (2 * round + 2));
      assertAllSucceed(
          cli.start("checkin", one, "one-" + round),
          cli.start("gc"),
          cli.start("checkin", two, "two-" + round),
          cli.start("gc"));
      Stored.assertSound(store);
    }
    Cli.at(store).good("gc");
    Stored.assertSound(store);
    for (int round = 0; round < ROUNDS; round++) {
      Stored.assertContentEquals(store, "one-" + round, one);
      Stored.assertContentEquals(store, "two-" + round, two);
    }
    Stored.assertContentEquals(store, "kept", noise);
  }

  @Test
  void concurrentCheckInsOfOneImageGetDistinctVersions() throws IOException {
    Path store = directory.resolve("store");
    Stored.create(store);
    List<Cli.Running> all = new ArrayList<>();
    int processes = Sample.count(3, 8);
    for (int i = 0; i < processes; i++) {
      Path image = Images.random(directory.resolve("image-" + i), SEED + i, 1_000_000);
      all.add(Cli.at(store).start("checkin", image, "same"));
    }
    assertAllSucceed(all.toArray(new Cli.Running[0]));
    assertThat(Cli.at(store).json("versions", "same")).hasSize(processes);
    Stored.assertSound(store);
  }

  private static void assertAllSucceed(Cli.Running... all) {
    for (Cli.Running running : all) {
      Cli.Outcome outcome = Cli.end(running);
      assertThat(outcome.status()).as(outcome.err()).isZero();
    }
  }
}
