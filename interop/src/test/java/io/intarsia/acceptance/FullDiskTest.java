package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full disk causes a clear error and leaves the store intact, and gc can free space. */
@Tag("slow")
class FullDiskTest {
  private static final long SEED = 20260108;
  private static final int LARGE = 42_000_000;

  @TempDir Path directory = Path.of("");

  /** Needs no root: {@code ulimit} limits the file size. */
  @Test
  void checkInFailsCleanlyAtFileSizeLimit() throws IOException {
    Path store = directory.resolve("store");
    Stored.create(store);
    Path small = Images.random(directory.resolve("small"), SEED, 1_000_000);
    Path large = Images.random(directory.resolve("large"), SEED + 1, 6_000_000);
    Stored.checkIn(store, small, "small");
    List<String> bounded = List.of("sh", "-c", "ulimit -f 4000; exec \"$@\"", "sh");
    Cli cli = Cli.at(store);
    assertOutOfSpace(Cli.end(cli.start(bounded, "checkin", large, "large")));
    List<String> boundedMore = List.of("sh", "-c", "ulimit -f 8; exec \"$@\"", "sh");
    Cli.Outcome listed = Cli.end(cli.start(boundedMore, "list"));
    assertThat(listed.status()).as(listed.err()).isZero();
    assertStillWorks(cli, small);
    Stored.assertRoundTrip(store, large, "large");
  }

