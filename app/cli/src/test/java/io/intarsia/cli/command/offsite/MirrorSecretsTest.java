package io.intarsia.cli.command.offsite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  }

  private static void assertHasNoSecret(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1)).as("%s", file).doesNotContain("sesame");
      }
    }
  }
}
