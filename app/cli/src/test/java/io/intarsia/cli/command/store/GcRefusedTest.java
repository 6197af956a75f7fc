package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gc that cannot start does not release the space reserved for running on a full disk. */
class GcRefusedTest {
  @TempDir Path home;
  private Path store;
  private Path key;
  private byte[] reserve;

  @BeforeEach
  void makeStore() throws IOException {
    store = home.resolve(".intarsia");
    key = Files.write(home.resolve("my.key"), new byte[32]);
    Run.good(home, "--key-file", key.toString(), "init", "--encrypt");
    Run.good(home, "--key-file", key.toString(), "config", "gc.slack", "4");
    reserve = Files.readAllBytes(store.resolve("reserve"));
  }

  private void assertRefused(Path keyFile, int status) {
    for (String command : List.of("gc", "optimize")) {
      Run run = Run.at(home, "--key-file", keyFile.toString(), command);
      assertThat(run.status()).as(command + ": " + run.err()).isEqualTo(status);
      assertThat(store.resolve("reserve")).as(command).hasBinaryContent(reserve);
    }
  }

  @Test
  void keepsTheReserveIfTheKeyIsWrong() throws IOException {
    assertRefused(Files.write(home.resolve("wrong.key"), new byte[40]), 1);
  }

  @Test
  void keepsTheReserveIfSettingsOrHeaderAreCorrupt() throws IOException {
    for (List<String> damaged :
        List.of(List.of("settings"), List.of("store"), List.of("store", "store.copy"))) {
      for (String file : damaged) {
        Files.write(store.resolve(file), new byte[64]);
      }
      assertRefused(key, 3);
    }
  }
}
