package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Scanner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes by which data would be stored in plain text without a decision. */
@Tag("slow")
class PlainCopiesTest {
  @TempDir Path home;
  private String disk = "";

  @BeforeEach
  void prepare() throws IOException {
    disk = Files.writeString(home.resolve("disk.raw"), "x".repeat(4096)).toString();
  }

  @Test
  void aPlainStoreDoesNotTakeThePlaceOfAnEncryptedOne() throws IOException {
    Path store = home.resolve(".intarsia");
    String key = Files.write(home.resolve("key"), TestKeys.hexadecimal(1)).toString();
    Run.good(home, "--key-file", key, "init", "--encrypt");
    Files.move(store, home.resolve("unmounted"));
    assertThat(Run.at(home, "checkin", disk, "web").err())
        .contains("encrypted store", "is missing");
    assertThat(store).doesNotExist();

    Run.good(home, "init");
    assertThat(Run.at(home, "checkin", disk, "web").err()).contains("an encrypted one was there");
    String link = Files.createSymbolicLink(home.resolve("link"), store).toString();
    assertThat(Run.at(home, "--store", link, "checkin", disk, "web").status()).isOne();
    Run.good(home, "config", "accept.decrypted", "on");
    Run.good(home, "checkin", disk, "web");
  }

  @Test
  void sudoWritesToTheHomeDirectoryOnlyIfTheHostHasNoOtherStore() throws IOException {
    Path host = home.resolve("host.toml");
    Map<String, String> sudo =
        Map.of(
            "HOME",
            home.toString(),
            "SUDO_USER",
            "nobody",
            "INTARSIA_HOST_CONFIG",
            host.toString());
    assertThat(Run.in(sudo, false, "checkin", disk, "web").status()).isZero();

    Files.writeString(host, "store = \"" + home + "/host\"\n");
    assertThat(Run.in(sudo, false, "checkin", disk, "web").err()).contains("needs --store");
    assertThat(Run.in(sudo, false, "versions", "web").text()).contains("1").doesNotContain("web@2");
    assertThat(Run.in(sudo, false, "--store", home + "/.intarsia", "checkin", disk, "web").text())
        .contains("web@2");
  }

  /** The provider's server also acts as the proxy, so that its name is never resolved. */
  @Test
  void aFirstMirrorOnAnotherHostNeedsADecision() throws IOException {
    Path provider = Files.createDirectory(home.resolve("provider"));
    Process server =
        new ProcessBuilder(
                "rclone",
                "--config=/dev/null",
                "serve",
                "webdav",
                "--addr=127.0.0.1:0",
                provider.toString())
            .redirectErrorStream(true)
            .start();
    try (Scanner log = new Scanner(server.inputReader(StandardCharsets.UTF_8))) {
      Map<String, String> far =
          Map.of(
              "HOME", home.toString(),
              "PATH", System.getenv().getOrDefault("PATH", ""),
              "http_proxy", log.findWithinHorizon("http://127.0.0.1:\\d+(?=/)", 0),
              "RCLONE_CONFIG_FAR_TYPE", "webdav",
              "RCLONE_CONFIG_FAR_URL", "http://storage.invalid/");
      Run.good(home, "checkin", disk, "web");
      assertThat(Run.in(far, false, "mirror", "far:a").err()).contains("could read all of it");
      assertThat(provider).isEmptyDirectory();

      Path job =
          Files.writeString(home.resolve("nightly.toml"), "store = '" + home + "/.intarsia'\n");
      String config = "--config=" + job;
      assertThat(Run.in(far, false, "nightly", config, "--set=mirror=far:a").err())
          .contains("encrypt=false");
      Run accepted =
          Run.in(far, false, "nightly", config, "--set=mirror=far:a", "--set=encrypt=false");
      assertThat(accepted.status()).as(accepted.err()).isZero();
      assertThat(Run.in(far, false, "mirror", "far:a").status()).isZero();

      Files.delete(home.resolve(".intarsia/mirrors/plain")); // as in a store of an earlier release
      assertThat(Run.in(far, false, "mirror", "far:b").status()).isZero();
    } finally {
      server.destroy();
    }
  }
}
