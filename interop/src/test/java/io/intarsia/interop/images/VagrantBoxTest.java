package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.mapped.ZeroDisk;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Boxes made with GNU tar and QEMU round-trip with the same members. */
@Tag("slow")
class VagrantBoxTest {
  private static final String ONE_DISK =
      "\uFEFF{\r\n \"provider\" : \"libvirt\", \"format\": \"qcow2\", \"virtual_size\": 1\r\n}";

  private static final String OVF =
      """
      <?xml version="1.0"?>
      <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1"
          xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1">
        <References><File ovf:id="file1" ovf:href="disk.vmdk"/></References>
        <DiskSection><Disk ovf:diskId="d1" ovf:fileRef="file1" ovf:capacity="1048576"/></DiskSection>
      </Envelope>
      """;

  /** The entropy of the disks of other providers: half of each byte is random. */
  private static final long RANDOM_BYTES = 512 << 10;

  @TempDir Path directory;
  private Path in;
  private LocalServices library;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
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
      assertThat(first).binaryContent().isEqualTo(stored.read(0, (int) stored.size()));
    }
    serve(id);
    assertSameDisk("z.img");
    assertSameDisk("data/a.img");
  }

  @Test
  void storesOnlyTheDiskIfAMemberIsTooLarge() throws IOException {
    Files.writeString(in.resolve("metadata.json"), ONE_DISK);
    Files.write(in.resolve("firmware.fd"), new byte[(1 << 20) + 1]);
    disk("box.img");
    assertThat(library.stableFiles().box(checkIn("-cf"))).isNull();
    assertThat(library.show(ImageReference.parse("base")).leftOut())
        .anyMatch(phrase -> phrase.contains("firmware.fd"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"virtualbox", "vmware_desktop", "hyperv"})
  void roundTripsOtherProvidersAndStoresDiskOnce(String provider) throws IOException {
    foreignBox(provider, "streamOptimized");
    String id = checkIn("-czf");
    assertThat(serve(id)).binaryContent().isEqualTo(gunzip(directory.resolve("base.box")));
    VersionDetails version = library.show(ImageReference.parse("base"));
    assertThat(version.summary().storedBytes()).isBetween(RANDOM_BYTES, RANDOM_BYTES * 3 / 2);
    assertThat(version.notes()).isEmpty();

    CheckInResult changed = grow(id, 8 << 20);
    assertThat(changed.notes()).anyMatch(note -> note.contains("cannot be used as a Vagrant box"));
    assertThat(library.stableFiles().box(changed.id())).isNull();
  }

  @Test
  void aSplitDiskMakesABoxOnlyWithKeepFile() throws IOException {
    foreignBox("vmware_desktop", "twoGbMaxExtentSparse");
    Path box = directory.resolve("base.box");
    assertThat(library.stableFiles().box(checkIn("-czf"))).isNull();
    CheckInRequest request = CheckInRequest.of(box, "base");
    assertThat(library.checkIn(request, Progress.none()).notes())
        .anyMatch(note -> note.contains("--keep-file"));
    assertThat(serve(library.checkIn(request.withFileKept(), Progress.none()).id()))
        .binaryContent()
        .isEqualTo(Files.readAllBytes(box));
  }

  @Test
  void updatesVirtualSizeWhenDiskGrows() throws IOException {
    Files.writeString(in.resolve("metadata.json"), ONE_DISK);
    disk("box.img");
    serve(grow(checkIn("-cf"), (2L << 30) + 512).id());
    Path out = directory.resolve("out");
    assertThat(out.resolve("metadata.json")).hasContent(ONE_DISK.replace(": 1", ": 3"));
    assertThat(out.resolve("Vagrantfile")).hasSameBinaryContentAs(in.resolve("Vagrantfile"));
    assertSameDisk("box.img");
  }

  /** Stores the version with a larger disk, as a commit of a live image does. */
  private CheckInResult grow(String id, long bytes) throws IOException {
    try (ByteSource old = library.openDisk(id, 0)) {
      var disk = JoinedDisks.of(List.of(old, new ZeroDisk("more", bytes - old.size())));
      ChangedRanges none = ChangedRanges.of(new RangeList(), bytes);
      var request = CheckInRequest.of(in, "base").withoutPaths();
      return library.checkIn(new ChangedDisk(disk, id, 0, none), request, Progress.none());
    }
  }

  private void foreignBox(String provider, String vmdkType) throws IOException {
    Files.writeString(in.resolve("metadata.json"), "{\"provider\":\"" + provider + "\"}");
    byte[] data = new byte[2 * (int) RANDOM_BYTES];
    Random random = new Random(1);
    for (int i = 0; i < data.length; i++) {
      data[i] = (byte) random.nextInt(16);
    }
    Path raw = Files.write(directory.resolve("disk.raw"), data);
    if (provider.equals("hyperv")) {
      Path disks = Files.createDirectory(in.resolve("Virtual Hard Disks"));
      Tool.run("qemu-img", "convert", "-O", "vhdx", raw, disks.resolve("disk.vhdx"));
      return;
    }
    String type = "subformat=" + vmdkType;
    Tool.run("qemu-img", "convert", "-O", "vmdk", "-o", type, raw, in.resolve("disk.vmdk"));
    if (provider.equals("virtualbox")) {
      Files.writeString(in.resolve("box.ovf"), OVF);
    }
  }

  private static byte[] gunzip(Path file) throws IOException {
    try (InputStream plain = new GZIPInputStream(Files.newInputStream(file))) {
      return plain.readAllBytes();
    }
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
    try (ByteSource bytes = library.stableFiles().open(id, StableFiles.Kind.BOX, 0)) {
      Files.write(box, bytes.read(0, (int) bytes.size()));
    }
    Tool.run("tar", "-xf", box, "-C", Files.createDirectory(directory.resolve("out")));
    return box;
  }

  private void assertSameDisk(String name) {
    Tool.run("qemu-img", "compare", in.resolve(name), directory.resolve("out").resolve(name));
  }
}
