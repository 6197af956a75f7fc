package io.intarsia.server.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPathTest {
  @TempDir Path directory = Path.of("");

  @Test
  void resolvesNtfsPathsCaseInsensitively() throws Exception {
    String script = "truncate -s 8M disk; mkntfs -q -F disk; echo x > x; ntfscp -q disk x ReadMe";
    Process process =
        new ProcessBuilder("sh", "-ec", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    try (Library library = Libraries.create(directory.resolve("store"), 1 << 16)) {
      library.checkIn(
          CheckInRequest.builder("windows").file(directory.resolve("disk")).build(),
          Progress.none());
      try (OpenTrees trees = library.openTrees()) {
        PathReference path = PathReference.parse("windows:/README");
        assertThat(StoredPath.find(trees.version(path.image()), path).names())
            .containsExactly("ReadMe");
      }
    }
  }
}
