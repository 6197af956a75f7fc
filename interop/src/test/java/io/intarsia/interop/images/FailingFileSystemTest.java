package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Ntfs;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.interop.XfsImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** On a disk with several file systems, corruption of one does not affect the others. */
@Tag("slow")
class FailingFileSystemTest {
  private static final List<String> TYPES = List.of("ext4", "xfs", "btrfs", "ntfs", "vfat");
  private static final long MEBIBYTE = 1 << 20;

  @TempDir static Path directory = Path.of("");
  private static Path disk = Path.of("");
  private static final List<Long> offsets = new ArrayList<>();
  private static final List<Long> files = new ArrayList<>();
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 33);
    Images.ext(directory.resolve("ext4"), "-t ext4 -b 4096", tree, "16M");
    XfsImages.make(directory.resolve("xfs"), "-b size=4096", tree, 100 * MEBIBYTE);
    Ntfs.make(directory.resolve("ntfs"), "-c 4096", "16M");
    Tool.script(
        directory,
        """
        truncate -s 112M btrfs; mkfs.btrfs -q -m single -r tree btrfs
        for i in 1 2 3 4 5 6 7; do ntfscp -q ntfs tree/usr/share/random-$i random-$i; done
        truncate -s 40M vfat; mkfs.fat -F 32 vfat > /dev/null; mcopy -s -i vfat tree/usr tree/etc/os-release ::
        """);
    StringBuilder table = new StringBuilder("label: gpt\n");
    long start = MEBIBYTE;
    for (String type : TYPES) {
      long size = Files.size(directory.resolve(type));
      table.append("start=%d,size=%d%n".formatted(start / 512, size / 512));
      offsets.add(start);
      start += size;
    }
    disk = Images.disk(directory.resolve("disk"), start / MEBIBYTE + 1 + "M", table.toString());
    for (int i = 0; i < TYPES.size(); i++) {
      Tool.run(
          "dd",
          "if=" + directory.resolve(TYPES.get(i)),
          "of=" + disk,
          "bs=1M",
          "seek=" + offsets.get(i) / MEBIBYTE,
          "conv=notrunc,sparse");
    }
    cli = Cli.create(directory.resolve("store"));
    JsonNode sound = cli.json("checkin", disk, "sound").get("understood");
    for (int i = 0; i < TYPES.size(); i++) {
      assertThat(sound.get(i).get("filesystem").asString()).isEqualTo(TYPES.get(i));
      assertThat(sound.get(i).get("problem").isNull()).as(sound.toString()).isTrue();
      files.add(sound.get(i).get("files").longValue());
      assertThat(files.get(i)).isPositive();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ext4, superblock, 1048, 4",
    "ext4, root, 0, 4096",
    "xfs, superblock, 100, 8",
    "xfs, root, 65536, 512",
    "btrfs, superblock, 65700, 300",
    "btrfs, root, 0, 4096",
    "ntfs, superblock, 48, 8",
    "ntfs, root, 21504, 1024",
    "vfat, superblock, 36, 8",
    "vfat, root, 44, 4",
  })
  void corruptFileSystemDoesNotAffectOthers(String type, String structure, long offset, int length)
      throws IOException {
    int number = TYPES.indexOf(type);
    Path damaged = directory.resolve("damaged");
    Tool.run("cp", "--sparse=always", disk, damaged);
    for (long each : damageOffsets(type, structure, offset)) {
      byte[] bytes = new byte[length];
      Arrays.fill(bytes, (byte) 0xEE);
      Images.put(bytes, damaged, offsets.get(number) + each);
    }
    String name = type + "-" + structure;
    JsonNode understood = cli.json("checkin", damaged, name).get("understood");
    for (int i = 0; i < TYPES.size(); i++) {
      JsonNode each = understood.get(i);
      if (i == number) {
        // A FAT with a corrupt boot sector is not recognized at all.
        boolean nameless = type.equals("vfat") && each.get("filesystem").isNull();
        assertThat(nameless || !each.get("problem").isNull()).as(each.toString()).isTrue();
        assertThat(each.get("files").longValue()).as(each.toString()).isZero();
      } else {
        assertThat(each.get("problem").isNull()).as(each.toString()).isTrue();
        assertThat(each.get("files").longValue()).as(each.toString()).isEqualTo(files.get(i));
      }
    }
    assertThat(cli.good("cat", name + ":" + (number == 0 ? "p2" : "p1") + ":/etc/os-release"))
        .isEqualTo(Files.readAllBytes(directory.resolve("tree/etc/os-release")));
    Path out = directory.resolve("out");
    Stored.checkOut(cli.store(), name, out);
    Tool.run("qemu-img", "compare", "-f", "raw", "-F", "raw", damaged, out);
    Files.delete(out);
    Files.delete(damaged);
  }

  /** The offsets to corrupt, including backup copies and roots that only the tools can locate. */
  private static long[] damageOffsets(String type, String structure, long offset) {
    Path image = directory.resolve(type);
    return switch (type + " " + structure) {
      case "ext4 root" -> new long[] {4096 * queryNumber("debugfs -R 'blocks <2>' $0", image)};
      case "btrfs superblock" -> new long[] {offset, (64 << 20) + offset - 65536};
      case "btrfs root" ->
          new long[] {
            queryNumber(
                "l=$(btrfs inspect-internal dump-tree -t fs $0 | sed -n 's/^\\(leaf\\|node\\) \\([0-9]*\\) .*/\\2/p' | head -n 1);"
                    + " btrfs-map-logical -l $l $0 | sed -n 's/.*physical \\([0-9]*\\) .*/\\1/p' | head -n 1",
                image)
          };
      case "ntfs superblock" -> new long[] {offset, (16 << 20) - 512 + offset};
      default -> new long[] {offset};
    };
  }

  private static long queryNumber(String script, Path image) {
    byte[] out = Tool.output("sh", "-euc", script, image);
    String text = new String(out, StandardCharsets.US_ASCII).strip();
    return Long.parseLong(text.split(" ", 2)[0]);
  }

  @Test
  void reindexMatchesFreshCheckIn() {
    Cli other = Cli.create(directory.resolve("other"));
    String blocks = other.json("checkin", disk, "disk", "--no-index").get("id").asString();
    JsonNode again = other.json("reindex", "disk").get(0);
    assertThat(again.get("id").asString()).isNotEqualTo(blocks);
    // The block maps differ: one refers to blocks of the version stored before.
    for (int partition = 1; partition <= 5; partition++) {
      String root = ":p" + partition + ":/";
      assertThat(other.json("ls", "-R", "disk" + root))
          .isEqualTo(cli.json("ls", "-R", "sound" + root));
    }
    assertThat(other.json("digest", "disk").get("sha256").asString()).isEqualTo(Tool.sha256(disk));
  }
}
