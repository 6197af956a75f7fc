package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Image files from QEMU round-trip byte for byte, and need little space beyond their disk. */
@Tag("slow")
class ImageFileTest {
  /** Headers, tables and the recipe. */
  private static final long MAX_OVERHEAD_BYTES = 600_000;

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));
  private static int imageCount;

  @BeforeAll
  static void prepare() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 1);
    Path disk = Images.ext(directory.resolve("disk.raw"), "-t ext4", tree, "24M");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "disk");
  }

  private static Path make(String script) {
    Tool.script(directory, "rm -f image; " + script);
    return directory.resolve("image");
  }

  /** Checks a file in and out; returns what was stored for it. */
  private static long roundTrip(Path image, Object... options) throws IOException {
    String name = "image" + imageCount++;
    Object[] words = new Object[options.length + 4];
    words[0] = "checkin";
    words[1] = image;
    words[2] = name;
    words[3] = "--keep-file";
    System.arraycopy(options, 0, words, 4, options.length);
    long stored = cli.json(words).get("storedBytes").longValue();
    assertOriginalMatches(image, name);
    return stored;
  }

  private static void assertOriginalMatches(Path image, String name) throws IOException {
    Path out = directory.resolve("out");
    cli.good("checkout", name, out, "--original");
    assertThat(Files.mismatch(image, out)).isEqualTo(-1);
    Files.delete(out);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-O raw",
        "-O qcow2",
        "-O qcow2 -c",
        "-O qcow2 -o compat=0.10",
        "-O qcow2 -c -o cluster_size=4k",
        "-O qcow2 -o extended_l2=on,cluster_size=2M",
        "-O qcow2 -o preallocation=falloc",
        "-O vmdk",
        "-O vmdk -o subformat=streamOptimized",
        "-O vdi",
        "-O vpc",
        "-O vhdx",
      })
  void roundTripsOriginalFileWithLittleOverhead(String options) throws IOException {
    Path image = make("qemu-img convert -f raw " + options + " disk.raw image");
    assertThat(roundTrip(image)).isLessThan(MAX_OVERHEAD_BYTES);
  }

  /** Bytes that cannot be rebuilt from the disk are stored whole, whatever compressed them. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "qemu-img convert -O qcow2 -c -o compression_type=zstd disk.raw image",
        "gzip -c disk.raw > image",
        "tar cf image disk.raw",
      })
  void roundTripsFilesThatCannotBeRebuiltFromTheDisk(String script) throws IOException {
    roundTrip(make(script));
  }

  @Test
  void preservesSnapshotsAndDiscardedClusters() throws IOException {
    Random random = new Random(7);
    StringBuilder writes = new StringBuilder("qemu-io -f qcow2");
    for (int i = 0; i < 60; i++) {
      writes.append(" -c 'write -P ").append(i + 1).append(' ');
      writes.append(random.nextInt(20 << 20)).append(' ').append(1 + random.nextInt(90_000));
      writes.append("' -c 'discard ").append(random.nextInt(300) << 16).append(" 65536'");
    }
    Path image =
        make(
            "qemu-img create -q -f qcow2 -b disk.raw -F raw image && "
                + writes
                + " image && qemu-img snapshot -c before image && "
                + writes.toString().replace("-P ", "-P 1")
                + " image");
    roundTrip(image, "--allow-backing", directory);
  }

  @Test
  void keepsOriginalFileThroughReindexGcAndOptimize() throws IOException {
    Path image = make("qemu-img convert -O qcow2 -c disk.raw image");
    cli.good("checkin", image, "kept", "--keep-file", "--no-index");
    cli.good("checkin", directory.resolve("disk.raw"), "kept");
    cli.refused("was not kept", "checkout", "kept@2", directory.resolve("out"), "--original");
    cli.good("remove", "disk", "--all", "--purge");
    cli.good("reindex", "kept@1");
    cli.good("gc");
    cli.good("optimize");
    cli.good("verify");
    assertOriginalMatches(image, "kept@1");
  }

  @Test
  void preservesCorruptionInUnusedBytes() throws IOException {
    Path image = make("qemu-img convert -O qcow2 disk.raw image");
    byte[] bytes = Files.readAllBytes(image);
    // unused bytes past the end of the refcount table
    bytes[(2 << 16) + 5] ^= 0x55;
    Files.write(image, bytes, StandardOpenOption.TRUNCATE_EXISTING);
    roundTrip(image);
  }
}
