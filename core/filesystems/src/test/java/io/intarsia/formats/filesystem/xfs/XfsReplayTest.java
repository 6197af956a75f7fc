package io.intarsia.formats.filesystem.xfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Listing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * File systems of machines that stopped, with what Linux listed once it had replayed their logs:
 * 6.18 for version 5, 6.1 for version 4. Files were made, written, renamed, linked and removed,
 * directories too, and attributes set and removed, before and after some of it was in place.
 */
class XfsReplayTest {
  private static final int SECTOR = 512;

  @ParameterizedTest
  @ValueSource(strings = {"dirty", "dirty-version-4"})
  void listsWhatLinuxLeft(String name) throws IOException {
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

  /** The last records may not have reached the disk; without them it is as it was a bit before. */
  @Test
  void endsBeforeRecordsThatAreIncomplete() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    List<Integer> records = XfsImage.logRecords(image);
    image[records.getLast() + SECTOR + 5]++;
    FileSystem fileSystem = XfsImage.open(image);
    assertThat(fileSystem.notes()).hasSize(1).first().asString().contains("replayed in memory");
    assertThat(Listing.of(fileSystem)).isNotEmpty();
  }

  /** The header of the first transaction stands behind those of two operations. */
  @Test
  void damageBeforeTheEndIsNotReplayed() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    XfsImage.openLog(image);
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
  void unknownFeatureOfTheLog() throws IOException {
    byte[] image = XfsImage.resource("dirty.img.gz");
    image[223] = 4;
    XfsImage.seal(image, 0, SECTOR, 224);
    assertThat(XfsImage.open(image).notes())
        .hasSize(1)
        .first()
        .asString()
        .contains("was not replayed")
        .contains("log features 0x4");
  }

  /** Without checksums of records every damage is looked at. */
  @ParameterizedTest
  @ValueSource(strings = {"dirty", "dirty-version-4"})
  void randomBytesInTheLog(String name) throws IOException {
    byte[] image = XfsImage.resource(name + ".img.gz");
    int start = XfsImage.logRecords(image).getFirst();
    int end = XfsImage.openLog(image);
    Random random = SeededRandom.create();
    int rounds = Boolean.getBoolean("intarsia.long") ? 150 : 30;
    for (int round = 0; round < rounds; round++) {
      byte[] changed = image.clone();
      for (int i = 0; i <= round % 10; i++) {
        int at = start + random.nextInt(end - start);
        changed[at] = (byte) (round % 2 == 0 ? random.nextInt() : changed[at] + 1);
      }
      HostileWalk.damaged(XfsFileSystem.READER, changed, "round " + round);
    }
  }
}