  @Test
  @Tag("root")
  void recoversFromFullFileSystem() throws IOException {
    Kernel.required();
    Path disk = directory.resolve("disk");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", "-m", "0", disk, "40M");
    Path small = Images.random(directory.resolve("small"), SEED, 1_000_000);
    Path garbage = Images.random(directory.resolve("garbage"), SEED + 2, 9_000_000);
    Path large = Images.random(directory.resolve("large"), SEED + 1, LARGE);
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Cli cli = Cli.create(point.resolve("store"));
          cli.good("checkin", small, "small");
          cli.good("checkin", garbage, "garbage");
          assertOutOfSpace(cli.run("checkin", large, "large"));
          cli.good("remove", "garbage@1");
          cli.good("gc");
          Cli.Outcome refused = cli.run("checkin", large, "large");
          assertOutOfSpace(refused);
          assertThat(refused.err()).containsPattern("--purge.*would free (8\\.[5-9]|9\\.\\d) MiB");
          Cli other = Cli.create(directory.resolve("other"));
          other.good("checkin", large, "large");
          for (Cli.Outcome transfer :
              List.of(
                  other.run("push", "large", point.resolve("store")),
                  cli.run("pull", "large", directory.resolve("other")))) {
            assertOutOfSpace(transfer);
            assertThat(transfer.err()).containsPattern("would free (8\\.[5-9]|9\\.\\d) MiB");
          }
          cli.good("remove", "garbage@1", "--purge");
          Tool.upTo(1, "dd", "if=/dev/zero", "of=" + point.resolve("filler"), "bs=64k");
          cli.good("gc");
          Tool.run("rm", point.resolve("filler"));
          assertStillWorks(cli, small);
          cli.good("checkin", garbage, "again");
        });
  }

  @Test
  @Tag("root")
  void onlyWhatRetentionRemovedGoesEarlyWhenSpaceIsShort() throws IOException {
    Kernel.required();
    Path disk = directory.resolve("disk");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", "-m", "0", disk, "40M");
    List<Path> versions = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      versions.add(Images.random(directory.resolve("v" + i), SEED + i, 1 << 20));
    }
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Cli cli = Cli.create(point.resolve("store"));
          versions.forEach(each -> cli.good("checkin", each, "vm"));
          cli.good("remove", "vm@1");
          cli.good("remove", "vm", "--keep-last", "1");
          assertThat(cli.json("gc", "--dry-run").get("freedBytes").asLong()).isLessThan(100_000);

          fill(point);
          Tool.run("truncate", "--size=-1M", point.resolve("filler"));
          cli.good("gc");
          cli.refused("freed by gc", "undelete", "vm@2");
          cli.good("undelete", "vm@1");
        });
  }

  /** Refills the disk between commands. Reads still work, and remove followed by gc frees space. */
  @Test
  @Tag("root")
  void readsAndFreesSpaceWithZeroBytesLeft() throws IOException {
    Kernel.required();
    Path disk = directory.resolve("disk");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", "-m", "0", "-O", "^has_journal", disk, "22M");
    Path large = Images.random(directory.resolve("large"), SEED + 1, LARGE / 2);
    Path small = Images.random(directory.resolve("small"), SEED, 1_000_000);
    Path garbage = Images.random(directory.resolve("garbage"), SEED + 2, 3_000_000);
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Cli cli = Cli.create(point.resolve("store"));
          cli.good("checkin", small, "small");
          for (int version = 1; version <= 2; version++) {
            cli.good("checkin", garbage, "garbage");
            cli.good("checkin", small, "more");
            fill(point);
            assertOutOfSpace(cli.run("checkin", large, "large"));
            assertReads(cli, small);
            cli.good("remove", "more@" + version, "--purge");
            fill(point);
            cli.good("remove", "garbage@" + version, "--purge");
            fill(point);
            assertReads(cli, small);
            assertThat(cli.json("gc").get("freedBytes").asLong()).isGreaterThan(2_000_000);
            Tool.run("rm", point.resolve("filler"));
          }
          assertStillWorks(cli, small);
        });
  }

  @Test
  @Tag("root")
  void mirroredStoreIsCompactedWhenShortOfSpace() throws IOException {
    Kernel.required();
    Path disk = directory.resolve("disk");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", "-m", "0", disk, "40M");
    Path first = Images.random(directory.resolve("first"), SEED, 4 << 20);
    byte[] bytes = Files.readAllBytes(first);
    for (int at = 0; at < bytes.length; at += 256 << 10) {
      Arrays.fill(bytes, at, at + (64 << 10), (byte) 0);
    }
    Path second = Files.write(directory.resolve("second"), bytes);
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Cli cli = Cli.create(point.resolve("store"));
          cli.good("config", "frame.size", "64KiB");
          cli.good("config", "pack.size", "256KiB");
          cli.good("checkin", first, "vm");
          cli.good("checkin", second, "vm");
          cli.good("mirror", directory.resolve("mirror"));
          cli.good("remove", "vm@1", "--purge");
          assertThat(cli.json("gc").get("deferredBytes").asLong()).isGreaterThan(600_000);
          fill(point);
          Tool.run("truncate", "--size=-1M", point.resolve("filler"));
          var compacted = cli.json("gc");
          assertThat(compacted.get("freedBytes").asLong()).isGreaterThan(600_000);
          assertThat(compacted.get("warnings").toString()).contains("short of space");
        });
  }

  private static void fill(Path point) {
    for (String size : new String[] {"64k", "4k", "512", "1"}) {
      String filler = "of=" + point.resolve("filler");
      Tool.upTo(1, "dd", "if=/dev/zero", filler, "bs=" + size, "oflag=append", "conv=notrunc");
    }
  }

  private void assertReads(Cli cli, Path small) {
    cli.good("list");
    cli.good("stats");
    cli.good("show", "small");
    cli.good("verify");
    cli.good("gc", "--dry-run");
    Path out = directory.resolve("read");
    cli.good("checkout", "small", out);
    Tool.run("cmp", small, out);
    Tool.run("rm", out);
  }

  @Test
  void checkOutLeavesNoFileAtFileSizeLimit() throws IOException {
    Path store = directory.resolve("store");
    Stored.create(store);
    Path image = Images.random(directory.resolve("image"), SEED, 3_000_000);
    Stored.checkIn(store, image, "image");
    Path out = directory.resolve("checked-out");
    List<String> bounded = List.of("sh", "-c", "ulimit -f 2000; exec \"$@\"", "sh");
    for (String format : List.of("raw", "qcow2", "vmdk", "vmdk-stream")) {
      Cli.Outcome refused =
          Cli.end(Cli.at(store).start(bounded, "checkout", "image", out, "--format", format));
      assertOutOfSpace(refused);
      assertThat(refused.err()).contains("'" + out + "' cannot be written: ", "ulimit -f");
      assertThat(directory).isDirectoryNotContaining("glob:**/*checked-out*");
    }
  }

  private static void assertOutOfSpace(Cli.Outcome outcome) {
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(1);
    assertThat(outcome.err().lines().filter(line -> line.startsWith("intarsia: "))).hasSize(1);
    assertThat(outcome.err()).containsAnyOf("space", "ulimit -f", "full", "room");
  }

  private void assertStillWorks(Cli cli, Path small) {
    assertThat(cli.run("verify").status()).isZero();
    cli.good("gc");
    Path out = directory.resolve("small-again");
    cli.good("checkout", "small", out);
    Tool.run("cmp", small, out);
    Tool.run("rm", out);
  }
}
