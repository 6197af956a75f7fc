package io.intarsia.formats.filesystem.udf;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.FuzzedVolume;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mutates the metadata of a small volume, keeping the checksums valid. */
class UdfFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  @TempDir static Path directory = Path.of("");
  private static final List<FuzzedVolume> VOLUMES = new ArrayList<>();

  @BeforeAll
  static void makeImage() throws IOException {
    VOLUMES.add(new FuzzedVolume(UdfImage.make(directory, "FUZZED")));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = data.pickValue(VOLUMES).changed(data);
    UdfImage.fixChecksums(damaged);
    HostileWalk.fuzzed(UdfFileSystem.READER, damaged, INPUTS);
  }
}
