package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.RandomWork;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.interop.XfsImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** XFS with a dirty log is listed as the kernel lists a copy after recovery. */
@Tag("root")
class DirtyLogTest {
  private static final long MEBIBYTE = 1 << 20;
  private static final long SEED = 20261219;

  @TempDir Path directory = Path.of("");
  private Path image = Path.of("");

  @BeforeEach
  void requireKernel() {
    Kernel.required();
    image = directory.resolve("dirty.img");
  }

  /** Crashes in the middle of work or after a sync. Small logs wrap around. */
  @ParameterizedTest
  @MethodSource("crashes")
  void replaysLogAfterCrash(String options, String stop) throws IOException {
    Path plain = Images.tree(directory.resolve("plain"), 8);
    XfsImages.make(image, options, plain, 200 * MEBIBYTE);
    RandomWork work = new RandomWork(new Random(SEED), directory, false);
    Kernel.mounted(
        image,
        "loop",
        point -> {
          runWorkload(work, point, 600);
          Tool.run("sync", "-f", point);
          runWorkload(work, point, 200);
          Tool.run("xfs_io", "-x", "-c", stop, point);
        });
    assertListedAsReplayed(image);
  }

  static List<Arguments> crashes() {
    return List.of(
        Arguments.of("-b size=4096", "shutdown -f"),
        Arguments.of("-b size=4096 -l size=10m -m rmapbt=0 -i nrext64=0", "shutdown"),
        Arguments.of("-b size=1024 -n size=8192 -m rmapbt=1", "shutdown -f"),
        Arguments.of("-b size=2048 -i size=1024,nrext64=1 -l su=32768", "shutdown"),
        Arguments.of("-b size=4096 -m reflink=0,bigtime=0 -i sparse=0", "shutdown -f"));
  }

  private static void runWorkload(RandomWork work, Path point, int steps) {
    try {
      work.runSteps(point, steps);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** No free space may be dropped from such a copy. */
  @Test
  void replaysLogOfImageCopiedWhileMounted() throws IOException {
    Path mounted = directory.resolve("mounted.img");
    XfsImages.make(
        mounted, "-b size=4096", Images.tree(directory.resolve("plain"), 8), 100 * MEBIBYTE);
    Kernel.mounted(
        mounted,
        "loop",
        point -> {
          Tool.script(
              point,
              "for i in $(seq 600); do echo $i > file-$i; done; rm -r usr/share/text-1*; sync -f"
                  + " .");
          Tool.run("cp", "--sparse=always", mounted, image);
        });
    assertThat(assertListedAsReplayed(image)).containsKey("/file-600");
  }

  /**
   * Fragmented free space yields fragmented directory blocks. Linux 6.18 reports the log as corrupt
   * when it replays such a block, so the reference is the listing before the crash.
   */
  @Test
  void replaysFragmentedDirectoryBlocks() throws IOException {
    XfsImages.make(
        image,
        "-b size=1024 -n size=8192 -d agcount=1",
        Files.createDirectory(directory.resolve("empty")),
        16 * MEBIBYTE);
    Map<String, Entry> expected = new TreeMap<>();
    Kernel.mounted(
        image,
        "loop,noatime",
        point -> {
          Tool.script(
              point,
              """
              mkdir first; for i in $(seq 200); do : > "first/$(printf '%0150d' $i)"; done
              dd if=/dev/zero of=fill bs=64k status=none 2>/dev/null || :
              seq 0 2 3000 | sed 's/.*/fpunch &k 1k/' | xfs_io fill >/dev/null
              sync -f .
              for i in $(seq 60); do cp -al first "copy-$i" 2>/dev/null || :; done
              sync -f .
              """);
          expected.putAll(Kernel.list(point));
          Tool.run("xfs_io", "-x", "-c", "shutdown -f", point);
        });
    assertListed(image, expected);
    assertThat(expected).hasSizeGreaterThan(5000);
  }

  private Map<String, Entry> assertListedAsReplayed(Path dirty) throws IOException {
    Path replayed = directory.resolve("replayed.img");
    Tool.run("cp", "--sparse=always", dirty, replayed);
    Map<String, Entry> expected = Kernel.list(replayed, "loop,noatime");
    Files.delete(replayed);
    return assertListed(dirty, expected);
  }

  private Map<String, Entry> assertListed(Path dirty, Map<String, Entry> expected)
      throws IOException {
    Path store = directory.resolve("store");
    Cli cli = Cli.create(store);
    JsonNode result = cli.json("checkin", dirty, "dirty", "--free-space", "drop");
    assertThat(result.get("droppedBytes").longValue()).isZero();
    assertThat(result.at("/understood/0/problem").stringValue())
        .startsWith("free space kept")
        .contains("the log has pending changes");
    assertThat(cli.json("show", "dirty").at("/disks/0/partitions/0/notes").toString())
        .contains("The log was replayed in memory");
    Map<String, Entry> listed = Entry.ofListing(cli.json("ls", "-R", "dirty:/"));
    assertThat(Entry.differences(listed, expected)).isEmpty();
    Stored.assertContentEquals(store, "dirty", dirty);
    return listed;
  }
}
