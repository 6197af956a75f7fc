package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    Run.good(home, "init");

    new Transcript("README.md", home)
        .path("monday.raw", home.resolve("monday.raw"))
        .path("tuesday.raw", home.resolve("tuesday.raw"))
        .path("restored.raw", home.resolve("restored.raw"))
        // These sizes depend on the layout that mke2fs has chosen.
        .mask("[\\d.]+ KiB", "N KiB")
        .mask("\\.\\d MiB", " MiB")
        .checkRest();

    assertThat(Files.mismatch(home.resolve("restored.raw"), home.resolve("monday.raw")))
        .isEqualTo(-1);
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
    Transcript.shell(home, "mke2fs -q -t ext4 -b 4096 -d tree " + name + " 128M");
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
