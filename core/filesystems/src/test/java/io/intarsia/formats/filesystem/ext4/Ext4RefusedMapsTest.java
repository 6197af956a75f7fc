package io.intarsia.formats.filesystem.ext4;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Tree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plausible block maps that Linux rejects with EFSCORRUPTED must not yield any data. */
class Ext4RefusedMapsTest {
  private static final int BLOCK = 1024;
  private static final int I_BLOCK = 0x28;

  @TempDir Path directory = Path.of("");

  /** {@code /text} has one extent; {@code /pieces} has more than fit in the inode. */
  private ExtImage image(String options) throws IOException {
    Path tree = Files.createDirectories(directory.resolve("tree"));
    Files.writeString(tree.resolve("text"), "t".repeat(300_000));
    Files.writeString(tree.resolve("good"), "g".repeat(700));
    try (FileChannel pieces =
        FileChannel.open(
            tree.resolve("pieces"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (int i = 0; i < 40; i++) {
        pieces.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 3L * BLOCK * i);
      }
    }
    return ExtImage.make(directory, 8, options + " -b 1024 -d " + tree);
  }

  private static void assertRefused(byte[] image, String path) throws IOException {
    FileSystem fileSystem = ExtImage.open(image);
    Inode inode = Tree.find(fileSystem, path);
    assertThatThrownBy(() -> Tree.extents(fileSystem, inode))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> fileSystem.open(inode)).isInstanceOf(MalformedException.class);
    assertThat(Tree.content(fileSystem, Tree.find(fileSystem, "/good"))).hasSize(700);
  }

  /** The pointers lead to a directory block, an extent block or an indirect block. */
  @ParameterizedTest
  @CsvSource({"ext4, /, 5", "ext4, /pieces, 4", "ext2, /, 0", "ext2, /text, 12"})
  void keepsFreeSpaceThatAnInodeUses(String type, String path, int pointer) throws IOException {
    ExtImage image = image("-t " + type);
    image.open().freeSpace((_, _) -> {});
    int block = ExtImage.at(image.bytes(), image.inodeOffset(path) + I_BLOCK).getInt(4 * pointer);
    // Allocating another block keeps the group's free count right.
    FileSystem stale = image.debugfs("freeb " + block, "setb 8000").open();
    assertThatThrownBy(() -> stale.freeSpace((_, _) -> {}))
        .hasMessageContaining("uses a block that is marked free");
  }

  /** A block that no file may use. */
  private static int forbiddenBlock(ExtImage image, String location) throws IOException {
    return switch (location) {
      case "superblock" -> 1;
      case "inode table" -> image.inodeOffset("/text") / BLOCK;
      case "journal" -> image.firstBlock("<8>") + 3;
      case "past the end" -> 8192;
      default -> throw new IllegalArgumentException(location);
    };
  }

