package io.intarsia.formats.filesystem.reiserfs;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mutates the metadata of three small file systems: clean, mixed-format and crashed. */
class ReiserFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_CHANGES = 64;
  private static final List<Sample> SAMPLES = new ArrayList<>();

  private record Sample(byte[] image, int blockSize, List<Integer> blocks) {}

  @BeforeAll
  static void load() throws IOException {
    for (String name : List.of("blocks-512", "converted-tea", "crashed")) {
      byte[] image = ReiserImage.bytes(name);
      SAMPLES.add(
          new Sample(image, ReiserImage.open(image).blockSize(), ReiserImage.metadata(image)));
    }
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    Sample sample = data.pickValue(SAMPLES);
    byte[] damaged = sample.image().clone();
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      byte[] change = data.consumeBytes(data.consumeInt(1, 8));
      int at = data.pickValue(sample.blocks()) + data.consumeInt(0, sample.blockSize() - 8);
      System.arraycopy(change, 0, damaged, at, change.length);
    }
    HostileWalk.fuzzed(ReiserFileSystem.READER, damaged, INPUTS);
  }
}
