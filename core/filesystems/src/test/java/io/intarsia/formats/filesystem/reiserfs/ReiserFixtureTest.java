package io.intarsia.formats.filesystem.reiserfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Listing;
import io.intarsia.formats.filesystem.Survey;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** File systems populated and listed by Linux. {@code guest.py} defines their contents. */
class ReiserFixtureTest {

  /** Overwriting the free space must not change the listing. */
  @ParameterizedTest
  @CsvSource({
    "v36-r5, 4096",
    "v35-rupasov, 4096",
    "converted-tea, 4096",
    "blocks-512, 512",
    "blocks-1024, 1024",
    "at-8k, 2048",
  })
  void listsWhatLinuxListed(String name, int blockSize) throws IOException {
    byte[] image = ReiserImage.bytes(name);
    FileSystem fileSystem = ReiserImage.open(image);
    assertThat(fileSystem.blockSize()).isEqualTo(blockSize);
    assertThat(fileSystem.notes()).isEmpty();
    assertThat(listing(fileSystem)).isEqualTo(ReiserImage.listing(name));
    assertThat(Survey.freeBytes(fileSystem)).isPositive();
    fileSystem.freeSpace(
        (at, length) -> Arrays.fill(image, (int) at, (int) (at + length), (byte) 7));
    assertThat(listing(ReiserImage.open(image))).isEqualTo(ReiserImage.listing(name));
  }

  @ParameterizedTest
  @CsvSource({"crashed, 24", "first-mount, 4"})
  void replaysWhatLinuxReplayed(String name, int transactions) throws IOException {
    byte[] image = ReiserImage.bytes(name);
    FileSystem fileSystem = ReiserImage.open(image);
    assertThat(fileSystem.notes())
        .singleElement()
        .asString()
        .contains("replayed in memory (transactions: " + transactions + ")");
    assertThat(listing(fileSystem)).isEqualTo(ReiserImage.listing(name));
    assertThatThrownBy(() -> Survey.freeBytes(fileSystem)).hasMessageContaining("needs recovery");

    // An external journal is not replayed, which yields different files or a broken tree.
    LittleEndian.put32(image, ReiserImage.SUPERBLOCK + 16, 0x807);
    Set<String> expected = ReiserImage.listing(name);
    assertThatThrownBy(() -> assertThat(listing(ReiserImage.open(image)).equals(expected)).isTrue())
        .isInstanceOfAny(AssertionError.class, MalformedException.class);
  }

  @Test
  void warnsAboutExternalJournal() throws IOException {
    FileSystem fileSystem = ReiserImage.open(ReiserImage.bytes("journal-elsewhere"));
    assertThat(fileSystem.notes()).singleElement().asString().contains("on another device");
    assertThat(fileSystem.hasUnappliedChanges()).isTrue();
    assertThat(listing(fileSystem)).isEqualTo(ReiserImage.listing("journal-elsewhere"));
    assertThatThrownBy(() -> Survey.freeBytes(fileSystem))
        .hasMessageContaining("could not be read");
  }

  private static Set<String> listing(FileSystem fileSystem) throws IOException {
    Set<String> lines = new TreeSet<>(Listing.of(fileSystem));
    Survey.inodes(fileSystem)
        .forEach((path, inode) -> {
          if (inode.type() == FileType.BLOCK_DEVICE || inode.type() == FileType.CHARACTER_DEVICE) {
            lines.add(path + "\tdevice\t" + inode.deviceMajor() + ":" + inode.deviceMinor());
          }
        });
    return lines;
  }

  /** Regenerated fixtures must keep these cases. */
  @ParameterizedTest
  @ValueSource(strings = {"v36-r5", "v35-rupasov", "converted-tea"})
  void fixturesContainSplitItemsAndHashCollisions(String name) throws IOException {
    List<Item> items = ReiserImage.items(ReiserImage.bytes(name));
    Set<String> cases = new TreeSet<>();
    for (int i = 1; i < items.size(); i++) {
      Item item = items.get(i);
      if (item.key().object() == items.get(i - 1).key().object()) {
        cases.add(items.get(i - 1).key().type() + " " + item.key().type());
      }
      for (int entry = 0;
          item.key().type() == Key.Type.DIRECTORY && entry < item.entries();
          entry++) {
        long position = LittleEndian.u32(item.leaf(), item.start() + 16 * entry);
        cases.add(position > 128 && position % 128 > 0 ? "collision" : "name");
      }
    }
    assertThat(cases)
        .contains(
            "DIRECT DIRECT",
            "INDIRECT DIRECT",
            "INDIRECT INDIRECT",
            "DIRECTORY DIRECTORY",
            "collision");
  }

  @Test
  void readsBeyondFourGibibytes() throws IOException {
    FileSystem fileSystem = ReiserImage.open(ReiserImage.bytes("v36-r5"));
    assertThat(fileSystem.uuid()).isEqualTo("0f1e2d3c-0000-4000-8000-0123456789ab");
    assertThat(fileSystem.label()).isEqualTo("Marquetry");
    Inode huge = Survey.inode(Survey.inodes(fileSystem), "/huge");
    try (ByteSource content = fileSystem.open(huge)) {
      assertThat(content.nextData(4096)).isEqualTo(4L << 30);
      assertThat(content.read((4L << 30) + 999 + 4096, 11)).asString().isEqualTo(".huge 4096 ");
    }
  }

  /** As created by mkreiserfs: the root's names are unpadded, and the superblock has no UUID. */
  @Test
  void readsBlankFormat35() throws IOException {
    FileSystem fileSystem = ReiserImage.open(ReiserImage.bytes("v35-blank"));
    assertThat(Survey.inodes(fileSystem)).containsOnlyKeys("/");
    assertThat(fileSystem.uuid()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"512, LABELONE................LVM2 001", "4086, SWAPSPACE2"})
  void ignoresStaleSuperblock(int at, String signature) throws IOException {
    byte[] image = ReiserImage.bytes("v35-blank");
    assertThat(FileSystems.recognise(new MemorySource("image", image))).isPresent();
    System.arraycopy(
        signature.getBytes(StandardCharsets.US_ASCII), 0, image, at, signature.length());
    assertThat(FileSystems.recognise(new MemorySource("image", image))).isEmpty();
  }

  @Test
  void identifiesReiser4WithoutReadingIt() throws IOException {
    byte[] image = new byte[1 << 17];
    byte[] magic = "ReIsEr4".getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(magic, 0, image, ReiserImage.SUPERBLOCK, magic.length);
    assertThat(FileSystems.recognise(new MemorySource("image", image))).isEmpty();
    assertThat(Signatures.name(new MemorySource("image", image))).isEqualTo("reiser4");
  }
}
