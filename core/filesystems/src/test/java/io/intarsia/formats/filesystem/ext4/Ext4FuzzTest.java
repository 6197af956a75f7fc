package io.intarsia.formats.filesystem.ext4;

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

/** Mutates the metadata of a small file system. */
class Ext4FuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  @TempDir static Path directory = Path.of("");
  private static final List<FuzzedVolume> VOLUMES = new ArrayList<>();

  @BeforeAll
  static void makeImage() throws IOException {
    Path tree = Files.createDirectories(directory.resolve("tree/sub"));
    for (int i = 0; i < 20; i++) {
      Files.writeString(tree.resolve("file-" + i), "x".repeat(i * 300));
    }
    Files.createSymbolicLink(tree.resolve("link"), Path.of("target"));
    VOLUMES.add(
        new FuzzedVolume(
            ExtImage.make(
                    directory,
                    1,
                    "-t ext4 -b 1024 -O ^metadata_csum,inline_data -d " + tree.getParent())
                .debugfs("ea_set sub/file-3 user.name value")
                .bytes()));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = data.pickValue(VOLUMES).changed(data);
    HostileWalk.fuzzed(Ext4FileSystem.READER, damaged, INPUTS);
  }
}
