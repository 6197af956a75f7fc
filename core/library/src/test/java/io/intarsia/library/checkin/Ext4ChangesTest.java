package io.intarsia.library.checkin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemChanges;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.ext4.Ext4FileSystem;
import io.intarsia.library.checkin.unchanged.ChangeSearch;
import io.intarsia.library.fixture.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds the inodes that differ between two states of a file system, and their ancestors. */
class Ext4ChangesTest {
  private static final int BLOCK = 1024;
  private static final int INODE_SIZE = 256;

  @TempDir private Path directory;
  private byte[] before;

  @BeforeEach
  void makeImage() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "bytes".repeat(BLOCK));
    String options = "-t ext4 -O metadata_csum -b %d -I %d".formatted(BLOCK, INODE_SIZE);
    Shell.run(directory, "truncate -s 8M image; mke2fs -q " + options + " image");
    debugfs(
        "mkdir a",
        "mkdir a/b",
        "mkdir c",
        "write " + file + " a/b/file",
        "write " + file + " a/other",
        "write " + file + " c/third",
        "ln a/b/file c/link",
        "set_inode_field c/link links_count 2");
    before = Files.readAllBytes(directory.resolve("image"));
  }

  @Test
  void attributeChangeMarksEveryHardLinkAndItsAncestors() throws IOException {
    debugfs("set_inode_field a/other mtime 1000");
    assertThat(changed()).containsExactlyInAnyOrder("/", "/a", "/a/other");
    debugfs("set_inode_field c/link mtime 1000");
    assertThat(changed())
        .containsExactlyInAnyOrder("/", "/a", "/a/other", "/a/b", "/a/b/file", "/c", "/c/link");
  }

  @Test
  void detectsDataChangesWithoutAnInodeUpdate() throws IOException {
    debugfs("zap_block -f c/third -p 7 1");
    assertThat(changed()).containsExactlyInAnyOrder("/", "/c", "/c/third");
  }

  @Test
  void addingOrRemovingAnEntryMarksItsDirectory() throws IOException {
    debugfs("unlink c/third", "ln a/other a/b/new");
    assertThat(changed()).contains("/", "/c", "/a", "/a/b").doesNotContain("/c/link");
  }

  @Test
  void ignoresChangesToFreeBlocks() throws IOException {
    byte[] after = before.clone();
    Arrays.fill(after, after.length - BLOCK, after.length, (byte) 7);
    assertThat(changed(after)).isEmpty();
  }

  /** Linux zeroes a block of the inode table when it reuses one that holds only free inodes. */
  @Test
  void zeroedInodeOfADeletedFileIsNotAChecksumError() throws IOException {
    String place = Shell.run(directory, "debugfs -R 'imap c/third' image 2>&1");
    Matcher found = Pattern.compile("block (\\d+), offset 0x(\\w+)").matcher(place);
    assertThat(found.find()).as(place).isTrue();
    int inode = Integer.parseInt(found.group(1)) * BLOCK + Integer.parseInt(found.group(2), 16);
    debugfs("rm c/third");
    byte[] after = Files.readAllBytes(directory.resolve("image"));
    Arrays.fill(after, inode, inode + INODE_SIZE, (byte) 0);

    FileSystem now = open(after);
    assertThat(changed(now, after)).containsExactlyInAnyOrder("/", "/c");
    assertThat(now.notes()).isEmpty();
  }

  private void debugfs(String... commands) throws IOException {
    Files.writeString(directory.resolve("script"), String.join("\n", commands) + "\n");
    Shell.run(directory, "debugfs -w -f script image 2>&1");
  }

  private Iterable<String> changed() throws IOException {
    return changed(Files.readAllBytes(directory.resolve("image")));
  }

  private Iterable<String> changed(byte[] after) throws IOException {
    return changed(open(after), after);
  }

  private Iterable<String> changed(FileSystem now, byte[] after) throws IOException {
    RangeList ranges = new RangeList();
    for (int at = 0; at < after.length; at += BLOCK) {
      if (!Arrays.equals(before, at, at + BLOCK, after, at, at + BLOCK)) {
        ranges.add(at, at + BLOCK);
      }
    }
    FileSystemChanges changes =
        Objects.requireNonNull(ChangeSearch.find(now, open(before), ranges));
    Map<String, Long> inodes = new HashMap<>();
    list(now, "/", now.root(), inodes);
    inodes.values().removeIf(changes::isSame);
    return inodes.keySet();
  }

  private static FileSystem open(byte[] bytes) throws IOException {
    return Ext4FileSystem.READER.open(new MemorySource("image", bytes));
  }

  private static void list(FileSystem fs, String path, Inode inode, Map<String, Long> into)
      throws IOException {
    into.put(path, inode.number());
    switch (inode.type()) {
      case DIRECTORY ->
          fs.list(
              inode,
              (name, number) ->
                  list(
                      fs,
                      (path.equals("/") ? "" : path) + "/" + new String(name, UTF_8),
                      fs.inode(number),
                      into));
      default -> {}
    }
  }
}
