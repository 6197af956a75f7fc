package io.intarsia.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestsTest {
  @Test
  void runsEachKindOfRequest(@TempDir Path folder) throws IOException, InterruptedException {
    Path disk = SampleDisk.create(folder);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Requests.run(disk, folder, new PrintStream(out, true, UTF_8));

    assertThat(out.toString(UTF_8))
        .contains("web@2 nightly", "web@3 streamed", "web@4 changed", "web@5 machine")
        .contains("/etc/os-release", "web@5 has openssl 3.0.15-1")
        .contains("removed [1, 2, 3]", "damaged: []");
    assertThat(folder.resolve("web.raw")).hasSameBinaryContentAs(disk);
    assertThat(folder.resolve("deployed.raw")).hasSameBinaryContentAs(disk);
    assertThat(Files.readAllBytes(folder.resolve("web.qcow2"))).startsWith('Q', 'F', 'I');
  }
}
