package io.intarsia.cli.command.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.DiskScript;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.mirror.read.DirectorySource;
import io.intarsia.mirror.read.MirrorLocation;
import io.intarsia.mirror.read.Patience;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an uncached read of 4 KiB takes from the packs of a store with the default settings. */
@Tag("daemon")
class ReadCostTest {
  private static final int BLOCK_BYTES = 4 << 10;
  private static final int FRAME_BYTES = 128 << 10;
  private static final int FILE_BYTES = 3 << 20;

  @TempDir private Path home;
  private final Random random = new Random(1);
  private final byte[] file = new byte[FILE_BYTES];
  private Deployment deployment;
  private byte[] disk = {};

  /** The file compresses to about half. */
  @BeforeEach
  void prepare() {
    deployment = new Deployment(home);
    for (int i = 0; i < file.length; i++) {
      file[i] = (byte) random.nextInt(16);
    }
  }

  @AfterEach
  void close() throws Exception {
    deployment.close();
  }

  private void checkIn() throws IOException {
    Files.write(Files.createDirectories(home.resolve("tree")).resolve("program"), file);
    DiskScript.run(home, "rm -f disk; mke2fs -q -t ext4 -b 4096 -O ^has_journal -d tree disk 8M");
    disk = Files.readAllBytes(home.resolve("disk"));
    deployment.prepare("checkin ~/disk web");
  }

  /**
   * Reads every block, so it meets the most expensive frame. Returns the bytes decoded for that.
   */
  private long assertEachReadCostsAtMost(int frames, Library library) throws IOException {
    long worst = 0;
    try (library;
        ByteSource stored = library.openDisk(ImageReference.parse("web"), 0)) {
      stored.nextData(0); // loads the block map
      // Backwards, so that nothing is read ahead.
      for (int at = disk.length - BLOCK_BYTES; at >= 0; at -= BLOCK_BYTES) {
        long read = WorkCounter.STORE_BYTES.total();
        long decoded = WorkCounter.FRAME_BYTES.total();
        assertThat(stored.read(at, BLOCK_BYTES))
            .isEqualTo(Arrays.copyOfRange(disk, at, at + BLOCK_BYTES));
        assertThat(WorkCounter.STORE_BYTES.total() - read)
            .as("bytes read for offset %d", at)
            .isLessThan(6L * frames * FRAME_BYTES / 10);
        worst = Math.max(worst, WorkCounter.FRAME_BYTES.total() - decoded);
      }
    }
    assertThat(worst).as("bytes decoded").isBetween(FRAME_BYTES / 2L, (long) frames * FRAME_BYTES);
    return worst;
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "ENCRYPTED", "CLUSTER"})
  void costsOneFrameOrAfterAnUpgradeTwo(Setting setting) throws IOException {
    deployment.start(setting);
    checkIn();
    assertEachReadCostsAtMost(1, deployment.open());
    for (int at = 0; at < file.length; at += 1000) {
      file[at] ^= 1;
    }
    checkIn();
    assertThat(assertEachReadCostsAtMost(2, deployment.open()))
        .as("a dependent frame and its base")
        .isGreaterThan(FRAME_BYTES);
  }

  @Test
  void commitsBuildNoChains() throws IOException {
    deployment.start(Setting.PLAIN);
    checkIn();
    deployment.prepare("clone web vm");
    for (int commit = 0; commit < 5; commit++) {
      try (Library library = deployment.open();
          LiveImages live = new LiveImages(library);
          WritableDisk vm = live.open("vm")) {
        for (int i = 0; i < 20; i++) {
          int at = random.nextInt(1 << 20, FILE_BYTES);
          disk[at] ^= 1;
          vm.write(at, disk, at, 1);
        }
      }
      deployment.prepare("commit vm web");
    }
    assertEachReadCostsAtMost(2, deployment.open());
  }

  @Test
  void costsOneFrameInAMirror() throws IOException {
    deployment.start(Setting.PLAIN);
    checkIn();
    deployment.prepare("mirror ~/mirror");
    try (MirrorLocation location =
        MirrorLocation.open(
            new DirectorySource(home.resolve("mirror")),
            home::resolve,
            Patience.INTERACTIVE,
            _ -> {})) {
      assertEachReadCostsAtMost(1, Libraries.open(location, KeySource.NONE, Principal.ofProcess()));
    }
  }
}
