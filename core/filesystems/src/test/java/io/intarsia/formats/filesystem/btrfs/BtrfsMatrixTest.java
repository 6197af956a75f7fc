package io.intarsia.formats.filesystem.btrfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the same tree from file systems created with various mkfs.btrfs options. */
class BtrfsMatrixTest {
  private static final long SEED = 20260108;
  private static final int[] SIZES = {0, 1, 2000, 4096, 70_000, 300_000};

  @TempDir static Path directory = Path.of("");
  private static Path tree = Path.of("");

  @BeforeAll
  static void writeTree() throws IOException {
    Random random = new Random(SEED);
    tree = Files.createDirectory(directory.resolve("tree"));
    for (int size : SIZES) {
      byte[] content = new byte[size];
      random.nextBytes(content);
      Files.write(tree.resolve("size-" + size), content);
    }
    Path many = Files.createDirectories(tree.resolve("many/of/them"));
    for (int i = 0; i < 300; i++) {
      Files.writeString(many.resolve("file-with-a-rather-long-name-" + i), "content " + i);
    }
    Files.createSymbolicLink(tree.resolve("link"), Path.of("size-1"));
  }

  @ParameterizedTest
  @CsvSource({
    "128, 4096, -m dup -n 16384",
    "128, 4096, -m single -n 4096 -O no-holes",
    "128, 4096, -m dup -d dup -n 65536 -O ^skinny-metadata",
    "128, 4096, --csum xxhash -n 8192 -R free-space-tree",
    "128, 4096, --csum sha256",
    "128, 4096, --csum blake2",
    "40, 4096, -M -m single -d single",
    "64, 4096, -M -m single -d single -n 4096 --csum xxhash",
    "160, 16384, -s 16384 -n 32768",
    "256, 65536, -s 65536 -n 65536",
  })
  void readsWhatWasWritten(int mebibytes, int sectorSize, String options) throws IOException {
    Path file = BtrfsImage.make(directory, mebibytes, options + " -r " + tree);
    try (ByteSource image = FileSource.open(file)) {
      assertTree(image, sectorSize, options);
    }
    Files.delete(file);
  }

  private static void assertTree(ByteSource image, int sectorSize, String options)
      throws IOException {
    FileSystem fileSystem = BtrfsFileSystem.READER.open(image);
    assertThat(fileSystem.blockSize()).isEqualTo(sectorSize);
    assertThat(Tree.read(fileSystem)).hasSize(SIZES.length + 305);
    for (int size : SIZES) {
      Path file = tree.resolve("size-" + size);
      Inode inode = Tree.find(fileSystem, "/size-" + size);
      assertThat(inode.type()).isEqualTo(FileType.FILE);
      assertThat(Tree.content(fileSystem, inode)).isEqualTo(Files.readAllBytes(file));
    }
    assertThat(fileSystem.linkTarget(Tree.find(fileSystem, "/link")))
        .isEqualTo("size-1".getBytes(StandardCharsets.US_ASCII));
    if (options.contains("blake2")) {
      assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("BLAKE2b");
    } else {
      assertFreeSpaceIsNotUsed(image, fileSystem);
    }
  }

  /** Zeroing all free space must not change what is read. */
  private static void assertFreeSpaceIsNotUsed(ByteSource image, FileSystem before)
      throws IOException {
    List<long[]> free = new ArrayList<>();
    before.freeSpace((offset, length) -> free.add(new long[] {offset, offset + length}));
    assertThat(free.stream().mapToLong(range -> range[1] - range[0]).sum())
        .isGreaterThan(image.size() / 2);
    ByteSource dropped =
        new ForwardingSource(image) {
          @Override
          public void read(long offset, byte[] target, int at, int length) throws IOException {
            image.read(offset, target, at, length);
            for (long[] range : free) {
              int from = Math.clamp(range[0] - offset, 0, length);
              int to = Math.clamp(range[1] - offset, 0, length);
              Arrays.fill(target, at + from, at + to, (byte) 0);
            }
          }
        };
    FileSystem after = BtrfsFileSystem.READER.open(dropped);
    assertThat(Tree.read(after).toString()).isEqualTo(Tree.read(before).toString());
  }
}
