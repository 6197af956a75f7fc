package io.intarsia.formats.image.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.ImageOptions;
import io.intarsia.formats.image.Qemu;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks in archives that GNU tar and the JDK write. */
class ArchivesTest {
  private static final ImageOptions IN_MEMORY =
      new ImageOptions((in, what) -> new MemorySource(what, in.readAllBytes()), true);

  @TempDir Path directory = Path.of("");

  private static DiskImage open(byte[] archive) throws IOException {
    return DiskImages.open(
        new MemorySource("archive", archive), null, BackingFiles.none("archive"), IN_MEMORY);
  }

  private void write(String name, byte[] bytes) throws IOException {
    Path file = directory.resolve("files").resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private void write(String name, String text) throws IOException {
    write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void rejectsArchivesOverLimitsAndStatesTheLimit() throws IOException {
    byte[] nested = new byte[512];
    for (int i = 0; i < 8; i++) {
      nested = zip(ZipEntry.DEFLATED, "disk.raw", nested);
    }
    open(nested).close();
    byte[] ninth = zip(ZipEntry.DEFLATED, "disk.raw", nested);
    assertThatThrownBy(() -> open(ninth))
        .hasMessageContaining("can be nested at most 8 levels deep");

    byte[] descriptor = ("<ovf:Envelope>" + " ".repeat(1 << 20)).getBytes(StandardCharsets.UTF_8);
    for (byte[] file : new byte[][] {descriptor, zip(ZipEntry.DEFLATED, "a.ovf", descriptor)}) {
      assertThatThrownBy(() -> open(file)).hasMessageContaining("the limit is 1 MiB");
    }

    ByteArrayOutputStream many = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(many)) {
      for (int i = 0; i <= 16_384; i++) {
        zip.putNextEntry(new ZipEntry("file" + i));
      }
    }
    assertThatThrownBy(() -> open(many.toByteArray()))
        .hasMessageContaining("more than 16384 files");

    ByteArrayOutputStream large = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(large)) {
      for (int i = 0; i < 140; i++) {
        ZipEntry entry = new ZipEntry("file" + i);
        entry.setComment("c".repeat(60_000));
        zip.putNextEntry(entry);
      }
    }
    assertThatThrownBy(() -> open(large.toByteArray())).hasMessageContaining("exceeds 8 MiB");
  }

