package io.intarsia.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobProgramTest {
  @Test
  void theTimersFileReplacesTheShellsChoices(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("intarsia-patch");
    Map<String, String> shell = Map.of("HOME", "/root", "INTARSIA_INSECURE", "1");
    assertThat(JobProgram.environment(shell, file)).isEqualTo(shell);
    Files.writeString(file, "# every night\nPATCH_OPTIONS=--all --advisories /srv/osv\n");
    assertThat(JobProgram.environment(shell, file))
        .isEqualTo(Map.of("HOME", "/root", "PATCH_OPTIONS", "--all --advisories /srv/osv"));
  }
}
