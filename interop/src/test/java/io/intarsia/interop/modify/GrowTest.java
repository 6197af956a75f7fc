package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code edit --grow}, checked by sfdisk and the tools of each file system. */
@Tag("root")
class GrowTest {
  private static final long MIB = 1 << 20;

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void create() {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
  }

  /** Stores a disk whose last partition begins at 4 MiB. */
  private static Path store(String name, String table, int megabytes, String make)
      throws IOException {
    Path disk =
        Images.disk(
            directory.resolve(name + ".raw"),
            megabytes + 5 + "M",
            table.replace(";", "\n").replace("LAST", "start=4MiB, size=" + megabytes + "MiB")
                + "\n");
    Tool.script(
        directory,
        """
        rm -f part; truncate -s %dM part; %s part
        dd if=part of=%3$s bs=1M seek=4 conv=notrunc,sparse status=none
        printf 'boot code' | dd of=%3$s conv=notrunc status=none
        """
            .formatted(megabytes, make, disk));
    cli.good("checkin", disk, name);
    return disk;
  }

  /** The first table is that of Debian's cloud images, where partition 1 lies last. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cloud | label: gpt;p1 : LAST;p14 : start=1MiB, size=3MiB | 16 | mkfs.ext4 -q | e2fsck -fn",
        "logical | label: dos;start=1MiB, size=1MiB;start=2MiB, type=5;LAST | 16 | mkfs.ext2 -q | e2fsck -fn",
        "xfs | label: dos;LAST, bootable | 48 | mkfs.xfs -q --unsupported -d agcount=2 | xfs_repair -n",
        "btrfs | label: gpt;LAST | 120 | mkfs.btrfs -q | btrfs check",
        "ntfs | label: dos;LAST, type=7 | 16 | mkntfs -FQq | ntfsresize -fi",
      })
  void theFileSystemFillsTheLargerDisk(
      String name, String table, int megabytes, String make, String check) throws IOException {
    Path disk = store(name, table, megabytes, make);
    cli.good("edit", name, "--grow", "+140M"); // Btrfs refuses sizes below 256 MiB
    Path grown = directory.resolve(name + ".grown");
    cli.good("checkout", name, grown);
    assertThat(grown).hasSize((megabytes + 5 + 140) * MIB);
    Tool.run("cmp", "-n", 446, disk, grown);
    assertThat(Tool.run("sh", "-c", "sfdisk --verify \"$0\" 2>&1", grown).text())
        .contains("No errors detected")
        .doesNotContain("backup", "mismatch");
    assertThat(withoutSizes(grown)).isEqualTo(withoutSizes(disk));
    Images.cut(grown, 4 * MIB, Files.size(grown) - 4 * MIB, directory.resolve("part"));
    Tool.script(directory, check + " part");
    assertThat(fileSystemBytes(name)).isGreaterThan((megabytes + 138) * MIB);
  }

  private static long fileSystemBytes(String name) {
    String script =
        switch (name) {
          case "xfs" -> "xfs_db -r -c sb -c 'p dblocks blocksize' part";
          case "btrfs" -> "btrfs inspect-internal dump-super part | grep ^total_bytes";
          case "ntfs" -> "ntfsresize -fi part | grep -o 'Current volume size: [0-9]*'";
          default -> "dumpe2fs -h part 2>/dev/null | grep -E '^Block (count|size):'";
        };
    String factors = Tool.run("sh", "-c", "cd \"$0\"; " + script, directory).text();
    return Pattern.compile("\\d+")
        .matcher(factors)
        .results()
        .mapToLong(number -> Long.parseLong(number.group()))
        .reduce(1, (a, b) -> a * b);
  }

  private static String withoutSizes(Path disk) {
    return Tool.run("sfdisk", "--dump", disk)
        .text()
        .replace(disk.toString(), "")
        .replaceAll("(size=|last-lba:) *\\d+", "");
  }

  @Test
  void growsBeforeRunningTheCommand() {
    Tool.script(directory, "mkdir -p tree/etc; echo NAME=test > tree/etc/os-release");
    Path disk =
        Images.ext(directory.resolve("bare.raw"), "-t ext4", directory.resolve("tree"), "8M");
    cli.good("checkin", disk, "bare");
    cli.good("edit", "bare", "--grow", "40M", "--", "fallocate", "-l", "20M", "big");
    assertThat(cli.json("versions", "bare").get(1).get("message").asString())
        .matches("grow to 40.* MiB; fallocate \\(command \\p{XDigit}{8}\\)");
    assertThat(cli.json("edit", "bare", "--grow", "40M").isNull()).isTrue();
    cli.refused("cannot shrink", "edit", "bare", "--grow", "39M");
  }

  /** The root volume has 8 of 15 extents. Swap space follows it, and then free extents. */
  @Test
  void theRootVolumeGetsTheNewExtents() throws IOException {
    String lvm =
        """
        loop=$(losetup -f --show %s); trap 'losetup -d $loop' EXIT
        lvm_do() { lvm "$@" --driverloaded n --config "backup { backup=0 archive=0 }
          devices { use_devicesfile=0 filter=[\\"a|^$loop\\$|\\",\\"r|.*|\\"] }"; }
        """;
    Tool.script(
        directory,
        "truncate -s 64M pv; mkdir -p system/etc; echo NAME=test > system/etc/os-release\n"
            + lvm.formatted("pv")
            + """
            lvm_do vgcreate grown $loop
            lvm_do lvcreate -an -Zn -n root -l 8 grown
            lvm_do lvcreate -an -Zn -n swap -l 2 grown
            mke2fs -qF -t ext4 -E offset=1048576,nodiscard -d system pv 32M
            """);
    store("lvm", "label: gpt;LAST", 64, "cp pv");
    cli.good("edit", "lvm", "--grow", "+40M", "--", "fallocate", "-l", "50M", "big");
    cli.good("checkout", "lvm", directory.resolve("lvm.grown"));
    Tool.script(
        directory,
        lvm.formatted("-o 4M --sizelimit 104M lvm.grown")
            + "lvm_do vgck grown; lvm_do lvs --noheadings -o name,size,seg_count,vg_free > volumes");
    assertThat(directory.resolve("volumes"))
        .content()
        .isEqualToIgnoringWhitespace("root 72.00m 2 20.00m  swap 8.00m 1 20.00m");
    assertThat(cli.json("ls", "lvm:/big").toString()).contains(Long.toString(50 * MIB));
  }

  @Test
  void refusesToGrowSwapPartition() throws IOException {
    store("swap", "label: gpt;LAST", 4, "mkswap");
    cli.refused("p1, contains swap", "edit", "swap", "--grow", "1G");
    assertThat(cli.json("versions", "swap")).hasSize(1);
    assertThat(cli.json("live")).isEmpty();
  }
}
