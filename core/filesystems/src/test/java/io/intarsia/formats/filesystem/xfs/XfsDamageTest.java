package io.intarsia.formats.filesystem.xfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Listing;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Corruption is reported as such, and affects only the corrupt structure. */
class XfsDamageTest {
  private static final int SECTOR = 512;
  private static final int CRC = 224;
  private static final int INCOMPAT = 216;

  private byte[] image = {};

  @BeforeEach
  void load() throws IOException {
    image = XfsImage.resource("kernel-made.img.gz");
  }

  @Test
  void rejectsSuperblockWithBadChecksum() {
    image[12]++;
    assertThatThrownBy(() -> XfsImage.open(image))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("checksum");
  }

  @Test
  void rejectsUnknownFeature() {
    image[INCOMPAT] = 1;
    XfsImage.fixChecksum(image, 0, SECTOR, CRC);
    assertThatThrownBy(() -> XfsImage.open(image))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("0x1000000");
  }

  @Test
  void warnsAndRefusesFreeSpaceIfRepairIsNeeded() throws IOException {
    image[INCOMPAT + 3] |= 0x10;
    XfsImage.fixChecksum(image, 0, SECTOR, CRC);
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("repair");
    assertFreeSpaceFails(fileSystem, "repair");
  }

  @Test
  void warnsAndRefusesFreeSpaceIfLogWasNotReplayed() throws IOException {
    for (int at = XfsImage.logStart(image); at < XfsImage.logEnd(image); at += SECTOR) {
      if (BigEndian.i32(image, at) == 0xFEEDBABE) {
        BigEndian.put32(image, at + 40, 2);
      }
    }
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("not replayed");
    assertThat(fileSystem.hasUnappliedChanges()).isTrue();
    assertFreeSpaceFails(fileSystem, "log");
    assertThat(Listing.of(fileSystem)).hasSizeGreaterThan(300);
  }

  @Test
  void warnsAndRefusesFreeSpaceIfLogHasNoRecords() throws IOException {
    Arrays.fill(image, XfsImage.logStart(image), XfsImage.logEnd(image), (byte) 7);
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("no record");
    assertFreeSpaceFails(fileSystem, "log");
  }

  /** Apart from checksums, the two free space trees and the headers are cross-checked. */
  @Test
  void refusesInconsistentFreeSpace() throws IOException {
    for (int sector = 1; sector <= 3; sector++) {
      byte[] changed = image.clone();
      changed[sector * SECTOR + 55]++;
      assertFreeSpaceFails(XfsImage.open(changed), "checksum");
    }
    byte[] wrongCount = image.clone();
    int freeBlocks = SECTOR + 52;
    BigEndian.put32(wrongCount, freeBlocks, BigEndian.i32(wrongCount, freeBlocks) + 1);
    XfsImage.fixChecksum(wrongCount, SECTOR, SECTOR, 216);
    assertFreeSpaceFails(XfsImage.open(wrongCount), "wrong free block count");
    byte[] overlapping = image.clone();
    int log = BigEndian.i32(image, 52);
    int tree = BigEndian.i32(image, SECTOR + 16) * 1024;
    int bySize = BigEndian.i32(image, SECTOR + 20) * 1024;
    moveFirst(overlapping, tree, log);
    moveFirst(overlapping, bySize, log);
    assertFreeSpaceFails(XfsImage.open(overlapping), "cannot determine the free space");
  }

  private static void moveFirst(byte[] bytes, int tree, int to) {
    BigEndian.put32(bytes, tree + 56, to);
    XfsImage.fixChecksum(bytes, tree, 1024, 52);
  }

  private static void assertFreeSpaceFails(FileSystem fileSystem, String message) {
    assertThatThrownBy(() ->
            fileSystem.freeSpace((offset, length) -> {
              throw new AssertionError("dropped " + offset + "+" + length);
            }))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining(message);
  }

  /** The checksum covers every byte of an inode. */
  @Test
  void rejectsCorruptInodesAndInvalidNumbers() throws IOException {
    FileSystem intact = XfsImage.open(image);
    long root = intact.root().number();
    image[(int) root * SECTOR + 60]++;
    FileSystem damaged = XfsImage.open(image);
    assertThatThrownBy(damaged::root)
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("inode " + root + ": bad checksum");
    for (long number : List.of(0L, -1L, root + 100_000, Long.MAX_VALUE, 1L << 40)) {
      assertThatThrownBy(() -> intact.inode(number)).isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void handlesTruncatedImages() throws IOException {
    HostileWalk.truncated(
        XfsFileSystem.READER, image, 264, 512, 4096, 100_000, 9_000_000, 12_000_000);
  }

  @Test
  void handlesRandomCorruption() throws IOException {
    int rounds = Boolean.getBoolean("intarsia.long") ? 60 : 16;
    HostileWalk.corrupted(
        XfsFileSystem.READER,
        image,
        rounds,
        (changed, random, round) -> {
          for (int i = 0; i < 200; i++) {
            int at = SECTOR + random.nextInt((round % 2 == 0 ? 1 << 20 : changed.length) - SECTOR);
            changed[at] = (byte) random.nextInt();
          }
        });
  }
}
