package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.RandomFileSystem;
import io.intarsia.interop.RandomWork;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.checkin.CheckInResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The kernel randomly populates file systems with random features, and some are copied while
 * mounted. Each version must match the kernel's listing and round-trip bit for bit. {@code
 * -Dintarsia.long=true} runs many seeds; {@code -Dintarsia.seed=N} replays one.
 */
@Tag("root")
class RandomFileSystemsTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final @Nullable Long SEED = Long.getLong("intarsia.seed");
  private static final int KINDS = RandomFileSystem.Kind.values().length;
  private static final int RUNS =
      Integer.getInteger("intarsia.runs", SEED != null ? 1 : LONG ? 200 : KINDS);

  /** This seed and the next four give one of each kind. A short run takes a sample of them. */
  private static final long FIRST_SEED = 20;

  private static final int MAX_VERSIONS = 4;
  private static final int STEPS = 80;

  @TempDir Path directory = Path.of("");

  @Test
  void listsWhatTheKernelSees() throws IOException {
    Kernel.required();
    long first = SEED != null ? SEED : FIRST_SEED;
    System.out.println("file systems from -Dintarsia.seed=" + first);
    List<Long> seeds = LongStream.range(first, first + RUNS).boxed().toList();
    for (long each : seeds) {
      Path home = Files.createDirectory(directory.resolve("seed-" + each));
      run(each, home);
      Tool.run("rm", "-r", home);
    }
  }

  /** Rotates through the types, so that a few runs cover all of them. */
  private static void run(long seed, Path home) throws IOException {
    // Adjacent seeds would produce similar first values.
    Random random = new Random(new Random(seed).nextLong());
    RandomFileSystem.Kind[] kinds = RandomFileSystem.Kind.values();
    RandomFileSystem made =
        RandomFileSystem.make(home.resolve("image"), random, kinds[(int) (seed % kinds.length)]);
    try {
      checkVersionChain(made, random, home);
    } catch (AssertionError e) {
      throw new AssertionError(
          "replay with -Dintarsia.seed=%d (%s, %s): %s"
              .formatted(seed, made.options(), made.work(), e.getMessage()),
          e);
    }
  }

  private static void checkVersionChain(RandomFileSystem made, Random random, Path home)
      throws IOException {
    Path store = home.resolve("store");
    Cli cli = Cli.at(store);
    Stored.create(store);
    RandomWork work = new RandomWork(random, home, made.hasInlineData());
    int versions = 1 + random.nextInt(MAX_VERSIONS);
    for (int version = 1; version <= versions; version++) {
      Path copy = home.resolve("version-" + version);
      boolean mounted = made.mayBeCopiedMounted() && random.nextBoolean();
      Kernel.mounted(
          made.image(),
          "loop," + made.work(),
          point -> {
            fill(work, point, random);
            if (mounted) {
              made.copyMounted(point, copy);
            }
          });
      if (!mounted) {
        Tool.run("cp", "--sparse=always", made.image(), copy);
      }
      String name = "image@" + version;
      CheckInResult result = Stored.assertRoundTrip(store, copy, "image");
      assertThat(result.understood().getFirst().problem()).as(name).isNull();
      assertThat(
              Entry.differences(
                  Entry.ofListing(cli.json("ls", "-R", name + ":/")),
                  Kernel.list(copy, made.kind().referenceMountOptions())))
          .as(name + (mounted ? ", copied while it was mounted" : ""))
          .isEmpty();
      Files.delete(copy);
    }
    assertThat(cli.json("show", "image").toString()).doesNotContain("Checksum errors");
  }

  private static void fill(RandomWork work, Path point, Random random) {
    try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      work.runSteps(point, STEPS);
      socket.bind(UnixDomainSocketAddress.of(point.resolve("socket-" + random.nextInt(1 << 30))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