  /** Linux validates the whole node, regardless of which bytes are requested. */
  @ParameterizedTest
  @ValueSource(strings = {"superblock", "inode table", "journal", "past the end"})
  void rejectsInvalidExtentsPastEndOfFile(String location) throws IOException {
    ExtImage image = image("-t ext4");
    byte[] bytes = image.bytes();
    ByteBuffer root = ExtImage.at(bytes, image.inodeOffset("/text") + I_BLOCK);
    root.putShort(2, (short) 2).putInt(24, 5000).putInt(28, 1).putInt(32, 8000);
    FileSystem allowed = ExtImage.open(bytes);
    assertThat(Tree.content(allowed, Tree.find(allowed, "/text"))).hasSize(300_000);
    root.putInt(32, forbiddenBlock(image, location));
    assertRefused(bytes, "/text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"superblock", "inode table", "journal"})
  void rejectsExtentsThatOverlapMetadata(String location) throws IOException {
    ExtImage image = image("-t ext4");
    byte[] bytes = image.bytes();
    ByteBuffer root = ExtImage.at(bytes, image.inodeOffset("/text") + I_BLOCK);
    root.putShort(16, (short) 1).putInt(20, forbiddenBlock(image, location));
    assertRefused(bytes, "/text");
  }

  @Test
  void rejectsExtentThatEndsPastLastLogicalBlock() throws IOException {
    ExtImage image = image("-t ext4");
    byte[] bytes = image.bytes();
    ByteBuffer root = ExtImage.at(bytes, image.inodeOffset("/text") + I_BLOCK);
    root.putShort(2, (short) 2).putInt(24, -1).putInt(28, 1).putInt(32, 8000);
    assertRefused(bytes, "/text");
  }

  /** The file would otherwise read as a hole. */
  @Test
  void rejectsEmptyExtentTreeWithZeroCapacity() throws IOException {
    ExtImage image = image("-t ext4");
    byte[] bytes = image.bytes();
    ExtImage.at(bytes, image.inodeOffset("/text") + I_BLOCK)
        .putShort(2, (short) 0)
        .putShort(4, (short) 0);
    assertRefused(bytes, "/text");
  }

  /** The first extent would otherwise be shifted by one block. */
  @Test
  void rejectsNodeWhoseFirstBlockDiffersFromParentIndex() throws IOException {
    ExtImage image = image("-t ext4");
    byte[] bytes = image.bytes();
    ByteBuffer root = ExtImage.at(bytes, image.inodeOffset("/pieces") + I_BLOCK);
    assertThat(root.getShort(6)).isPositive();
    ByteBuffer leaf = ExtImage.at(bytes, root.getInt(16) * BLOCK);
    leaf.putInt(12, leaf.getInt(12) + 1);
    assertRefused(bytes, "/pieces");
  }

  @ParameterizedTest
  @CsvSource({
    "0, superblock",
    "0, inode table",
    "12, inode table",
    "14, past the end",
    "14, inode table"
  })
  void rejectsInvalidBlockPointersInInode(int pointer, String location) throws IOException {
    ExtImage image = image("-t ext2");
    byte[] bytes = image.bytes();
    ExtImage.at(bytes, image.inodeOffset("/text") + I_BLOCK)
        .putInt(4 * pointer, forbiddenBlock(image, location));
    assertRefused(bytes, "/text");
  }

  /** Corrupts the last pointer of an indirect block that the file uses only partly. */
  @ParameterizedTest
  @ValueSource(strings = {"inode table", "past the end"})
  void rejectsInvalidBlockPointersPastEndOfFile(String location) throws IOException {
    ExtImage image = image("-t ext2");
    byte[] bytes = image.bytes();
    int indirect = ExtImage.at(bytes, image.inodeOffset("/pieces") + I_BLOCK).getInt(4 * 12);
    ExtImage.at(bytes, indirect * BLOCK).putInt(BLOCK - 4, forbiddenBlock(image, location));
    assertRefused(bytes, "/pieces");
  }

  @ParameterizedTest
  @CsvSource({"ext2, 17247252480", "ext4, 4398046510080"})
  void rejectsFileSizesOverLimit(String type, long largest) throws IOException {
    ExtImage image = image("-t " + type + " -O huge_file");
    byte[] bytes = image.bytes();
    ByteBuffer inode = ExtImage.at(bytes, image.inodeOffset("/text"));
    inode.putInt(0x04, (int) largest).putInt(0x6C, (int) (largest >>> 32));
    FileSystem allowed = ExtImage.open(bytes);
    assertThat(Tree.extents(allowed, Tree.find(allowed, "/text"))).isNotEmpty();
    inode.putInt(0x04, (int) (largest + 1));
    assertRefused(bytes, "/text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"size", "flag of extents", "no attribute", "attribute over its name"})
  void rejectsInvalidInlineData(String damage) throws IOException {
    Path source = Files.writeString(directory.resolve("source"), "i".repeat(90));
    ExtImage image = image("-t ext4 -I 256 -O inline_data").debugfs("write " + source + " inline");
    byte[] bytes = image.bytes();
    FileSystem intact = ExtImage.open(bytes);
    assertThat(Tree.content(intact, Tree.find(intact, "/inline"))).hasSize(90).containsOnly('i');
    ByteBuffer inode = ExtImage.at(bytes, image.inodeOffset("/inline"));
    int attributes = 128 + inode.getShort(0x80);
    switch (damage) {
      case "size" -> inode.putInt(0x6C, 5);
      case "flag of extents" -> inode.putInt(0x20, inode.getInt(0x20) | 0x80000);
      case "no attribute" -> inode.putInt(attributes, 0);
      default -> inode.putShort(attributes + 4 + 2, (short) 4);
    }
    assertRefused(bytes, "/inline");
  }
}
