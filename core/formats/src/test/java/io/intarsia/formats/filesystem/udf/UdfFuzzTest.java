package io.intarsia.formats.filesystem.udf;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Any bytes anywhere in the metadata of a small volume, with right checksums. */
class UdfFuzzTest {
  private static final int MAX_CHANGES = 64;

  @TempDir static Path directory = Path.of("");
  private static byte[] image = {};

  @BeforeAll
  static void makeImage() throws IOException {
    image = UdfImage.make(directory, "FUZZED");
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = image.clone();
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      byte[] change = data.consumeBytes(data.consumeInt(1, 16));
      int at = UdfLayout.RECOGNITION + data.consumeInt(0, 350 * 2048);
      System.arraycopy(change, 0, damaged, at, change.length);
    }
    UdfImage.seal(damaged);
    HostileWalk.damaged(UdfFileSystem.READER, damaged);
  }
}
