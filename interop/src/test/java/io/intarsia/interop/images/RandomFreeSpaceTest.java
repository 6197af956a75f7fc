package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Fat;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Ntfs;
import io.intarsia.interop.RandomFileSystem;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Drops the free space of file systems with random features. The reference checker and driver must
 * find them unchanged. All features that are drawn are safe, so every round must drop something.
 */
@Tag("root")
class RandomFreeSpaceTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int ROUNDS =
      Integer.getInteger("intarsia.runs", Boolean.getBoolean("intarsia.long") ? 20 : 1);
  private static final int FILES = 24;
  private static final int DELETED_BYTES = 300_000;

  @TempDir Path directory = Path.of("");
  private final Random random = new Random(SEED);

  @ParameterizedTest
  @ValueSource(
      strings = {"EXT2", "EXT3", "EXT4", "XFS", "BTRFS", "NTFS", "FAT", "EXFAT", "REISERFS"})
  void onlyUnusedBlocksBecomeZeros(String type) throws IOException {
    Kernel.required();
    System.out.println(type + " with -Dintarsia.seed=" + SEED);
    random.setSeed(random.nextLong() + type.hashCode());
    Cli cli = Cli.create(directory.resolve("store"));
    Path image = directory.resolve("image");
    Path out = directory.resolve("out");
    for (int round = 0; round < ROUNDS; round++) {
      make(type, image);
      JsonNode result = cli.json("checkin", image, "image", "--free-space", "drop");
      cli.good("checkout", "image", out, "--no-sync");
      assertThat(Files.mismatch(image, out)).as("dropped: %s", result).isPositive();
      assertThat(Images.differingBytesThatAreNotZero(image, out)).isZero();
      Tool.script(directory, checker(type) + " out");
      Map<String, Entry> before = list(type, image);
      assertThat(Entry.differences(list(type, out), before)).isEmpty();
      Tool.script(directory, "rm -r image out files");
    }
  }

  private void make(String type, Path image) throws IOException {
    Path files = Files.createDirectory(directory.resolve("files"));
    for (int i = 0; i < FILES; i++) {
      Images.random(
          files.resolve("f" + i), random.nextLong(), 1 + random.nextInt(1 << (6 + i / 2)));
    }
    Images.random(files.resolve("gone"), random.nextLong(), DELETED_BYTES);
    String snapshot = type.equals("BTRFS") ? "btrfs -q subvolume snapshot . snapshot;" : "";
    String work =
        "cp -r %s .; sync -f .; rm files/gone; %s rm files/f*[147]".formatted(files, snapshot);
    switch (type) {
      case "NTFS" -> {
        mkfs(
            8,
            "mkntfs -q -F -Q",
            any("-c 512", "-c 2048", "-c 4096 -s 4096", "-c 4096 -C", "-c 32768"),
            any("", "-I"),
            any("-z 1", "-z 4"));
        Ntfs.work(image, ",compression", work);
      }
      case "FAT" -> {
        mkfs(
            36,
            "mkfs.fat",
            any("-F 12 -s 32", "-F 16 -s 4", "-F 16 -s 1 -S 4096", "-F 32 -s 1"),
            any("-f 1", "-f 2"),
            any("", "-a"),
            any("", "-R 40"));
        Fat.mtools(image, "mcopy", "-s", files, "::/");
        Fat.mtools(image, "mdel", "::/files/gone", "::/files/f*[147]");
      }
      case "EXFAT" -> {
        mkfs(
            12,
            "mkfs.exfat",
            "-c " + (512 << random.nextInt(8)),
            any("", "-b 64K"),
            any("", "--pack-bitmap"),
            any("", "-L label"));
        Kernel.mounted(image, "exfat-fuse", "loop", point -> Tool.script(point, work));
      }
      case "REISERFS" -> {
        // Linux no longer has the driver, so this one stays empty. ReiserListingTest has files.
        Images.random(image, random.nextLong(), 8 << 20);
        mkfs(
            8,
            "mkreiserfs -q -ff",
            any("-b 4096 -s 513", "-b 4096 -s 1025", "-b 2048 -s 1025", "-b 1024 -s 2049"),
            "-h " + any("r5", "tea", "rupasov"),
            "--format " + any("3.5", "3.6"));
      }
      default -> {
        RandomFileSystem made =
            RandomFileSystem.make(image, random, RandomFileSystem.Kind.valueOf(type));
        System.out.println(made.options());
        Kernel.mounted(image, "loop,nodiscard," + made.work(), point -> Tool.script(point, work));
      }
    }
  }

  private void mkfs(int mebibytes, String... words) {
    String command = String.join(" ", words);
    System.out.println(command);
    Tool.script(directory, "truncate -s " + mebibytes + "M image; " + command + " image");
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String checker(String type) {
    return switch (type) {
      case "XFS" -> "xfs_repair -n -f";
      case "BTRFS" -> "btrfs check --readonly --check-data-csum";
      case "NTFS" -> "ntfsresize --info --no-progress-bar";
      case "FAT" -> "fsck.fat -n";
      case "EXFAT" -> "fsck.exfat -n";
      case "REISERFS" -> "reiserfsck --check --yes --quiet";
      default -> "e2fsck -fn";
    };
  }

  private static Map<String, Entry> list(String type, Path image) throws IOException {
    Map<String, Entry> entries = new TreeMap<>();
    switch (type) {
      case "NTFS" -> entries.putAll(Ntfs.list(image));
      case "FAT" -> entries.putAll(Fat.list(image));
      case "EXFAT" ->
          Kernel.mounted(
              image,
              "exfat-fuse",
              "loop,ro",
              point -> entries.putAll(Kernel.list(point.resolve("files"))));
      case "REISERFS" -> {}
      default -> entries.putAll(Kernel.list(image, "ro,loop"));
    }
    return entries;
  }
}
