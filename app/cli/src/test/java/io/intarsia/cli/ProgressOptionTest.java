package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ProgressOptionTest {
  @TempDir Path home;

  @Test
  void progressWarningsAndErrorsAreLinesOfJson() throws IOException {
    Path disk = Files.writeString(home.resolve("disk.raw"), "x".repeat(8191));
    Run stored = Run.good(home, "--progress", "json", "-v", "checkin", disk.toString(), "web");
    Run warned = Run.good(home, "checkout", "web", home + "/raw.qcow2", "-q", "--progress=json");
    Run failed = Run.at(home, "show", "none", "--progress", "json");

    assertThat(stored.text()).startsWith("web@1");
    assertThat(warned.err()).contains("\"doneBytes\":8191,\"totalBytes\":8191");
    assertThat((stored.err() + warned.err() + failed.err()).lines())
        .map(line -> JsonMapper.shared().readTree(line).get("type").asString())
        .containsSubsequence("info", "progress", "progress", "warning", "error");
  }
}
