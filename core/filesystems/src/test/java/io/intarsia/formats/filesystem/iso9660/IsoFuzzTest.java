package io.intarsia.formats.filesystem.iso9660;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.filesystem.FuzzedVolume;
import io.intarsia.formats.filesystem.HostileWalk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mutates the metadata of small images. */
class IsoFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  @TempDir static Path directory = Path.of("");
  private static final List<FuzzedVolume> VOLUMES = new ArrayList<>();

  @BeforeAll
  static void makeImages() throws IOException {
    Path rock = Files.createDirectories(directory.resolve("rock"));
    Path joliet = Files.createDirectories(directory.resolve("joliet"));
    VOLUMES.add(new FuzzedVolume(IsoDamageTest.image(rock, "-R")));
    VOLUMES.add(new FuzzedVolume(IsoDamageTest.image(joliet, "-J")));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = data.pickValue(VOLUMES).changed(data);
    HostileWalk.fuzzed(IsoFileSystem.READER, damaged, INPUTS);
  }
}
