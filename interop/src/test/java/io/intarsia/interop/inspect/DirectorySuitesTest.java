package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the file system conformance scripts in {@code directory} against the live directory. */
@Tag("root")
@Tag("disk")
class DirectorySuitesTest {
  private static final boolean ALL = Boolean.getBoolean("intarsia.long");

  private static final Path SCRIPTS = Path.of("directory").toAbsolutePath();

  @TempDir static Path directory = Path.of("");
  private static Path point = Path.of("");
  private static Cli cli;
  private static Cli.Running server;

  @BeforeAll
  static void mount() throws IOException, InterruptedException {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
    point = Files.createDirectory(directory.resolve("point"));
    server = LiveDirectoryTest.mounted(cli, point, "--allow-other");
  }

  @AfterAll
  static void unmount() {
    if (server != null) {
      cli.good("umount", point);
      assertThat(Cli.end(server).status()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rename", "links", "seeking", "copying", "mapping", "rights"})
  void systemCallsBehaveAsOnExt4(String calls) throws IOException {
    Path disk = Files.createTempFile(directory, "ext4", "");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", "-b", 4096, disk, "32M");
    String actual = runCalls(calls, point);
    Kernel.mounted(disk, "loop", ext4 -> assertThat(actual).isEqualTo(runCalls(calls, ext4)));
  }

  private static String runCalls(String calls, Path place) {
    Path empty = place.resolve(calls);
    Tool.run("mkdir", empty);
    return Tool.run("python3", "-B", SCRIPTS.resolve("calls.py"), calls, empty).text();
  }

  /** Two short suites. {@code ./check --full} runs each suite as a part of its own. */
  @Test
  void passesExerciserAndRsyncSuites() {
    String logs = "LOGS=" + directory.resolve("logs");
    run(
        List.of(
            "env",
            logs,
            "DURATION=1",
            SCRIPTS.resolve("run-suites.sh"),
            point,
            "exerciser",
            "rsync"));
  }

  /** The script starts and kills its own mount process. */
  @Test
  void keepsSyncedDataAfterKills() throws IOException {
    Path killed = Files.createDirectory(directory.resolve("killed"));
    Path store = Cli.create(directory.resolve("other")).store();
    List<Object> words = new ArrayList<>(List.of("python3", "-B", SCRIPTS.resolve("kills.py")));
    words.addAll(List.of(killed, "--kills", ALL ? 100 : 2, "--pause", ALL ? 2 : 1, "--"));
    words.addAll(List.of(Cli.program(directory), "--store", store, "mount", "--live", killed));
    run(words);
  }

  private static void run(List<Object> words) {
    Tool done = Tool.start(Duration.ofHours(3), true, words.toArray());
    assertThat(done.status()).as(done.text()).isZero();
  }
}
