package io.intarsia.interop.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests which data {@code --drop} discards and which it keeps. */
class JunkTest {
  @TempDir Path directory = Path.of("");

  @Test
  void swapPartitionsAndFilesAndWindowsFilesBecomeZeros() throws IOException {
    Tool.script(
        directory,
        """
        mkdir tree; echo hello > tree/file
        head -c 1M /dev/urandom > tree/swapfile; mkswap -q tree/swapfile; chmod 600 tree/swapfile
        mke2fs -q -t ext4 -b 4096 -d tree linux 16M
        head -c 8M /dev/urandom > swap; mkswap -q -L mine swap
        head -c 500000 /dev/urandom > page; echo data > data
        truncate -s 16M windows; mkntfs -q -F windows
        ntfscp -q windows page pagefile.sys; ntfscp -q windows page HIBERFIL.SYS
        ntfscp -q windows data data
        """);
    Path disk =
        Images.disk(
            directory.resolve("disk"),
            "48M",
            "label: gpt\nstart=2048,size=32768\nstart=34816,size=16384\nstart=51200,size=32768\n");
    Images.put(directory.resolve("linux"), disk, 2048 * 512);
    Images.put(directory.resolve("swap"), disk, 34816 * 512);
    Images.put(directory.resolve("windows"), disk, 51200 * 512);
    Cli cli = Cli.create(directory.resolve("store"));

    cli.good("checkin", disk, "kept");
    JsonNode some = cli.json("checkin", disk, "some", "--drop", "swap,pagefile");

    assertThat(droppedLocations(some)).containsExactly("p1:/swapfile", "p2", "p3:/pagefile.sys");
    assertThat(some.get("droppedBytes").longValue()).isBetween(9_900_000L, 9_950_000L);
    Path out = directory.resolve("out");
    cli.good("checkout", "some", out);
    byte[] after = Files.readAllBytes(out);
    byte[] swap = new byte[8 << 20];
    System.arraycopy(after, 34816 * 512, swap, 0, swap.length);
    Path swapOut = Files.write(directory.resolve("swap.out"), swap);
    assertThat(Tool.run("blkid", "-p", "-o", "value", "-s", "LABEL", swapOut).text())
        .isEqualTo("mine\n");
    byte[] linux = new byte[16 << 20];
    System.arraycopy(after, 2048 * 512, linux, 0, linux.length);
    Tool.run("e2fsck", "-fn", Files.write(directory.resolve("linux.out"), linux));
    assertThat(cli.good("cat", "some:p3:/pagefile.sys")).containsOnly(0);
    assertThat(cli.good("cat", "some:p3:/HIBERFIL.SYS"))
        .isEqualTo(Files.readAllBytes(directory.resolve("page")));
    assertThat(cli.good("cat", "some:p1:/file")).isEqualTo("hello\n".getBytes(UTF_8));

    assertThat(droppedLocations(cli.json("checkin", disk, "rest", "--drop", "hibernation")))
        .containsExactly("p3:/HIBERFIL.SYS");
    cli.good("checkout", "kept", out);
    assertThat(Files.mismatch(disk, out)).isEqualTo(-1);
  }

  /** A swap space may be shorter than the partition that it lies in. */
  @Test
  void keepsBytesAfterEndOfSwapArea() throws IOException {
    Tool.script(directory, "head -c 4M /dev/urandom > short; mkswap -q short 1024");
    Path disk =
        Images.disk(directory.resolve("disk"), "8M", "label: dos\nstart=2048,size=8192,type=82\n");
    Images.put(directory.resolve("short"), disk, 2048 * 512);
    Cli cli = Cli.create(directory.resolve("store"));

    JsonNode dropped = cli.json("checkin", disk, "dropped", "--drop", "swap");

    assertThat(dropped.get("droppedBytes").longValue()).isEqualTo((1 << 20) - 4096);
    Path out = directory.resolve("out");
    cli.good("checkout", "dropped", out);
    byte[] before = Files.readAllBytes(disk);
    Arrays.fill(before, 2048 * 512 + 4096, 2048 * 512 + (1 << 20), (byte) 0);
    assertThat(Files.readAllBytes(out)).isEqualTo(before);
  }

  /** A swap area that holds a hibernation image must not be dropped as swap. */
  @Test
  void distinguishesHibernationImageFromSwap() throws IOException {
    Tool.script(directory, "head -c 4M /dev/urandom > sleeping; mkswap -q sleeping");
    Path disk =
        Images.disk(directory.resolve("disk"), "8M", "label: dos\nstart=2048,size=8192,type=82\n");
    Images.put(directory.resolve("sleeping"), disk, 2048 * 512);
    Images.put("S1SUSPEND\0".getBytes(UTF_8), disk, 2048 * 512 + 4086);
    Cli cli = Cli.create(directory.resolve("store"));

    assertThat(droppedLocations(cli.json("checkin", disk, "kept", "--drop", "swap,pagefile")))
        .isEmpty();
    JsonNode dropped = cli.json("checkin", disk, "dropped", "--drop", "hibernation");

    assertThat(droppedLocations(dropped)).containsExactly("p1");
    assertThat(dropped.get("understood").get(0).get("filesystem").asString())
        .isEqualTo("swsuspend");
    assertThat(dropped.get("droppedBytes").longValue()).isEqualTo((4 << 20) - 4096);
    Path out = directory.resolve("out");
    cli.good("checkout", "kept", out);
    assertThat(Files.mismatch(disk, out)).isEqualTo(-1);
    cli.good("checkout", "dropped", out);
    assertThat(Files.mismatch(disk, out)).isGreaterThanOrEqualTo(2048 * 512 + 4096);
    assertThat(Images.differingBytesThatAreNotZero(disk, out)).isZero();
  }

  /** Neither the name, the mode nor the size of "extra" is typical of a swap file. */
  @Test
  void keepsSwapOfSystemHibernatedInUntypicalFile() {
    Tool.script(
        directory,
        """
        mkdir tree; seq 100000 | tee tree/swap.img > tree/extra; chmod 644 tree/extra
        truncate -s 1M tree/swap.img; mkswap -q tree/swap.img
        truncate -s 20MB tree/extra; mkswap -q tree/extra
        mke2fs -q -t ext4 -b 4096 -d tree awake 48M
        printf 'S1SUSPEND\\0' | dd of=tree/extra bs=1 seek=4086 conv=notrunc
        mke2fs -q -t ext4 -b 4096 -d tree asleep 48M
        """);
    Cli cli = Cli.create(directory.resolve("store"));

    JsonNode awake = cli.json("checkin", directory.resolve("awake"), "awake", "--drop", "swap");
    JsonNode asleep = cli.json("checkin", directory.resolve("asleep"), "asleep", "--drop", "swap");

    assertThat(droppedLocations(awake)).containsExactly("p0:/swap.img");
    assertThat(droppedLocations(asleep)).isEmpty();
    assertThat(asleep.toString()).contains("hibernated in p0:/extra");
  }

  private static List<String> droppedLocations(JsonNode result) {
    List<String> locations = new ArrayList<>();
    result.get("dropped").forEach(each -> locations.add(each.get("where").asString()));
    return locations;
  }
}
