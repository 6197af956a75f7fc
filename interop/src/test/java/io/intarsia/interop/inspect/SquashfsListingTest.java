package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code ls -R --json} of squashfs of all kinds agrees with the kernel or unsquashfs. */
class SquashfsListingTest {
  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    Trees.everything(directory);
    cli = Cli.create(directory.resolve("store"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-comp gzip",
        "-comp gzip -b 4K -no-fragments",
        "-comp lzo -b 1M",
        "-comp xz -b 256K",
        "-comp lz4 -b 16K -Xhc",
        "-comp zstd -b 1M -always-use-fragments",
        "-noI -noD -noF -noX -no-duplicates",
      })
  @Tag("root")
  void listsWhatTheKernelSees(String options) throws IOException {
    Path image = make(options);
    Map<String, Entry> listed = listed(image);
    assertThat(listed).hasSizeGreaterThan(700).containsKeys("/char-device", "/block-device");
    Kernel.required();
    assertThat(Entry.differences(listed, Kernel.list(image, "ro,loop"))).isEmpty();
    Files.delete(image);
  }

  /** Linux does not support LZMA in squashfs. */
  @Test
  @Tag("root")
  void listsWhatUnsquashfsUnpacksFromLzma() throws IOException {
    Path image = make("-comp lzma -b 64K");
    Map<String, Entry> listed = listed(image);
    assertThat(listed).hasSizeGreaterThan(700).containsKeys("/char-device", "/block-device");
    Kernel.required(); // without root, unsquashfs changes owners and creates no devices
    Path unpacked = directory.resolve("unpacked");
    Tool.run("unsquashfs", "-no-progress", "-quiet", "-dest", unpacked, image);
    assertThat(Entry.differences(listed, Kernel.list(unpacked))).isEmpty();
  }

  private static Path make(String options) throws IOException {
    Path image = Files.createTempFile(directory, "squash", ".img");
    Tool.script(
        directory,
        "mksquashfs tree "
            + image
            + " -noappend -no-progress -quiet -mem 64M"
            + " -p 'char-device c 644 0 70000 5 1' -p 'block-device b 600 70000 0 8 300' "
            + options);
    return image;
  }

  private static Map<String, Entry> listed(Path image) {
    String name = image.getFileName().toString();
    JsonNode result = cli.json("checkin", image, name);
    assertThat(result.get("understood").get(0).get("problem").isNull())
        .as(result.toString())
        .isTrue();
    return Entry.ofListing(cli.json("ls", "-R", name + ":/"));
  }

  @Test
  void roundTripsAndDeduplicatesAgainstExt4() throws IOException {
    Path files = Images.tree(directory.resolve("files"), 5);
    Path ext = Images.ext(directory.resolve("disk.ext4"), "-t ext4", files, "24M");
    Path squash = directory.resolve("disk.squashfs");
    Tool.run("mksquashfs", files, squash, "-noappend", "-no-progress", "-quiet", "-comp", "zstd");
    cli.good("checkin", ext, "on-ext");
    JsonNode second = cli.json("checkin", squash, "on-squashfs");
    assertThat(second.get("newFileBytes").longValue()).isZero();
    Path out = directory.resolve("out.squashfs");
    cli.good("checkout", "on-squashfs", out);
    assertThat(Files.mismatch(squash, out)).isEqualTo(-1);
  }
}
