package io.intarsia.formats.filesystem.xfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Listing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * File systems of crashed machines, with listings from Linux after log replay (6.18 for version 5,
 * 6.1 for version 4). Files and directories were created, written, renamed, linked and removed, and
 * xattrs set and removed, both before and after some of the changes were written back.
 */
class XfsReplayTest {
  private static final int SECTOR = 512;

  @ParameterizedTest
  @ValueSource(strings = {"dirty", "dirty-version-4"})
  void listsWhatLinuxListedAfterReplay(String name) throws IOException {
    FileSystem fileSystem = XfsImage.open(XfsImage.resource(name + ".img.gz"));
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("replayed in memory");
    String text = new String(XfsImage.resource(name + ".txt.gz"), StandardCharsets.ISO_8859_1);
    TreeSet<String> expected = new TreeSet<>(List.of(text.split("\n", -1)));
    expected.remove("");
    assertThat(Listing.of(fileSystem)).isEqualTo(expected).hasSizeGreaterThan(200);
    assertThatThrownBy(() -> fileSystem.freeSpace((offset, length) -> {}))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("log");
  }

  /**
   * The last records may not have reached the disk; without them, replay gives an earlier state.
   */
  @Test
  void stopsReplayBeforeIncompleteRecords() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    List<Integer> records = XfsImage.logRecords(image);
    image[records.getLast() + SECTOR + 5]++;
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("replayed in memory");
    assertThat(Listing.of(fileSystem)).isNotEmpty();
  }

  /** The first transaction's header follows two operation headers. */
  @Test
  void skipsReplayIfLogIsCorruptBeforeItsEnd() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    XfsImage.clearLogChecksums(image);
    image[XfsImage.logRecords(image).getFirst() + SECTOR + 24]++;
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes())
        .hasSize(1)
        .first()
        .asString()
        .contains("was not replayed")
        .contains("header of a transaction");
    assertThat(fileSystem.root().number()).isPositive();
  }

  @Test
  void skipsReplayIfLogHasUnknownFeatures() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    image[223] = 4;
    XfsImage.fixChecksum(image, 0, SECTOR, 224);
    assertThat(XfsImage.open(image).notes())
        .hasSize(1)
        .first()
        .asString()
        .contains("was not replayed")
        .contains("log features 0x4");
  }

  /** With the record checksums cleared, all corruption reaches the parser. */
  @ParameterizedTest
  @ValueSource(strings = {"dirty", "dirty-version-4"})
  void handlesRandomLogCorruption(String name) throws IOException {
    byte[] image = XfsImage.resource(name + ".img.gz");
    int start = XfsImage.logRecords(image).getFirst();
    int end = XfsImage.clearLogChecksums(image);
    int rounds = Boolean.getBoolean("intarsia.long") ? 150 : 30;
    HostileWalk.corrupted(
        XfsFileSystem.READER,
        image,
        rounds,
        (changed, random, round) -> {
          for (int i = 0; i <= round % 10; i++) {
            int at = start + random.nextInt(end - start);
            changed[at] = (byte) (round % 2 == 0 ? random.nextInt() : changed[at] + 1);
          }
        });
  }
}
