package io.intarsia.formats.filesystem.exfat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Survey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corrupt and malicious volumes must cause an error for the damaged part, never a loop. */
class ExfatDamageTest {
  private static final int BYTES = 50_000;

  @TempDir Path directory = Path.of("");
  private byte[] image = {};
  private int file;
  private int first;
  private int fat;
  private int sub;

  @BeforeEach
  void make() throws IOException {
    ExfatImage builder = ExfatImage.make(directory, 4, "-c 4K -L Label");
    first = builder.writeFragmented(ExfatImage.content(BYTES));
    builder.add(0, "other", new ExfatImage.Entry(0, 1, 0, 0, 0));
    file = builder.add(0, "file", new ExfatImage.Entry(0, 1, first, BYTES, BYTES));
    int cluster = builder.writeFragmented(new byte[8192]);
    sub = builder.clusterOffset(cluster);
    builder.add(0, "sub", new ExfatImage.Entry(16, 1, cluster, 8192, 8192));
    builder.add(cluster, "below", new ExfatImage.Entry(0, 3, builder.allocate(9), 30_000, 30_000));
    image = builder.bytes();
    fat = (int) LittleEndian.u32(image, 80) << 9;
  }

  private void assertFileIsDamaged(int inodes) throws IOException {
    FileSystem fileSystem = ExfatImage.open(image);
    assertThat(Survey.inodes(fileSystem)).hasSize(inodes);
    assertThatThrownBy(() -> fileSystem.open(Survey.inode(Survey.inodes(fileSystem), "/file")))
        .isInstanceOf(MalformedException.class);
  }

  private void assertListingIsDamaged(String message) throws IOException {
    FileSystem fileSystem = ExfatImage.open(image);
    assertThatThrownBy(() -> Survey.inodes(fileSystem))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining(message);
    HostileWalk.crafted(ExfatFileSystem.READER, image);
  }

  private void assertFreeSpaceFails(String message) throws IOException {
    FileSystem fileSystem = ExfatImage.open(image);
    assertThat(Survey.inodes(fileSystem)).hasSize(5);
    assertThatThrownBy(() -> Survey.freeBytes(fileSystem))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining(message);
  }

  @Test
  void rejectsBrokenOrCyclicClusterChains() throws IOException {
    for (int next : new int[] {0, 1, 0x7FFFFFFF, -1, -2, first, first + 2}) {
      LittleEndian.put32(image, fat + 4 * (first + 4), next);
      assertFileIsDamaged(5);
    }
  }

  @Test
  void rejectsDirectoriesThatShareClusters() throws IOException {
    ExfatImage builder =
        ExfatImage.make(Files.createDirectory(directory.resolve("shared")), 4, "-c 4K");
    int cluster = builder.writeFragmented(new byte[8192]);
    builder.add(0, "sub", new ExfatImage.Entry(16, 1, cluster, 8192, 8192));
    builder.add(0, "twin", new ExfatImage.Entry(16, 1, cluster, 8192, 8192));
    builder.add(cluster, "below", new ExfatImage.Entry(0, 3, builder.allocate(9), 30_000, 30_000));
    image = builder.bytes();
    assertListingIsDamaged("shared with another directory");
  }

  @Test
  void reportsEntrySetWithBadChecksumAndListsTheRest() throws IOException {
    image[file + 13] ^= 1;
    assertListingIsDamaged("is damaged");
    FileSystem fileSystem = ExfatImage.open(image);
    StringBuilder names = new StringBuilder();
    assertThatThrownBy(
            () -> fileSystem.list(fileSystem.root(), (name, number) -> names.append(name[0])))
        .isInstanceOf(MalformedException.class);
    assertThat(names).hasToString("" + (byte) 'o' + (byte) 's');
  }

  @Test
  void rejectsIncompleteEntrySets() throws IOException {
    image[file + 64] = 0x41;
    assertListingIsDamaged("is damaged");
  }

  @Test
  void rejectsDirectoriesInFreeClusters() throws IOException {
    image[bitmapByteOf(clusterOf(sub))] = 0;
    assertListingIsDamaged("is marked free");
  }

  @Test
  void keepsFreeSpaceIfSystemTablesAreMarkedFree() throws IOException {
    image[bitmapByteOf(3)] ^= 2;
    assertThatThrownBy(() -> ExfatImage.open(image).freeSpace((_, _) -> {}))
        .hasMessageContaining("the up-case table is marked free");
    image[bitmapByteOf(2)] ^= 1;
    assertThatThrownBy(() -> ExfatImage.open(image).freeSpace((_, _) -> {}))
        .hasMessageContaining("the allocation bitmap is marked free");
  }

  private int clusterOf(int offset) {
    int heap = (int) LittleEndian.u32(image, 88) << 9;
    return (offset - heap) / 4096 + 2;
  }

  private int bitmapByteOf(int cluster) {
    int heap = (int) LittleEndian.u32(image, 88) << 9;
    return heap + (cluster - 2) / 8;
  }

  @Test
  void fallsBackToBackupBootRegion() throws IOException {
    String serial = ExfatImage.open(image).uuid();
    for (int offset : new int[] {72, 88, 100, 108, 510, 11 * 512 + 7, 3000}) {
      byte[] damaged = image.clone();
      damaged[offset] ^= 0x55;
      FileSystem fileSystem = ExfatImage.open(damaged);
      assertThat(fileSystem.notes().getFirst()).contains("backup is used");
      assertThat(fileSystem.uuid()).isEqualTo(serial);
      damaged[12 * 512 + 3000] ^= 1;
      assertThatThrownBy(() -> ExfatImage.open(damaged)).isInstanceOf(MalformedException.class);
    }
    image[3000] ^= 1;
    assertFreeSpaceFails("main boot region");
  }

  @Test
  void refusesFreeSpaceOfDirtyVolume() throws IOException {
    image[106] |= 2;
    assertFreeSpaceFails("not unmounted cleanly");
    assertThat(ExfatImage.open(image).notes()).hasSize(1);
  }

  @Test
  void refusesFreeSpaceIfUpCaseChecksumIsWrong() throws IOException {
    int heap = (int) LittleEndian.u32(image, 88) << 9;
    image[heap + 4096 + 77] ^= 1;
    assertFreeSpaceFails("up-case");
  }

  @Test
  void rejectsInvalidInodeNumbers() throws IOException {
    FileSystem fileSystem = ExfatImage.open(image);
    for (long number : new long[] {-1, 0, 2, 1000, 1L << 40, Long.MAX_VALUE, file / 16 + 2}) {
      assertThatThrownBy(() -> fileSystem.inode(number)).isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void handlesTruncatedImages() throws IOException {
    HostileWalk.truncated(
        ExfatFileSystem.READER,
        image,
        0,
        511,
        512,
        6000,
        12_288,
        1 << 20,
        (1 << 21) + 5000,
        3 << 20);
    image = Arrays.copyOf(image, image.length - (1 << 20));
    assertFreeSpaceFails("truncated");
  }

  @Test
  void handlesRandomCorruption() {
    int heap = (int) LittleEndian.u32(image, 88) << 9;
    HostileWalk.corrupted(
        ExfatFileSystem.READER,
        image,
        200,
        (damaged, random, _) -> {
          for (int flips = 0; flips < 1 << random.nextInt(8); flips++) {
            int from = random.nextBoolean() ? fat : heap + random.nextInt(2) * (sub - heap);
            damaged[from + random.nextInt(20_000)] = (byte) random.nextInt(256);
          }
        });
  }
}