  /** Archives all files, sorted by name. */
  private byte[] tar(String... options) throws IOException {
    String script =
        "cd \"$0\"; rm -rf sparse; cp --sparse=always -r files sparse; tar --sort=name "
            + String.join(" ", options);
    Process tar =
        new ProcessBuilder("sh", "-e", "-c", script + " -cf archive -C sparse .", "" + directory)
            .inheritIO()
            .start();
    try {
      assertThat(tar.waitFor()).isZero();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
    return Files.readAllBytes(directory.resolve("archive"));
  }

  private static byte[] zip(int method, String name, byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      zip.setMethod(method);
      zip.setComment("made by hand");
      for (String each : new String[] {"__MACOSX/._" + name, name, "readme.txt"}) {
        ZipEntry entry = new ZipEntry(each);
        byte[] content = each.equals(name) ? bytes : new byte[] {1};
        CRC32 crc = new CRC32();
        crc.update(content);
        entry.setSize(content.length);
        entry.setCompressedSize(method == ZipEntry.STORED ? content.length : -1);
        entry.setCrc(crc.getValue());
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
      }
    }
    return out.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "v7",
        "ustar",
        "gnu",
        "posix",
        "gnu -S",
        "posix -S",
        "posix -S --sparse-version=0.1"
      })
  void readsDiskFromTarArchive(String format) throws IOException {
    Random random = Qemu.random();
    byte[] disk = Qemu.disk(random, 1_000_000);
    for (int i = 0; i < 30; i++) {
      Arrays.fill(disk, i * 32_768, i * 32_768 + 16_384, (byte) 0);
    }
    write("disk.raw", disk);
    write("notes", "a disk\n");
    try (DiskImage image = open(tar("--format=" + format))) {
      assertThat(image.format()).isEqualTo("raw");
      Qemu.assertSame(image.disk(), disk, random);
      assertThat(image.leftOut()).containsExactly("the member notes of the archive");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {ZipEntry.DEFLATED, ZipEntry.STORED})
  void readsDiskFromZipArchive(int method) throws IOException {
    byte[] disk = Qemu.disk(Qemu.random(), 300_000);
    byte[] archive = zip(method, "a/disk.img", disk);
    try (DiskImage image = open(archive)) {
      assertThat(image.disk().read(0, disk.length)).isEqualTo(disk);
      assertThat(image.leftOut()).containsExactly("the member readme.txt of the archive");
    }
    byte[] prefixed = new byte[archive.length + 1000];
    System.arraycopy(archive, 0, prefixed, 1000, archive.length);
    System.arraycopy(archive, 0, prefixed, 0, 4);
    try (DiskImage image = open(prefixed)) {
      assertThat(image.disk().size()).isEqualTo(disk.length);
    }
    archive[archive.length / 2] ^= 1;
    assertThatThrownBy(() -> open(archive)).isInstanceOf(IOException.class);
  }

  @Test
  void readsCompressedDiskFromArchive() throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(new byte[] {1, 2, 3});
    }
    write("disk.raw.gz", compressed.toByteArray());
    try (DiskImage image = open(tar())) {
      assertThat(image.disk().read(0, 3)).containsExactly(1, 2, 3);
    }
  }

  @Test
  void resolvesVmdkExtentsWithinArchive() throws IOException {
    write(
        "vm/vm.vmdk",
        "#Disk Descriptor File\nCID=1\nRW 1 FLAT \"vm-f1.vmdk\"\nRW 1 FLAT \"vm-f2.vmdk\"\n");
    write("vm/vm-f1.vmdk", new byte[512]);
    byte[] second = new byte[512];
    second[0] = 7;
    write("vm/vm-f2.vmdk", second);
    try (DiskImage image = open(tar())) {
      assertThat(image.format()).isEqualTo("vmdk");
      assertThat(image.disk().read(511, 2)).containsExactly(0, 7);
      assertThat(image.leftOut()).isEmpty();
    }
  }

  @Test
  void rejectsArchiveWithoutExactlyOneDiskAndListsItsFiles() throws IOException {
    write("etc/passwd", "root\n");
    write("boot/initrd.img", new byte[100]);
    write("usr/big", new byte[2000]);
    assertThatThrownBy(() -> open(tar()))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContainingAll("no disk image", "etc/passwd", "--format raw");
    write("a.raw", new byte[512]);
    write("b.qcow2", new byte[512]);
    Files.delete(directory.resolve("archive"));
    assertThatThrownBy(() -> open(tar()))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContainingAll("2 disk images", "a.raw", "b.qcow2", "check in each");
  }

  private String path(String name) {
    return directory.resolve("files").resolve(name).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"monolithicSparse", "monolithicFlat", "twoGbMaxExtentSparse"})
  void followsASnapshotChainUnlessItBranches(String type) throws IOException {
    Random random = Qemu.random();
    write("vm/vm.vmx", "scsi0:0.fileName = \"b.vmdk\"\n");
    for (String name : new String[] {"vm.nvram", "vm-Snapshot1.vmem", "a-ctk.vmdk"}) {
      write("vm/" + name, new byte[8192]);
    }
    Qemu.img("create", "-f", "vmdk", "-o", "subformat=" + type, path("vm/a.vmdk"), "1M");
    String options = "backing_fmt=vmdk,subformat=" + type.replace("Flat", "Sparse");
    Qemu.img("create", "-f", "vmdk", "-o", options, "-b", "a.vmdk", path("vm/c.vmdk"));
    byte[] disk = Qemu.disk(random, 1 << 20);
    String raw = Files.write(directory.resolve("raw"), disk).toString();
    Qemu.img("convert", "-O", "vmdk", "-o", options, "-B", "c.vmdk", raw, path("vm/b.vmdk"));
    try (DiskImage image = open(tar())) {
      Qemu.assertSame(image.disk(), disk, random);
      assertThat(image.leftOut()).hasSize(4);
    }
    Qemu.img("create", "-f", "vmdk", "-o", options, "-b", "a.vmdk", path("vm/d.vmdk"));
    assertThatThrownBy(() -> open(tar()))
        .hasMessageContainingAll("(vm/b.vmdk, vm/d.vmdk)", "--allow-backing");
  }

  @ParameterizedTest
  @CsvSource({
    "a.raw, b.img,",
    "a.img, b.img,",
    "a.raw, b,",
    "a.raw, Image,",
    "a.raw, b.flp,",
    "a.raw, b.dat,",
    "a.img, b.ext4,",
    "a.raw, b.iso,",
    "a.raw, b.txt,",
    "a.raw, b.7z,",
    "box.img, b.dat, libvirt",
    "a.raw, b.img, vmware_desktop"
  })
  void rejectsAMemberThatMayBeASecondDisk(String first, String second, @Nullable String provider)
      throws IOException {
    write(first, endingInData(6 << 20));
    write(second, endingInData(5 << 20));
    if (provider != null) {
      write("metadata.json", "{\"provider\": \"" + provider + "\"}");
    }
    assertThatThrownBy(() -> open(tar("-S")))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContainingAll(first, second, "check in each");
  }

  @ParameterizedTest
  @CsvSource({
    "Virtual Machines/A.VMGS, 510, 55aa",
    "disk.vhdx.rct, 0, 00",
    "autoinst.flp, 510, 55aa",
    "autoinst.iso, 0, 00",
    "vmmcores-1.gz, 0, 1f8b08",
    "vmware-vmx.dmp, 0, 4d444d50",
    "Thumbs.db, 0, d0cf11e0",
    "Applications/a.app/Contents/MacOS/a, 0, cffaedfe",
    "Applications/a.app/Contents/Resources/a.icns, 0, 69636e73",
    "vm-screen0.webm, 0, 1a45dfa3",
    "u-boot.bin, 0, 0a000014",
    "kernel, 0, 1f8b08",
    "Image, 56, 41524d64"
  })
  void omitsTheUsualFilesOfAVmDirectory(String name, int offset, String hex) throws IOException {
    byte[] content = new byte[8192];
    byte[] signature = HexFormat.of().parseHex(hex);
    System.arraycopy(signature, 0, content, offset, signature.length);
    write(name, content);
    write("disk.img", new byte[1 << 16]);
    try (DiskImage image = open(tar())) {
      assertThat(image.leftOut()).containsExactly("the member " + name + " of the archive");
    }
  }

  private static byte[] endingInData(int size) {
    byte[] bytes = new byte[size];
    bytes[size - 1] = 1;
    return bytes;
  }

  /** A tar and a zip of all files. Like Info-ZIP, it does not compress empty ones. */
  private List<byte[]> tarAndZip() throws IOException {
    Path root = directory.resolve("files");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out);
        Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        ZipEntry entry = new ZipEntry(root.relativize(file).toString());
        if (Files.size(file) == 0) {
          entry.setMethod(ZipEntry.STORED);
          entry.setSize(0);
          entry.setCrc(0);
        }
        zip.putNextEntry(entry);
        Files.copy(file, zip);
      }
    }
    return List.of(tar("-S"), out.toByteArray());
  }

  @ParameterizedTest
  @CsvSource({
    "web.vmsd, 0, 0, '', omitted",
    "empty.vmdk, 0, 0, '', omitted",
    "pad, 1536, 0, '', omitted",
    "blank.raw, 5242880, 0, '', omitted",
    "disk.initrd, 5000000, 0, 1f8b08, omitted",
    "disk.vmlinuz, 5242880, 510, 55aaeb6648647253, omitted",
    "disk.initrd, 9000, 0, 1f8b08, kept",
    "cloudimg-floppy, 1474560, 510, 55aa, kept",
    "efi_vars.bin, 540672, 540671, ff, kept",
    "state, 16, 0, 01, kept",
    "data, 65536, 1080, 53ef, rejected",
    "data.bin, 65536, 510, 55aa, rejected",
    "data.kernel, 5242880, 1080, 53ef, rejected",
    "data.bin, 5242880, 5242879, 01, rejected",
    "disk.img.001, 512, 0, 01, rejected"
  })
  void losesNoDataOfAnExtraMember(String name, int size, int offset, String hex, String outcome)
      throws IOException {
    byte[] content = new byte[size];
    byte[] data = HexFormat.of().parseHex(hex);
    System.arraycopy(data, 0, content, offset, data.length);
    write(name, content);
    write("disk.img", endingInData(2 << 20));
    for (byte[] archive : tarAndZip()) {
      if (outcome.equals("rejected")) {
        assertThatThrownBy(() -> open(archive)).hasMessageContainingAll(name, "check in each");
        continue;
      }
      try (DiskImage image = open(archive)) {
        assertThat(image.disk().size()).isEqualTo(2 << 20);
        if (outcome.equals("kept")) {
          assertThat(image.attachments()).containsExactly(new Attachment(name, content));
          assertThat(image.leftOut()).isEmpty();
        } else {
          assertThat(image.leftOut()).singleElement().asString().contains(name);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "disk.qcow2, 0, efi_vars.bin, data",
    "disk.img, 0, efi_vars.bin, data",
    "disk, 1048576, efi_vars.bin, data",
    "disk.raw, 1048576, seed.iso, CD001"
  })
  void noOtherFileReplacesABlankDisk(String disk, int size, String other, String text)
      throws IOException {
    write(disk, new byte[size]);
    write(other, "\0".repeat(32769) + text);
    for (byte[] archive : tarAndZip()) {
      assertThatThrownBy(() -> open(archive))
          .hasMessageContainingAll(disk + " in the archive holds no data", other);
    }
  }

  @Test
  void numbersKeptMembersWhoseNamesAreTaken() throws IOException {
    for (String name : List.of("disk.raw", "a/state", "b/state", "domain.xml")) {
      write(name, endingInData(600));
    }
    try (DiskImage image = open(tar())) {
      assertThat(image.attachments())
          .extracting(Attachment::name)
          .containsExactly("state", "2-state", "2-domain.xml");
    }
  }

  @Test
  void rejectsConcatenatedArchives() throws IOException {
    write("disk.raw", new byte[512]);
    ByteArrayOutputStream both = new ByteArrayOutputStream();
    both.write(tar());
    both.write(tar());
    assertThatThrownBy(() -> open(both.toByteArray())).hasMessageContaining("--ignore-zeros");
  }

  /** A disk whose first sectors were overwritten with an archive is still a disk. */
  @Test
  void opensDiskWithArchiveSignatureAsRawOnRequest() throws IOException {
    write("disk", new byte[10]);
    byte[] tar = tar();
    assertThatThrownBy(() -> open(tar)).hasMessageContaining("--format raw");
    try (DiskImage image =
        DiskImages.open(new MemorySource("disk", tar), "raw", BackingFiles.none("disk"))) {
      assertThat(image.disk().size()).isEqualTo(tar.length);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/disk.zip.002", "disk.7z.003", "disk.z01", "disk.img.gz.02"})
  void rejectsSplitArchivePartsByFileName(String name) {
    assertThatThrownBy(() ->
            DiskImages.open(new MemorySource(name, new byte[512]), null, BackingFiles.none(name)))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("one part of a split archive");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VMA\0",
        "7z\u00BC\u00AF'\u001C",
        "Rar!\u001A\u0007",
        "070701",
        "MSWIM\0\0\0",
        "\u00BE\u00BA\u00FE\u00CA\0\0\0\0",
        "LZIP\u0001"
      })
  void rejectsUnsupportedArchiveFormats(String magic) throws IOException {
    byte[] file = Arrays.copyOf(magic.getBytes(StandardCharsets.ISO_8859_1), 4096);
    assertThatThrownBy(() -> open(file))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("--format raw");
  }
}
