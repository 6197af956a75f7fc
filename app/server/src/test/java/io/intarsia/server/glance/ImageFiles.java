package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Makes image files with the real tools. */
final class ImageFiles {
  private ImageFiles() {}

  /**
   * Runs a shell command that turns the file {@code disk}, of compressible bytes, into {@code out}.
   */
  static byte[] make(Path parent, int diskBytes, String command)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(parent, "image");
    Random random = new Random(diskBytes);
    byte[] disk = new byte[diskBytes];
    for (int i = 0; i < disk.length; i++) {
      disk[i] = (byte) random.nextInt(128);
    }
    Files.write(directory.resolve("disk"), disk);
    run(directory, command);
    return Files.readAllBytes(directory.resolve("out"));
  }

  /** Runs a shell command that must succeed. */
  static void run(Path directory, String command) throws IOException, InterruptedException {
    Process tool =
        new ProcessBuilder("sh", "-ec", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(output).isZero();
  }
}
