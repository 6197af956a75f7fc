package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No store is created by accident. */
class StoreCreationTest {
  @TempDir Path home;
  private String disk = "";

  @BeforeEach
  void createDisk() throws IOException {
    disk = Files.write(home.resolve("disk"), new byte[4096]).toString();
  }

  @Test
  void checkInCreatesTheConfiguredStoreButBackupDoesNot() {
    Path store = home.resolve("mnt/store");
    Map<String, String> environment = Map.of("INTARSIA_STORE", store.toString());
    Run backup = Run.in(environment, false, "backup", "--all", "--connect", "test:///default");
    assertThat(backup.status()).isEqualTo(1);
    assertThat(backup.err()).contains("no store in " + store);
    assertThat(home.resolve("mnt")).doesNotExist();
    assertThat(Run.in(environment, false, "checkin", disk, "disk").status()).isZero();
  }

  @Test
  void noUnencryptedStoreIsCreatedWhileAKeyIsConfigured() {
    Map<String, String> environment =
        Map.of("HOME", home.toString(), "INTARSIA_KEY_COMMAND", "echo correct horse battery");
    for (Run run :
        List.of(
            Run.in(environment, false, "init"),
            Run.in(environment, false, "checkin", disk, "disk"),
            Run.in(environment, false, "backup", "--all", "--connect", "test:///default"))) {
      assertThat(run.status()).isEqualTo(1);
      assertThat(run.err()).contains("init --encrypt");
    }
    assertThat(home.resolve(".intarsia")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sam@nas:/x", "nas:", "s3:bucket/x", "sftp://nas/x", "\\\\nas\\x"})
  void rejectsARemoteAddressAsADirectory(String address) {
    Run.good(home, "checkin", disk, "disk");
    for (Run run :
        List.of(
            Run.at(home, "--store", address, "init"),
            Run.in(Map.of("INTARSIA_STORE", address), false, "checkin", disk, "disk"),
            Run.at(home, "push", "disk", address),
            Run.at(home, "cache", "fill", address, "--size", "1MiB"),
            Run.at(home, "deploy", "disk", home + "/out", "--cache", address))) {
      assertThat(run.status()).isNotZero();
      assertThat(run.err()).contains("looks like a remote address", "'./");
    }
    assertThatThrownBy(() -> Libraries.create(Path.of(address), 1 << 16))
        .hasMessageContaining("looks like a remote address");
    assertThat(Path.of(address).getName(0)).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sam@nas:/x", "sftp://nas/x", "\\\\nas\\x"})
  void rejectsASourceThatIsNeitherAStoreNorAMirror(String address) {
    Run.good(home, "checkin", disk, "disk");
    for (Run run :
        List.of(
            Run.at(home, "pull", "--all", address), Run.at(home, "repair", "--from", address))) {
      assertThat(run.status()).isNotZero();
      assertThat(run.err()).contains("looks like a remote address", "'./");
    }
  }

  @Test
  void acceptsAColonInAnExplicitPath() {
    Path relative = Path.of("").toAbsolutePath().relativize(home.resolve("s3:bucket"));
    Run.good(home, "--store", "./" + relative, "init");
    Run.good(home, "--store", home.resolve("s3:bucket").toString(), "list");
  }
}
