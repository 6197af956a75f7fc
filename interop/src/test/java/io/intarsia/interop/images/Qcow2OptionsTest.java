package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Uses QEMU to check compressed qcow2 images, and overlays backed by another version. */
@Tag("slow")
class Qcow2OptionsTest {
  @TempDir static Path directory = Path.of("");
  private static Path raw = Path.of("");
  private static Path changed = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 1);
    raw = Images.ext(directory.resolve("base.raw"), "-t ext4", tree, "24M");
    changed = Files.copy(raw, directory.resolve("changed.raw"));
    Images.put(new byte[300_000], changed, 1_000_000);
    Images.put("something new".repeat(9000).getBytes(StandardCharsets.UTF_8), changed, 8_350_000);
    Images.resize(changed, (26 << 20) + 512);
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", raw, "disk");
    cli.good("checkin", changed, "disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zlib", "zstd"})
  void writesCompressedImage(String compression) throws IOException {
    Path image = directory.resolve(compression + ".qcow2");
    cli.good("checkout", "disk@2", image, "--format", "qcow2", "--compress", compression);
    assertValidAndEqual(image, changed);
    Path plain = directory.resolve("plain.qcow2");
    cli.good("checkout", "disk@2", plain, "--format", "qcow2");
    assertThat(Files.size(image)).isLessThan(Files.size(plain));
    JsonNode again = cli.json("checkin", image, "again-" + compression);
    assertThat(again.get("newBytes").longValue()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--compress zlib", "--compress zstd"})
  void writesOverlayOnAnotherVersion(String options) throws IOException {
    Path image = directory.resolve("overlay.qcow2");
    Object[] words =
        ("checkout disk@2 "
                + image
                + " --format qcow2 --backing disk@1 --backing-file base.raw "
                + options)
            .trim()
            .split(" ", -1);
    cli.good(words);
    assertThat(Tool.run("qemu-img", "info", image).text()).contains("backing file format: raw");
    assertThat(Files.size(image)).isLessThan(1 << 20);
    assertValidAndEqual(image, changed);
  }

  /** The new text crosses 8 MiB, where a table of 4 KiB clusters ends. */
  @Test
  void writesLayerAcrossL2TableBoundary() {
    Path chain = directory.resolve("chain");
    cli.good("checkout", "disk@2", chain, "--layers");
    assertValidAndEqual(chain.resolve("disk@2.qcow2"), changed);
  }

  /** Overlays smaller and larger than the backing disk, which is truncated or padded with zeros. */
  @ParameterizedTest
  @ValueSource(strings = {"11M", "24M", "31M"})
  void checksInOverlayOnStoredVersion(String size) throws IOException {
    Path overlay = directory.resolve("in-" + size + ".qcow2");
    Path expected = directory.resolve("in-" + size + ".raw");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", raw, overlay, size);
    Tool.run(
        "qemu-io",
        "-f",
        "qcow2",
        "-c",
        "write -P 7 2000000 70000",
        "-c",
        "write -z 5M 1M",
        "-c",
        "write -P 9 10M 1M",
        overlay);
    Tool.run("qemu-img", "convert", "-O", "raw", overlay, expected);
    Tool.run("qemu-img", "rebase", "-u", "-F", "raw", "-b", "gone.raw", overlay);
    cli.good("checkin", overlay, "in-" + size, "--backing", "disk@1");
    Stored.assertContentEquals(cli.store(), "in-" + size, expected);
  }

  @Test
  void rejectsBackingOptionWithoutOverlayOrVersion() {
    String refusal = "omit --backing";
    cli.refused(refusal, "checkin", raw, "in", "--backing", "disk@1");
    Path whole = directory.resolve("whole.qcow2");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", whole, "1M");
    cli.refused(refusal, "checkin", whole, "in", "--backing", "disk@1");
    cli.refused("no version 9", "checkin", whole, "in", "--backing", "disk@9");
  }

  private static void assertValidAndEqual(Path image, Path disk) {
    Tool.run("qemu-img", "check", "-f", "qcow2", image);
    Tool.run("qemu-img", "compare", "-f", "qcow2", "-F", "raw", image, disk);
  }

  @Test
  void rejectsQcow2OptionsWithoutPrerequisites() {
    Path out = directory.resolve("out.raw");
    cli.misused("add --format qcow2", "checkout", "disk", out, "--compress", "zlib");
    cli.misused(
        "--backing-file requires",
        "checkout",
        "disk",
        out,
        "--format",
        "qcow2",
        "--backing-file",
        "x");
  }
}
