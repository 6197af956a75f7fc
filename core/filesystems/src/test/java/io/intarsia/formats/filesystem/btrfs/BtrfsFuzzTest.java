package io.intarsia.formats.filesystem.btrfs;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mutates the metadata of a small file system, keeping the checksums valid. */
class BtrfsFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_CHANGES = 32;
  private static final int SUPERBLOCK = 65536;
  private static final int OTHER_BLOCKS = 256;

  private static byte[] image = {};
  private static List<Integer> blocks = List.of();

  @BeforeAll
  static void makeImage() throws IOException {
    image = BtrfsImage.small();
    blocks = BtrfsImage.treeBlocks(image, -1);
    // Loads and instruments the classes outside the timed section.
    HostileWalk.walk(BtrfsImage.open(image));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = image.clone();
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      int number = data.consumeInt(-1, blocks.size() + OTHER_BLOCKS);
      int offset = number < 0 ? SUPERBLOCK : blockOffset(number);
      byte[] change = data.consumeBytes(data.consumeInt(1, 16));
      int at = offset + data.consumeInt(0, BtrfsImage.NODE - 16);
      System.arraycopy(change, 0, damaged, at, change.length);
      if (number < blocks.size()) {
        BtrfsImage.fixChecksum(damaged, offset, BtrfsImage.NODE);
      }
    }
    HostileWalk.fuzzed(BtrfsFileSystem.READER, damaged, INPUTS);
  }

  /** The offset of a tree block, or of another block after the first MiB. */
  private static int blockOffset(int number) {
    return number < blocks.size()
        ? blocks.get(number)
        : (1 << 20) + (number - blocks.size()) * BtrfsImage.NODE;
  }
}
