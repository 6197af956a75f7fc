package io.intarsia.formats.filesystem.xfs;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mutates a dirty log whose checksums are cleared, so that the mutations are replayed. */
class XfsLogFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_CHANGES = 16;

  private static byte[] image = {};
  private static int start;
  private static int end;

  @BeforeAll
  static void load() throws IOException {
    image = XfsImage.resource("dirty.img.gz");
    start = XfsImage.logRecords(image).getFirst();
    end = XfsImage.clearLogChecksums(image);
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = image.clone();
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      byte[] change = data.consumeBytes(data.consumeInt(1, 16));
      System.arraycopy(change, 0, damaged, data.consumeInt(start, end - 16), change.length);
    }
    HostileWalk.fuzzed(XfsFileSystem.READER, damaged, INPUTS);
  }
}
