package io.intarsia.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** A raw disk of 4 MiB that ends with the bytes cafe0123. It has a Debian with one package. */
final class SampleDisk {
  static final String OS_RELEASE = "ID=debian\nVERSION_ID=12\n";

  private static final int DISK_BYTES = 4 << 20;

  private SampleDisk() {}

  static Path create(Path folder) throws IOException, InterruptedException {
    Path tree = folder.resolve("tree");
    Path etc = Files.createDirectories(tree.resolve("etc"));
    Files.writeString(etc.resolve("hostname"), "example-host\n");
    Files.writeString(etc.resolve("os-release"), OS_RELEASE);
    Files.writeString(
        Files.createDirectories(tree.resolve("var/lib/dpkg")).resolve("status"),
        "Package: openssl\nStatus: install ok installed\nArchitecture: amd64\nVersion: 3.0.15-1\n");
    Path image = folder.resolve("disk.raw");
    try (RandomAccessFile disk = new RandomAccessFile(image.toFile(), "rw")) {
      disk.setLength(DISK_BYTES);
    }
    makeFileSystem(tree, image);
    try (RandomAccessFile disk = new RandomAccessFile(image.toFile(), "rw")) {
      disk.seek(DISK_BYTES - 4);
      disk.writeInt(0xcafe0123);
    }
    return image;
  }

  private static void makeFileSystem(Path tree, Path image)
      throws IOException, InterruptedException {
    String command = "PATH=$PATH:/usr/sbin:/sbin; mke2fs -q -F -d \"$1\" \"$2\" 3M";
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command, "sh", tree.toString(), image.toString());
    assertThat(shell.inheritIO().start().waitFor()).isZero();
  }
}
