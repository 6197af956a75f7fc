package io.intarsia.formats.filesystem.fat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.FuzzedVolume;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mutates the metadata of small volumes. */
class FatFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  /** Truncates the FAT32 volume, which would otherwise take 36 MB. */
  private static final int MAX_BYTES = 1 << 20;

  @TempDir static Path directory = Path.of("");
  private static final List<FuzzedVolume> VOLUMES = new ArrayList<>();

  @BeforeAll
  static void makeImages() throws IOException {
    VOLUMES.add(make("-F 12 -s 8", 512));
    VOLUMES.add(make("-F 16", 9000));
    VOLUMES.add(make("-F 32 -s 1", 36000));
  }

  private static FuzzedVolume make(String options, int kibibytes) throws IOException {
    FatImage image =
        FatImage.make(directory, kibibytes, options + " -n LABEL").put("/some file", 9000);
    image.mtools("mmd", "::d", "::d/e");
    byte[] bytes = image.put("/d/e/long name of a file", 700).put("/d/X", 1).bytes();
    return new FuzzedVolume(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BYTES)));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = data.pickValue(VOLUMES).changed(data);
    HostileWalk.fuzzed(FatFileSystem.READER, damaged, INPUTS);
  }
}
