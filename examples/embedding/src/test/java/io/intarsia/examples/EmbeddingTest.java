package io.intarsia.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddingTest {
  @TempDir Path folder;

  @Test
  void storesAnImageAndReadsFromIt() throws IOException, InterruptedException {
    Path image = SampleDisk.create(folder);

    assertThat(output(image)).contains("stored version 1", "example: 1 versions", "example-host");
    assertThat(output(image)).contains("stored version 2", "4194304 bytes, the last ones cafe0123");
  }

  private String output(Path image) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Embedding.run(
        folder.resolve("store"),
        image,
        "/etc/hostname",
        new PrintStream(out, true, StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8);
  }
}
