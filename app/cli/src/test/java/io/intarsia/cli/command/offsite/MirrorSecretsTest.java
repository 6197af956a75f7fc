package io.intarsia.cli.command.offsite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.command.notify.Alert;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.server.alert.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MirrorSecretsTest {
  @TempDir Path home;

  @Test
  void aPlainMirrorGetsNoCredentialsAndLosesThoseThatItHad() throws IOException {
    Path mirror = home.resolve("mirror");
    Run.good(home, "checkin", Files.write(home.resolve("disk"), new byte[4096]).toString(), "vm");
    Run.good(home, "notify", "--webhook", "http://127.0.0.1:1/sesame");
    Run.good(home, "mirror", mirror.toString());
    assertHasNoSecret(mirror);

    for (String file : List.of("service/notify.json", "service/copies/notify.json")) {
      Files.copy(home.resolve(".intarsia").resolve(file), mirror.resolve(file));
    }
    Run.good(home, "mirror", mirror.toString());
    assertHasNoSecret(mirror);
    Run.good(home, "--store=" + home.resolve("restored"), "mirror", "--restore", mirror.toString());
    assertThat(alerts("restored")).contains(Alert.Kind.NOTIFY);
    assertThat(alerts(".intarsia")).doesNotContain(Alert.Kind.NOTIFY);
    Run.good(home, "--store=" + home.resolve("restored"), "notify", "--mail", "off");
    assertThat(alerts("restored")).doesNotContain(Alert.Kind.NOTIFY);
  }

  private List<Alert.Kind> alerts(String store) throws IOException {
    try (LocalServices library = LocalServices.of(Libraries.open(home.resolve(store)))) {
      return HealthCheck.of(library, null, Instant.now()).alerts().stream()
          .map(Alert::kind)
          .toList();
    }
  }

  private static void assertHasNoSecret(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1)).as("%s", file).doesNotContain("sesame");
      }
    }
  }
}
