package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's transcript on two sample disks. */
class ReadmeTest {
  private final Random random = new Random(1);

  @TempDir Path home;

  @Test
  void transcriptShowsWhatTheCommandsPrint() throws Exception {
    // With its metadata, the disk has close to 41 MiB, which rounds alike for every mke2fs.
    Files.write(guestFile("srv/data"), kibibytes(40_600));
    Files.writeString(guestFile("etc/os-release"), "ID=debian\nVERSION_ID=13\n");
    Files.writeString(guestFile("etc/hostname"), "web\n");
    createDisk("monday.raw", "3.5.1-1");
    createDisk("tuesday.raw", "3.5.4-1");

    String transcript = Files.readString(Path.of("../../README.md")).split("```(console)?\n", 3)[1];
    StringBuilder printed = new StringBuilder();
    for (String line : transcript.lines().filter(each -> each.startsWith("$ ")).toList()) {
      printed.append(line).append('\n').append(run(line.substring(2)));
    }

    assertThat(withoutVaryingFigures(printed.toString()))
        .isEqualTo(withoutVaryingFigures(transcript));
    assertThat(Files.mismatch(home.resolve("restored.raw"), home.resolve("monday.raw")))
        .isEqualTo(-1);
  }

  /** Masks durations, and sizes that depend on the layout that mke2fs has chosen. */
  private static String withoutVaryingFigures(String text) {
    return text.replaceAll("[\\d.]+ (s|ms|KiB)\\b", "N").replaceAll("\\.\\d MiB", " MiB");
  }

  private String run(String command) throws Exception {
    String[] words = command.replace("'", "").split(" ", -1);
    if (!words[0].equals("intarsia")) {
      return shell(command);
    }
    String[] arguments =
        Arrays.stream(words)
            .skip(1)
            .map(word -> word.endsWith(".raw") ? home.resolve(word).toString() : word)
            .toArray(String[]::new);
    return Run.good(home, arguments).text().replace(home + "/", "");
  }

  private String shell(String command) throws Exception {
    Path output = home.resolve("output");
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + command);
    int status =
        shell
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();
    String text = Files.readString(output);
    assertThat(status).as(text).isZero();
    return text;
  }

  private void createDisk(String name, String opensslVersion) throws Exception {
    Files.write(guestFile("usr/bin/openssl"), kibibytes(1024));
    Files.write(
        guestFile("var/lib/dpkg/status"),
        List.of(
            "Package: openssl",
            "Status: install ok installed",
            "Architecture: amd64",
            "Section: utils",
            "Version: " + opensslVersion));
    shell("mke2fs -q -t ext4 -b 4096 -d tree " + name + " 128M");
  }

  private Path guestFile(String name) throws IOException {
    Path file = home.resolve("tree").resolve(name);
    Files.createDirectories(file.getParent());
    return file;
  }

  private byte[] kibibytes(int count) {
    byte[] bytes = new byte[count << 10];
    random.nextBytes(bytes);
    return bytes;
  }
}
