package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Boxes made by GNU tar and QEMU go in, and come out with the same members. */
class VagrantBoxTest {
  private static final String ONE_DISK =
      "\uFEFF{\r\n \"provider\" : \"libvirt\", \"format\": \"qcow2\", \"virtual_size\": 1\r\n}";

  @TempDir Path directory;
  private Path in;
  private Library library;

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(directory.resolve("store"), 1 << 16);
    in = Files.createDirectory(directory.resolve("in"));
    Files.writeString(in.resolve("Vagrantfile"), "Vagrant.configure('2') { }\n");
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  @Test
  void aCompressedBoxKeepsItsFiles() throws IOException {
    Files.writeString(in.resolve("metadata.json"), ONE_DISK);
    Files.writeString(Files.createDirectory(in.resolve("include")).resolve("_Vagrantfile"), "#\n");
    disk("box.img");
    Path box = serve(checkIn("-czf"));
    assertThat(Tool.run("tar", "-tf", box).text().lines())
        .containsExactly("Vagrantfile", "include/_Vagrantfile", "metadata.json", "box.img");
    Tool.run("diff", "-r", "-x", "box.img", in, directory.resolve("out"));
    assertSameDisk("box.img");
    // Users pin this digest. If it changes, fix the code and not the test.
    assertThat(box)
        .hasDigest("SHA-256", "8d7fe4b10742f9be241e39806baeb21e8dca88a02324cc23bcf47d6aa7748764");
  }

  @Test
  void disksFollowTheOrderOfTheMetadata() throws IOException {
    Files.writeString(
        in.resolve("metadata.json"),
        "{\"disks\":[{\"path\":\"z.img\"},{\"path\":\"data/a.img\"}],\"provider\":\"libvirt\"}");
    Files.createDirectory(in.resolve("data"));
    Path first = disk("z.img");
    disk("data/a.img");
    String id = checkIn("-cf");
    try (ByteSource stored = library.openDisk(id, 0)) {
      assertThat(first).hasBinaryContent(stored.read(0, (int) stored.size()));
    }
    serve(id);
    assertSameDisk("z.img");
    assertSameDisk("data/a.img");
  }

  @Test
  void aBoxThatCannotBeKeptWholeIsOnlyADisk() throws IOException {
    Files.writeString(in.resolve("metadata.json"), ONE_DISK);
    Files.write(in.resolve("firmware.fd"), new byte[(1 << 20) + 1]);
    disk("box.img");
    assertThat(StableFiles.of(library).box(checkIn("-cf"))).isNull();
    assertThat(library.show(ImageReference.parse("base")).leftOut())
        .anyMatch(phrase -> phrase.contains("firmware.fd"));
  }

  /** Adds a qcow2 member, and returns its raw form. */
  private Path disk(String name) throws IOException {
    Path raw = Files.createTempFile(directory, "disk", ".raw");
    Images.resize(raw, 4 << 20);
    Images.put(name.repeat(20_000).getBytes(StandardCharsets.UTF_8), raw, 1 << 20);
    Tool.run("qemu-img", "convert", "-c", "-f", "raw", "-O", "qcow2", raw, in.resolve(name));
    return raw;
  }

  private String checkIn(String tarOptions) throws IOException {
    Path box = directory.resolve("base.box");
    Tool.run("tar", tarOptions, box, "-C", in, ".");
    return library.checkIn(CheckInRequest.of(box, "base"), Progress.none()).id();
  }

  private Path serve(String id) throws IOException {
    Path box = directory.resolve("served.box");
    try (ByteSource bytes = StableFiles.of(library).open(id, StableFiles.Kind.BOX, 0)) {
      Files.write(box, bytes.read(0, (int) bytes.size()));
    }
    Tool.run("tar", "-xf", box, "-C", Files.createDirectory(directory.resolve("out")));
    return box;
  }

  private void assertSameDisk(String name) {
    Tool.run("qemu-img", "compare", in.resolve(name), directory.resolve("out").resolve(name));
  }
}
