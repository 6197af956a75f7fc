package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.formats.filesystem.reiserfs.ReiserImage.SUPERBLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Listing;
import io.intarsia.formats.filesystem.Survey;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrupt and malicious file systems must cause an error for the damaged part, never a loop. */
class ReiserDamageTest {
  private static final int BLOCK = 1024;
  private static final int BITMAP = SUPERBLOCK + BLOCK;

  private byte[] image = {};

  @BeforeEach
  void load() throws IOException {
    image = ReiserImage.bytes("blocks-1024");
  }

  private Inode inode(String path) throws IOException {
    return Survey.inode(Survey.inodes(ReiserImage.open(image)), path);
  }

  /** Returns the offset of the body of an object's first item of this type. */
  private int body(String path, Key.Type type) throws IOException {
    long object = inode(path).number();
    return ReiserImage.items(image).stream()
        .filter(item -> item.key().object() == object && item.key().type() == type)
        .mapToInt(item -> (int) item.diskOffset())
        .findFirst()
        .orElseThrow();
  }

  private void assertListingFails(String message) {
    assertThatThrownBy(() -> Listing.of(ReiserImage.open(image))).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "44, 0, block size of 0 bytes",
    "44, 3000, block size of 3000 bytes",
    "72, 1, ReiserFS format 1",
    "8, 0, block 0 lies outside",
    "8, 60000, block 60000 lies outside",
    "8, 65, block 65 is not a valid tree node",
  })
  void rejectsInvalidSuperblockFields(int field, int value, String message) {
    LittleEndian.put16(image, SUPERBLOCK + field, value);
    assertListingFails(message);
  }

  @ParameterizedTest
  @CsvSource({
    "/new/long-link, STAT_DATA, 8, 2000, longer than one block",
    "/new/of-size-7, STAT_DATA, 0, 0, an unknown type",
    "/new/of-size-7, STAT_DATA, 14, 32768, a negative size",
    "/new/of-size-7, STAT_DATA, 0, 16384, a file data item",
    "/new/a, STAT_DATA, 0, 32768, an item of the wrong type",
    "/new/of-size-70001, INDIRECT, 2, 9, lies outside",
    "/new/a, DIRECTORY, 12, 0, overlapping names",
    "/new/a, DIRECTORY, 28, 60000, overlapping names",
    "/new/a, DIRECTORY, 42, 77, does not exist",
    "/new/a, DIRECTORY, 38, 32768, an invalid entry for",
  })
  void rejectsCorruptItems(String path, Key.Type type, int field, int value, String message)
      throws IOException {
    LittleEndian.put16(image, body(path, type) + field, value);
    assertListingFails(message);
  }

  @Test
  void hidesEntryOfUnfinishedRename() throws IOException {
    LittleEndian.put16(image, body("/new/a", Key.Type.DIRECTORY) + 46, 0);
    assertThat(Survey.inodes(ReiserImage.open(image))).doesNotContainKey("/new/a/b");
  }

  /** Covers a root that points to itself, and one that has the same child twice. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rejectsTreeThatReachesBlockTwice(boolean selfReference) {
    int root = LittleEndian.i32(image, SUPERBLOCK + 8);
    int children = root * BLOCK + 24 + 16 * LittleEndian.u16(image, root * BLOCK + 2);
    LittleEndian.put32(
        image, children + 8, selfReference ? root : LittleEndian.i32(image, children));
    assertThatThrownBy(() -> ReiserImage.items(image))
        .hasMessageContaining("inconsistent with its parent");
  }

  @Test
  void corruptLeafAffectsOnlyItsFiles() throws IOException {
    Inode lost = inode("/new/of-size-70001");
    Inode other = inode("/new/has-grown");
    int leaf = body("/new/of-size-70001", Key.Type.INDIRECT) / BLOCK * BLOCK;
    Arrays.fill(image, leaf, leaf + BLOCK, (byte) 0);
    FileSystem fileSystem = ReiserImage.open(image);
    assertThatThrownBy(() -> fileSystem.open(lost)).isInstanceOf(MalformedException.class);
    assertThat(Survey.content(fileSystem, other)).asString().startsWith("has-grown 0 ");
  }

  /** The free block count stays consistent, so only a comparison with the used blocks finds it. */
  @ParameterizedTest
  @ValueSource(strings = {"boot", "bitmap", "journal", "node", "data"})
  void detectsUsedBlockMarkedFree(String kind) throws IOException {
    int block =
        switch (kind) {
          case "boot" -> 0;
          case "bitmap" -> BITMAP / BLOCK;
          case "journal" -> 100;
          case "node" -> body("/new/a", Key.Type.STAT_DATA) / BLOCK;
          default -> LittleEndian.i32(image, body("/new/of-size-70001", Key.Type.INDIRECT));
        };
    image[BITMAP + block / 8] ^= (byte) (1 << block % 8);
    LittleEndian.put32(image, SUPERBLOCK + 4, LittleEndian.i32(image, SUPERBLOCK + 4) + 1);
    assertFreeSpaceFails("block " + block + " is in use but marked free");
  }

  @ParameterizedTest
  @CsvSource({
    "4, 1, free block count",
    "50, 2, journal needs recovery",
    "62, 1, needs repair",
    "0, 5000, truncated"
  })
  void refusesFreeSpaceOfInconsistentFileSystem(int field, int value, String message) {
    LittleEndian.put16(image, SUPERBLOCK + field, value);
    assertFreeSpaceFails(message);
  }

  private void assertFreeSpaceFails(String message) {
    assertThatThrownBy(() ->
            ReiserImage.open(image)
                .freeSpace((_, _) -> {
                  throw new AssertionError("a free range");
                }))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining(message);
  }

  /** The whole journal is ignored, and the files are read without replay. */
  @ParameterizedTest
  @ValueSource(ints = {70, 1 << 30})
  void ignoresJournalWithInvalidTargetBlock(int target) throws IOException {
    image = ReiserImage.bytes("first-mount");
    LittleEndian.put32(image, LittleEndian.i32(image, SUPERBLOCK + 12) * BLOCK + 12, target);
    FileSystem fileSystem = ReiserImage.open(image);
    assertThat(fileSystem.notes())
        .singleElement()
        .asString()
        .contains("refers to invalid block " + target);
    assertThat(Survey.inodes(fileSystem)).containsKey("/rewritten");
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-1024", "crashed"})
  void handlesRandomMetadataCorruption(String name) throws IOException {
    image = ReiserImage.bytes(name);
    List<Integer> blocks = ReiserImage.metadata(image);
    int blockSize = ReiserImage.open(image).blockSize();
    int rounds = Boolean.getBoolean("intarsia.long") ? 100 : 40;
    HostileWalk.corrupted(
        ReiserFileSystem.READER,
        image,
        rounds,
        (damaged, random, round) -> {
          int at =
              blocks.get(random.nextInt(blocks.size()))
                  + random.nextInt(round % 2 == 0 ? 80 : blockSize);
          damaged[at] = (byte) random.nextInt();
        });
  }

  @Test
  void handlesTruncatedImages() {
    HostileWalk.truncated(
        ReiserFileSystem.READER, image, 0, SUPERBLOCK + 60, SUPERBLOCK + 200, 300_000, 700_000);
  }
}
