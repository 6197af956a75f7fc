package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Disks compressed with gzip, xz, zstd or bzip2 are stored as their decompressed content. */
@Tag("slow")
class CompressedImageTest {
  @TempDir static Path directory = Path.of("");
  private static Path raw = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree"));
    Images.random(tree.resolve("noise"), 1, 200_000);
    Tool.script(tree, "seq 20000 > text");
    raw = Images.ext(directory.resolve("disk.raw"), "-t ext4", tree, "4M");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", raw, "disk");
  }

  @ParameterizedTest
  @CsvSource({
    "gzip, gzip -c",
    "xz, xz -1 -c -T2 --block-size=1MiB",
    "zstd, zstd -qc --check",
    "bzip2, bzip2 -1 -c"
  })
  void deduplicatesAgainstRawDiskAndRejectsTruncation(String format, String command)
      throws IOException {
    Tool.script(directory, command + " disk.raw > disk.packed");
    Path packed = directory.resolve("disk.packed");
    JsonNode result = cli.json("checkin", packed, "disk-" + format);
    assertThat(result.get("newBytes").longValue()).isZero();
    assertThat(result.get("virtualBytes").longValue()).isEqualTo(Files.size(raw));
    Path out = directory.resolve("out.raw");
    cli.good("checkout", "disk-" + format, out);
    assertThat(Files.mismatch(raw, out)).isEqualTo(-1);
    Images.resize(packed, Files.size(packed) - 5);
    cli.refused("damaged or truncated", "checkin", packed, "cut");
    cli.good("checkin", packed, "as-bytes", "--format", "raw");
    assertNoTemporaryFiles();
  }

  @Test
  void readsQcow2InsideCompressedFile() {
    Tool.script(
        directory,
        "qemu-img convert -O qcow2 disk.raw disk.qcow2; xz -1 -c disk.qcow2 > disk.q.xz");
    JsonNode result = cli.json("checkin", directory.resolve("disk.q.xz"), "inside");
    assertThat(result.get("newBytes").longValue()).isZero();
    assertThat(result.get("virtualBytes").longValue()).isEqualTo(4L << 20);
  }

  @Test
  void rejectsFileThatDoesNotMatchForcedFormat() {
    cli.refused("damaged or truncated", "checkin", raw, "wrong", "--format", "xz");
  }

  /** The disk is decompressed into the store's temporary directory. */
  private static void assertNoTemporaryFiles() throws IOException {
    try (var files = Files.list(cli.store().resolve("tmp"))) {
      assertThat(files).isEmpty();
    }
  }
}
