package io.intarsia.formats.filesystem.ntfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Survey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShadowCopiesTest {
  private static final int HEADER = 0x1E00;
  private static final int BLOCK = 0x4000;

  /** Changes one byte of the header (0) or of an empty catalog's blocks (1 and 2). */
  @ParameterizedTest
  @CsvSource({
    "an empty catalog, 0, 16, 2, false",
    "a deleted snapshot, 1, 128, 1, false",
    "a snapshot, 1, 128, 2, true",
    "a snapshot in the last entry, 2, 16256, 2, true",
    "an unknown version, 0, 16, 3, true",
    "storage on another volume, 0, 80, 1, true",
    "a catalog outside the volume, 0, 55, -1, true",
    "a damaged catalog, 2, 0, 0, true",
  })
  void dropsOnlyWithoutSnapshots(String name, int block, int offset, byte value, boolean isKept)
      throws IOException {
    byte[] image = NtfsImage.tree(4096);
    List<Integer> free = new ArrayList<>();
    NtfsImage.open(image)
        .freeSpace((at, length) -> {
          if (length >= 2 * BLOCK) {
            free.add((int) at);
          }
        });
    int[] blocks = {HEADER, free.getLast(), free.getLast() + BLOCK};
    Arrays.fill(image, blocks[1], blocks[2] + BLOCK, (byte) 0);
    begin(image, HEADER, 1).putLong(48, blocks[1]);
    begin(image, blocks[1], 2).putLong(40, blocks[2]);
    begin(image, blocks[2], 2);
    image[blocks[block] + offset] = value;
    FileSystem volume = NtfsImage.open(image);
    if (isKept) {
      assertThatThrownBy(() -> Survey.freeBytes(volume), name)
          .hasMessageEndingWith("shadow copies");
      Inode file = Survey.inode(Survey.inodes(volume), "/text");
      assertThatThrownBy(() -> volume.requireDroppable(file)).hasMessageEndingWith("shadow copies");
    } else {
      assertThat(Survey.freeBytes(volume)).as(name).isPositive();
    }
  }

  private static ByteBuffer begin(byte[] image, int offset, int type) {
    return NtfsImage.at(image, offset)
        .putLong(0x4E48_C176_3808876BL)
        .putLong(Long.reverseBytes(0xB7AE_04046E6CC752L))
        .putInt(1)
        .putInt(type);
  }
}
