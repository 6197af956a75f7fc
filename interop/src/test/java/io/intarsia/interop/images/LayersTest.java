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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * qcow2 backing chains in which each layer is a version derived from the one below, checked with
 * QEMU.
 */
@Tag("slow")
class LayersTest {
  @TempDir Path directory = Path.of("");
  private Path base = Path.of("");
  private Path web = Path.of("");
  private Path db = Path.of("");
  private Path chain = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  /** Two images that were made from one. */
  @BeforeEach
  void prepare() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 1);
    base = Images.ext(directory.resolve("base.raw"), "-t ext4", tree, "24M");
    web = changed("web.raw", "web server ", 9_000_000);
    db = changed("db.raw", "data base ", 12_000_000);
    chain = directory.resolve("chain");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", base, "base");
    cli.good("checkin", web, "web", "--derived-from", "base@1");
    cli.good("checkin", db, "db", "--derived-from", "base@1");
  }

  private Path changed(String name, String text, long offset) throws IOException {
    Path disk = Files.copy(base, directory.resolve(name));
    Images.put(text.repeat(9000).getBytes(StandardCharsets.UTF_8), disk, offset);
    return disk;
  }

  /** The versions of the chain, with those that already existed in parentheses. */
  private static List<String> layers(JsonNode result) {
    List<String> layers = new ArrayList<>();
    for (JsonNode layer : result.get("layers")) {
      String version = layer.get("version").stringValue();
      layers.add(layer.get("wasThere").booleanValue() ? "(" + version + ")" : version);
    }
    return layers;
  }

  private static void assertSame(Path image, Path disk) {
    Tool.run("qemu-img", "check", "-f", "qcow2", image);
    Tool.run("qemu-img", "compare", "-f", "qcow2", "-F", "raw", image, disk);
  }

  private JsonNode checkIn(Cli store, String file, String name) {
    return store.json("checkin", chain.resolve(file), name, "--layers", "--allow-backing", chain);
  }

  @Test
  void roundTripsVersionsAsQcow2Layers() throws IOException {
    assertThat(layers(cli.json("checkout", "web", chain, "--layers")))
        .containsExactly("base@1", "web@1");
    assertThat(layers(cli.json("checkout", "db", chain, "--layers", "--compress", "zstd")))
        .containsExactly("(base@1)", "db@1");
    assertSame(chain.resolve("web@1.qcow2"), web);
    assertSame(chain.resolve("db@1.qcow2"), db);
    assertThat(Files.size(chain.resolve("web@1.qcow2"))).isLessThan(1 << 20);

    Cli other = Cli.create(directory.resolve("other"));
    assertThat(layers(checkIn(other, "web@1.qcow2", "shop"))).containsExactly("base@1", "shop@1");
    assertThat(layers(checkIn(other, "db@1.qcow2", "db"))).containsExactly("(base@1)", "db@1");
    Stored.assertContentEquals(other.store(), "shop", web);
    Stored.assertContentEquals(other.store(), "db", db);
    JsonNode tree = other.json("provenance", "db");
    assertThat(tree.get("image").stringValue()).isEqualTo("base");
    assertThat(tree.get("derived").size()).isEqualTo(2);
  }

  private List<String> checkOutNext(int number) throws IOException {
    Path disk = changed("web" + number + ".raw", "version " + number, 9_000_000);
    cli.good("checkin", disk, "web");
    List<String> layers = layers(cli.json("checkout", "web", chain, "--layers"));
    assertSame(chain.resolve("web@" + number + ".qcow2"), disk);
    return layers;
  }

  @Test
  void extendsChainWhoseVersionsWereRemoved() throws IOException {
    assertThat(checkOutNext(2)).containsExactly("base@1", "web@1", "web@2");
    cli.good("remove", "web@1");
    assertThat(checkOutNext(3)).containsExactly("(base@1)", "(web@1)", "(web@2)", "web@3");
    Files.delete(chain.resolve("web@2.qcow2"));
    assertThat(checkOutNext(4)).containsExactly("(base@1)", "web@2", "(web@3)", "web@4");
    cli.good("remove", "base");
    assertThat(checkOutNext(5))
        .containsExactly("(base@1)", "(web@2)", "(web@3)", "(web@4)", "web@5");

    Path bottom = chain.resolve("base@1.qcow2");
    Tool.run("qemu-io", "-c", "write 0 4k", bottom);
    cli.refused("is not recognized as the layer for base@1", "checkout", "web", chain, "--layers");
    Files.delete(bottom);
    cli.refused("base@1 is no longer available", "checkout", "web", chain, "--layers");
  }

  @Test
  void startsNewChainAfter64Layers() throws IOException {
    Path disk = directory.resolve("small.raw");
    for (int number = 1; number <= 66; number++) {
      Files.writeString(disk, "%4096d".formatted(number));
      cli.good("checkin", disk, "small");
    }
    assertThat(layers(cli.json("checkout", "small@64", chain, "--layers"))).hasSize(64);
    assertThat(layers(cli.json("checkout", "small", chain, "--layers")))
        .containsExactly("small@65", "small@66");
    assertSame(chain.resolve("small@66.qcow2"), disk);
  }

  /** A file without a sidecar is read, and matched to a stored version of any name. */
  @Test
  void reusesStoredVersionForBackingFile() throws IOException {
    Path file = Files.createDirectories(chain).resolve("golden.raw");
    Files.copy(base, file);
    Path overlay = chain.resolve("overlay.qcow2");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", "golden.raw", overlay);
    assertThat(layers(checkIn(cli, "overlay.qcow2", "vm"))).containsExactly("(base@1)", "vm@1");
    Images.put("golden".getBytes(StandardCharsets.UTF_8), file, 9_000_000);
    assertThat(layers(checkIn(cli, "overlay.qcow2", "vm"))).containsExactly("golden@1", "vm@2");
    Stored.assertContentEquals(cli.store(), "vm", file);
  }

  @Test
  void refusesToOverwriteUnrelatedFile() throws IOException {
    Path file = Files.createDirectories(chain).resolve("base@1.qcow2");
    Files.writeString(file, "mine");
    cli.refused("is not recognized as the layer for base@1", "checkout", "web", chain, "--layers");
    assertThat(file).hasContent("mine");
    cli.misused("--layers writes qcow2", "checkout", "web", chain, "--layers", "--disk", "0");
  }

  /** A chain is untrusted input: it may use only allowed files, and must be finite. */
  @Test
  void rejectsDisallowedMissingAndCyclicBackingFiles() throws IOException {
    Path lower = Files.createDirectories(chain).resolve("lower.qcow2");
    Path upper = chain.resolve("upper.qcow2");
    overlay(lower, "../base.raw", "raw");
    overlay(upper, "lower.qcow2", "qcow2");
    refused("add --allow-backing " + chain.resolve("../base.raw"), upper);
    overlay(lower, "gone.raw", "raw");
    refused("were not found: gone.raw", upper);
    overlay(lower, "upper.qcow2", "qcow2");
    refused("has a loop", upper);
    assertThat(cli.json("list").size()).isEqualTo(3);
  }

  private void refused(String words, Path top) {
    cli.refused(words, "checkin", top, "vm", "--layers", "--allow-backing", chain);
  }

  private static void overlay(Path file, String below, String format) {
    Tool.run(
        "qemu-img", "create", "-q", "-f", "qcow2", "-u", "-b", below, "-F", format, file, "1M");
  }
}
