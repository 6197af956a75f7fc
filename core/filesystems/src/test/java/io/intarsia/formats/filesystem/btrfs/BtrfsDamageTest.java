package io.intarsia.formats.filesystem.btrfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Survey;
import io.intarsia.formats.filesystem.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Corrupt and malicious file systems must cause an error for the damaged part, never a loop. */
class BtrfsDamageTest {
  private static final long SEED = 20260109;
  private static final int SUPERBLOCK = 65536;
  private static final int INCOMPAT = 0xBC;

  @TempDir Path directory = Path.of("");

  @Test
  void fallsBackToMirrorSuperblock() throws IOException {
    byte[] image = Files.readAllBytes(BtrfsImage.make(directory, 128, "-m dup"));
    image[SUPERBLOCK + 0x48]++;
    assertThat(Tree.read(BtrfsImage.open(image))).hasSize(1);
    image[(64 << 20) + 0x48]++;
    assertThatThrownBy(() -> BtrfsImage.open(image))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("superblock: bad checksum");
  }

  @Test
  void fallsBackToSecondCopyOfTreeBlock() throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree"));
    Files.writeString(tree.resolve("file"), "content");
    byte[] image = Files.readAllBytes(BtrfsImage.make(directory, 128, "-m dup -n 4096 -r " + tree));
    List<Long> seen = new ArrayList<>();
    for (int offset : BtrfsImage.treeBlocks(image, -1)) {
      long address = LittleEndian.i64(image, offset + 0x30);
      if (!seen.contains(address)) {
        seen.add(address);
        image[offset + 200]++;
      }
    }
    FileSystem fileSystem = BtrfsImage.open(image);
    assertThat(Tree.content(fileSystem, Tree.find(fileSystem, "/file"))).hasSize(7);
  }

  @ParameterizedTest
  @CsvSource({
    "0x1000, zoned",
    "0x2000, extent-tree-v2",
    "0x4000, raid-stripe-tree",
    "0x8000, feature bit 15",
    "0x4000000000000000, feature bit 62",
  })
  void rejectsUnknownFeaturesByName(String bit, String name) throws IOException {
    byte[] image = BtrfsImage.small();
    long flags = LittleEndian.i64(image, SUPERBLOCK + INCOMPAT) | Long.decode(bit);
    assertThatThrownBy(() -> BtrfsImage.open(BtrfsImage.withSuperblock(image, INCOMPAT, flags)))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining(name);
  }

  @Test
  void rejectsMultipleDevicesAndMetadumps() throws IOException {
    byte[] image = BtrfsImage.small();
    assertThatThrownBy(() -> BtrfsImage.open(BtrfsImage.withSuperblock(image, 0x88, 2)))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("2 devices");
    assertThatThrownBy(() -> BtrfsImage.open(BtrfsImage.withSuperblock(image, 0x38, 1L << 33)))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("metadump");
  }

  @Test
  void rejectsMultiDeviceProfilesByName() throws IOException {
    byte[] image = BtrfsImage.small();
    int type = SUPERBLOCK + 0x32B + 17 + 24;
    LittleEndian.put64(image, type, 2 | 1 << 4);
    BtrfsImage.fixChecksum(image, SUPERBLOCK, 4096);
    assertThatThrownBy(() -> BtrfsImage.open(image))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("RAID1");
  }

  @Test
  void warnsAboutUnreplayedLog() throws IOException {
    FileSystem fileSystem =
        BtrfsImage.open(BtrfsImage.withSuperblock(BtrfsImage.small(), 0x60, 1 << 20));
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("log");
    assertThat(Tree.find(fileSystem, "/plain").size()).isEqualTo(13_893);
    assertThatThrownBy(() -> fileSystem.freeSpace((offset, length) -> {}))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("log");
  }

  @Test
  void refusesFreeSpaceWithAnUnknownCompatibleFeature() throws IOException {
    FileSystem fileSystem = BtrfsImage.open(BtrfsImage.withSuperblock(BtrfsImage.small(), 0xAC, 4));
    assertThatThrownBy(() -> Survey.freeBytes(fileSystem)).hasMessageEndingWith("compat bit 2");
  }

  @Test
  void detectsCorruptTreeBlock() throws IOException {
    byte[] image = BtrfsImage.small();
    image[BtrfsImage.item(image, 5, 256, 1, true) + 40]++;
    FileSystem fileSystem = BtrfsImage.open(image);
    assertThatThrownBy(fileSystem::root)
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("bad checksum");
  }

  /** Covers a used-bytes count that disagrees with the extents, and enlarged extents. */
  @Test
  void refusesFreeSpaceIfAllocationIsInconsistent() throws IOException {
    byte[] image = BtrfsImage.small();
    long used = LittleEndian.i64(image, SUPERBLOCK + 0x78);
    assertFreeSpaceFails(BtrfsImage.withSuperblock(image, 0x78, used + 4096));
    byte[] otherLength = image.clone();
    List<Integer> blocks = BtrfsImage.treeBlocks(image, 2);
    for (int block : blocks) {
      for (int i = 0; i < LittleEndian.i32(image, block + 0x60); i++) {
        int item = block + 101 + 25 * i;
        if ((image[item + 8] & 0xFF) == 168) {
          LittleEndian.put64(otherLength, item + 9, LittleEndian.i64(image, item + 9) + 4096);
          break;
        }
      }
      BtrfsImage.fixBlockChecksum(otherLength, block);
    }
    assertFreeSpaceFails(otherLength);
  }

  private static void assertFreeSpaceFails(byte[] image) throws IOException {
    FileSystem fileSystem = BtrfsImage.open(image);
    assertThatThrownBy(() -> fileSystem.freeSpace((offset, length) -> {}))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("cannot determine the free space");
  }

  /** Nodes point to their parent, a sibling or themselves as children. */
  @Test
  void rejectsCyclicTrees() throws IOException {
    byte[] image = BtrfsImage.small();
    Random random = new Random(SEED);
    List<Integer> blocks = BtrfsImage.treeBlocks(image, 5);
    for (int block : blocks) {
      if (image[block + 0x64] > 0) {
        for (int i = 0; i < LittleEndian.i32(image, block + 0x60); i++) {
          int other = blocks.get(random.nextInt(blocks.size()));
          int pointer = block + 101 + 33 * i;
          LittleEndian.put64(image, pointer + 17, LittleEndian.i64(image, other + 0x30));
          LittleEndian.put64(image, pointer + 25, LittleEndian.i64(image, other + 0x50));
        }
        BtrfsImage.fixBlockChecksum(image, block);
      }
    }
    FileSystem fileSystem = BtrfsImage.open(image);
    assertThatThrownBy(() -> Tree.read(fileSystem)).isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> HostileWalk.walk(fileSystem)).isInstanceOf(MalformedException.class);
  }

  /** A directory entry in a subvolume points to that same subvolume. */
  @Test
  void doesNotRecurseIntoSubvolumeThatContainsItself() throws IOException {
    byte[] image = BtrfsImage.small();
    assertThat(Tree.read(BtrfsImage.open(image)).keySet())
        .anyMatch(path -> path.startsWith("/sub/nested/"));
    int patched = 0;
    for (int block : BtrfsImage.treeBlocks(image, 256)) {
      for (int at = block + 101; at < block + BtrfsImage.NODE - 9; at++) {
        if (image[at + 8] == (byte) 132 && LittleEndian.i64(image, at) == 257) {
          LittleEndian.put64(image, at, 256);
          patched++;
        }
      }
      BtrfsImage.fixBlockChecksum(image, block);
    }
    assertThat(patched).isPositive();
    HostileWalk.walk(BtrfsImage.open(image));
    assertThat(Tree.read(BtrfsImage.open(image)).keySet())
        .contains("/sub/nested")
        .noneMatch(path -> path.startsWith("/sub/nested/"));
  }

  @Test
  void corruptCompressedExtentAffectsOnlyItsFile() throws IOException {
    byte[] image = BtrfsImage.small();
    byte[] intact = image.clone();
    FileSystem before = BtrfsImage.open(intact);
    for (String path : new String[] {"/zlib/regular", "/lzo/regular", "/zstd/regular"}) {
      long inode = Tree.find(before, path).number();
      int item = BtrfsImage.item(image, 5, inode, 108, true);
      int offset = (int) LittleEndian.i64(image, item + 21);
      Arrays.fill(image, offset + 10, offset + 400, (byte) 0xFF);
      FileSystem fileSystem = BtrfsImage.open(image);
      Inode damaged = Tree.find(fileSystem, path);
      assertThatThrownBy(() -> Tree.content(fileSystem, damaged))
          .isInstanceOf(MalformedException.class)
          .hasMessageContaining("compressed extent");
      assertThat(Tree.content(fileSystem, Tree.find(fileSystem, "/plain"))).hasSize(13_893);
    }
  }

  @Test
  void handlesTruncatedImages() throws IOException {
    int[] lengths = SeededRandom.create().ints(40, 70_000, 70_000 + (3 << 20)).toArray();
    HostileWalk.truncated(BtrfsFileSystem.READER, BtrfsImage.small(), lengths);
  }
}
