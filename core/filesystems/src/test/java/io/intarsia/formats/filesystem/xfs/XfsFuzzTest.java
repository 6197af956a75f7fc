package io.intarsia.formats.filesystem.xfs;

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

/**
 * Mutates the metadata of a small file system. It uses version 4, which has no checksums that would
 * keep mutations from the parser.
 */
class XfsFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MEBIBYTES = 16;

  @TempDir static Path directory = Path.of("");
  private static final List<FuzzedVolume> VOLUMES = new ArrayList<>();

  @BeforeAll
  static void makeImage() throws IOException {
    StringBuilder lines = new StringBuilder("link l--777 0 0 target\n");
    lines.append("long l--777 0 0 ").append("t/".repeat(250)).append('\n');
    lines.append("dir d--755 0 0\n");
    for (int i = 0; i < 300; i++) {
      lines.append("an-entry-%d ---644 0 0 /etc/hostname%n".formatted(i));
    }
    lines.append("$\n");
    Path file =
        XfsImage.make(directory, MEBIBYTES, "-m crc=0 -b size=1024 -d agcount=1", lines.toString());
    VOLUMES.add(new FuzzedVolume(Files.readAllBytes(file)));
  }

  @FuzzTest(maxDuration = "3h")
  void neverLoopsAndFailsOnlyAsDeclared(FuzzedDataProvider data) {
    byte[] damaged = data.pickValue(VOLUMES).changed(data);
    HostileWalk.fuzzed(XfsFileSystem.READER, damaged, INPUTS);
  }
}
