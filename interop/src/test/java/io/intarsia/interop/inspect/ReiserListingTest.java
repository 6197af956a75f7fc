package io.intarsia.interop.inspect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * ReiserFS is deduplicated by file, is listed as in Linux, and round-trips. Newer kernels cannot
 * mount it, so the disks and listings are the reader's fixtures, made with Linux 6.1.
 */
class ReiserListingTest {
  private static final Path FIXTURES =
      Path.of("../core/filesystems/src/test/resources/io/intarsia/formats/filesystem/reiserfs");

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() {
    cli = Cli.create(directory.resolve("store"));
  }

  /** GRUB does not replay the journal. */
  @ParameterizedTest
  @CsvSource({"converted-tea, /old", "crashed,"})
  void matchesLinuxAndGrubAndRoundTrips(String name, String grubPath) throws IOException {
    Path image = unpacked(name);
    JsonNode result = cli.json("checkin", image, name);
    assertThat(result.at("/understood/0/problem").isNull()).as(result.toString()).isTrue();
    Map<String, Entry> listed = Entry.ofListing(cli.json("ls", "-R", name + ":/"));
    listed.remove("/");
    assertThat(Entry.differences(listed, listedByLinux(name))).isEmpty();
    Stored.assertContentEquals(cli.store(), name, image);
    if (grubPath != null) {
      Path extracted = directory.resolve("extracted");
      cli.good("extract", name + ":" + grubPath, extracted);
      for (String below : List.of("/tails", "/a", "/new/tails", "/new/a")) {
        Tool.run("grub-fstest", image, "cmp", grubPath + below, extracted + grubPath + below);
      }
    }
  }

  @Test
  void dropsFreeSpace() throws IOException {
    Path image = unpacked("blocks-1024");
    JsonNode result = cli.json("checkin", image, "dropped", "--free-space", "drop");
    assertThat(result.get("droppedBytes").longValue()).isPositive();
    Path out = directory.resolve("dropped.img");
    cli.good("checkout", "dropped", out);
    Tool.run("reiserfsck", "--check", "--yes", "--quiet", out);
    cli.good("checkin", out, "restored");
    Map<String, Entry> listed = Entry.ofListing(cli.json("ls", "-R", "restored:/"));
    listed.remove("/");
    assertThat(Entry.differences(listed, listedByLinux("blocks-1024"))).isEmpty();
  }

  private static Path unpacked(String name) throws IOException {
    byte[] bytes = Tool.output("xz", "-dc", FIXTURES.resolve(name + ".img.xz"));
    return Files.write(directory.resolve(name + ".img"), bytes);
  }

  private static Map<String, Entry> listedByLinux(String name) {
    String text =
        new String(Tool.output("xz", "-dc", FIXTURES.resolve(name + ".txt.xz")), ISO_8859_1);
    List<String[]> lines = text.lines().map(line -> line.split("\t", -1)).toList();
    Map<String, String> devices = new HashMap<>();
    lines.stream()
        .filter(line -> line[1].equals("device"))
        .forEach(line -> devices.put(line[0], line[2]));
    Map<String, Entry> entries = new TreeMap<>();
    for (String[] line : lines.stream().filter(line -> line.length > 3).toList()) {
      boolean file = line[1].equals("f");
      boolean link = line[1].equals("l");
      entries.put(
          line[0],
          new Entry(
              Kernel.type(line[1]),
              "0".repeat(4 - line[2].length()) + line[2],
              Long.parseLong(line[3]),
              Long.parseLong(line[4]),
              file || link ? Long.parseLong(line[5]) : -1,
              Instant.ofEpochSecond((long) Double.parseDouble(line[6])),
              link ? line[8] : null,
              file ? line[8] : null,
              devices.get(line[0])));
    }
    return entries;
  }
}
