package io.intarsia.formats.filesystem.xfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A file system with a metadata directory and a realtime device; see {@code metadir.sh}. */
class XfsMetadirTest {
  /** The sum over both groups, according to {@code xfs_db}. */
  private static final long FREE_BLOCKS = 11_201;

  private static Map<String, Inode> list(FileSystem fs, Inode directory) throws IOException {
    Map<String, Inode> entries = new HashMap<>();
    fs.list(
        directory, (name, number) -> entries.put(new String(name, ISO_8859_1), fs.inode(number)));
    return entries;
  }

  private static Inode find(FileSystem fs, String... path) throws IOException {
    Inode inode = fs.root();
    for (String name : path) {
      inode = Objects.requireNonNull(list(fs, inode).get(name), name);
    }
    return inode;
  }

  private static String read(FileSystem fs, String... path) throws IOException {
    try (ByteSource file = fs.open(find(fs, path))) {
      return new String(file.read(0, (int) file.size()), ISO_8859_1);
    }
  }

  @Test
  void listsOnlyTheUsersFiles() throws IOException {
    FileSystem fs = XfsImage.open(XfsImage.resource("metadir.img.gz"));
    assertThat(list(fs, fs.root())).containsOnlyKeys("dir");
    assertThat(read(fs, "dir", "numbers"))
        .isEqualTo(
            IntStream.rangeClosed(1, 20_000).mapToObj(n -> n + "\n").collect(Collectors.joining()));
  }

  @Test
  void doesNotCountMetadataBlocksAsFree() throws IOException {
    byte[] image = XfsImage.resource("metadir.img.gz");
    byte[] dropped = image.clone();
    long[] free = {0};
    XfsImage.open(image)
        .freeSpace((offset, length) -> {
          Arrays.fill(dropped, (int) offset, (int) (offset + length), (byte) 0);
          free[0] += length;
        });
    assertThat(free[0]).isEqualTo(FREE_BLOCKS * 4096);
    assertThat(Arrays.mismatch(dropped, image)).as("nothing was ever deleted").isNegative();
  }

  @Test
  void replaysTheLog() throws IOException {
    FileSystem fs = XfsImage.open(XfsImage.resource("metadir-dirty.img.gz"));
    assertThat(fs.notes()).singleElement().asString().contains("replayed in memory");
    assertThat(read(fs, "dir", "late")).isEqualTo("logged\n");
  }
}
