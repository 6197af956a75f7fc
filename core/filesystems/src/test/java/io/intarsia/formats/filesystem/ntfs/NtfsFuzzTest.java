package io.intarsia.formats.filesystem.ntfs;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mutates the metadata of small volumes. */
class NtfsFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_CHANGES = 64;
  private static final int RECORDS = 300;
  private static byte[][] images = {};

  @BeforeAll
  static void read() throws IOException {
    images = new byte[][] {NtfsImage.tree(512), NtfsImage.tree(4096)};
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = images[data.consumeInt(0, images.length - 1)].clone();
    int table = NtfsImage.recordOffset(damaged, 0);
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      byte[] change = data.consumeBytes(data.consumeInt(1, 16));
      int offset =
          switch (data.consumeInt(0, 3)) {
            case 0 -> data.consumeInt(0, 511);
            case 1 -> data.consumeInt(0, damaged.length - change.length);
            default -> table + data.consumeInt(0, RECORDS) * 1024 + data.consumeInt(0, 1024 - 16);
          };
      System.arraycopy(change, 0, damaged, offset, change.length);
    }
    HostileWalk.fuzzed(NtfsFileSystem.READER, damaged, INPUTS);
  }
}
