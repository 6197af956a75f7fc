package io.intarsia.formats.image.vmdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.FuzzedImage;
import io.intarsia.formats.image.Qemu;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Multi-file disks: ESXi snapshots, and hand-written or generated descriptors. */
class VmdkSnapshotTest {
  private static final int SECTORS = 9000;
  private static final int TABLE_ENTRIES = 4096;

  @TempDir Path directory = Path.of("");

  private DiskImage open(String name) throws IOException {
    Path file = directory.resolve(name);
    return DiskImages.open(
        FileSource.open(file), null, AllowedBackingFiles.of(file, List.of(directory)));
  }

  private void descriptor(String name, String... lines) throws IOException {
    Files.writeString(
        directory.resolve(name), "# Disk DescriptorFile\nversion=1\n" + String.join("\n", lines));
  }

  /** An ESXi sparse extent with some allocated sectors, in grain tables of 4096 entries. */
  private static byte[] deltaExtent(Random random) {
    byte[] file = new byte[(8 + 3 * 32 + 200) * 512];
    int[] fields = {0x44574F43, 1, 3, SECTORS, 1, 4, 3};
    for (int i = 0; i < fields.length; i++) {
      LittleEndian.put32(file, 4 * i, fields[i]);
    }
    int next = 8 + 3 * 32;
    for (int table = 0; table < 3; table += 2) {
      LittleEndian.put32(file, 4 * 512 + 4 * table, 8 + 32 * table);
    }
    for (int i = 0; i < 200; i++) {
      int sector = random.nextInt(2) * 2 * TABLE_ENTRIES + random.nextInt(SECTORS % TABLE_ENTRIES);
      int entry = (8 + 32 * (sector / TABLE_ENTRIES)) * 512 + 4 * (sector % TABLE_ENTRIES);
      LittleEndian.put32(file, entry, next);
      file[next++ * 512] = (byte) (i + 1);
    }
    return file;
  }

  @Test
  void readsEsxiSnapshotLikeQemu() throws IOException {
    Random random = Qemu.random();
    Files.write(directory.resolve("vm-flat.vmdk"), Qemu.disk(random, SECTORS * 512));
    descriptor(
        "vm.vmdk",
        "CID=1",
        "parentCID=ffffffff",
        "createType=\"vmfs\"",
        "RW " + SECTORS + " VMFS \"vm-flat.vmdk\"");
    byte[] deltaExtent = deltaExtent(random);
    Files.write(directory.resolve("vm-000001-delta.vmdk"), deltaExtent);
    descriptor(
        "vm-000001.vmdk",
        "CID=2",
        "parentCID=1",
        "createType=\"vmfsSparse\"",
        "parentFileNameHint=\"vm.vmdk\"",
        "RW " + SECTORS + " VMFSSPARSE \"vm-000001-delta.vmdk\"");
    try (DiskImage image = open("vm-000001.vmdk")) {
      Qemu.assertSame(image.disk(), Qemu.read(directory.resolve("vm-000001.vmdk")), random);
    }
    for (int i = 0; i < 500; i++) {
      byte[] damaged = deltaExtent.clone();
      damaged[random.nextInt(i % 2 == 0 ? 32 : 4096)] = (byte) random.nextInt();
      VmdkFuzzTest.tryToReadEsxi(damaged);
    }
    assertThatThrownBy(() -> open("vm-000001-delta.vmdk")).hasMessageContaining("only the changes");
    assertThat(FuzzedImage.tryToRead(deltaExtent, "vmdk")).isEmpty();
  }

  /** QEMU's monolithic image of 256 sectors, with another descriptor. */
  private void embed(String name, String descriptor) throws IOException {
    Path file = directory.resolve(name);
    Qemu.img("create", "-q", "-f", "vmdk", file.toString(), "128K");
    byte[] bytes = Files.readAllBytes(file);
    byte[] text = ("parentCID=ffffffff\n" + descriptor + "\0").getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(text, 0, bytes, 512, text.length);
    Files.write(file, bytes);
  }

  @ParameterizedTest
  @CsvSource({
    "ddb.uuid.parent=\"11111111-1111-4111-8111-111111111111\", VBoxManage clonemedium",
    "parentFileNameHint=\"gone.vmdk\", gone.vmdk"
  })
  void anyMarkOfAParentMakesADifferencingDisk(String mark, String message) throws IOException {
    embed("a.vmdk", "RW 256 SPARSE \"a.vmdk\"\n" + mark);
    assertThatThrownBy(() -> open("a.vmdk")).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"129, 129", "256, 256", "128, 256", "257, 256"})
  void theDescriptorHasTheSizeThatVirtualBoxRoundsUp(int stated, int sectors) throws IOException {
    String parent = "ddb.uuid.parent=\"00000000-0000-0000-0000-000000000000\"";
    embed("a.vmdk", "RW " + stated + " SPARSE \"a.vmdk\"\n" + parent);
    try (DiskImage image = open("a.vmdk")) {
      assertThat(image.disk().size()).isEqualTo(sectors * 512L);
    }
    descriptor("split.vmdk", "RW 129 SPARSE \"a.vmdk\"", "RW 1 ZERO");
    try (DiskImage image = open("split.vmdk")) {
      assertThat(image.disk().size()).isEqualTo(130 * 512L);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Shift_JIS, windows-31j, \u2460\uFF0D",
    "windows-949-2000, x-windows-949, \uB620",
    "Big5, x-windows-950, \u7881",
    "GBK, x-mswin-936, \u20AC"
  })
  void readsTheCodePagesOfWindowsUnderTheirIcuNames(String declared, String codePage, String name)
      throws IOException {
    String text = "encoding=\"" + declared + "\"\nRW 1 VMFS \"" + name + "\"\n";
    assertThat(VmdkDescriptor.parse("a.vmdk", text.getBytes(Charset.forName(codePage))).fileNames())
        .containsExactly(name);
  }

  @Test
  void rejectsSingleExtentOfSplitDisk() throws IOException {
    Path disk = directory.resolve("disk.vmdk");
    Qemu.img(
        "create",
        "-q",
        "-f",
        "vmdk",
        "-o",
        "subformat=twoGbMaxExtentSparse",
        disk.toString(),
        "3G");
    assertThatThrownBy(() -> open("disk-s002.vmdk"))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("one extent of a split");
    Files.write(directory.resolve("disk-f002.vmdk"), new byte[512]);
    assertThatThrownBy(() -> open("disk-f002.vmdk")).hasMessageContaining("one extent of a split");
    try (DiskImage image = open("disk.vmdk")) {
      assertThat(image.disk().size()).isEqualTo(3L << 30);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "#Disk DescriptorFile, UTF-8",
    "# Disk Descriptor File, UTF-8",
    "# made by hand|#disk descriptorfile, UTF-8",
    "version=1, UTF-8",
    "\uFEFF# Disk DescriptorFile, UTF-8",
    "# Disk DescriptorFile|encoding=\"windows-1252\", windows-1252",
    "# Disk DescriptorFile|encoding=\"nonsense\", UTF-8"
  })
  void descriptorsAreRecognisedAndReadInTheirEncoding(String head, String encoding)
      throws IOException {
    String name = "B\u00FCro.bin";
    byte[] disk = new byte[512];
    disk[5] = 5;
    BackingFiles files =
        requested -> {
          assertThat(requested).isEqualTo(name);
          return new BackingFiles.Backing(
              new MemorySource(requested, disk), BackingFiles.none(requested));
        };
    String text = head.replace('|', '\n') + "\ncreateType=\"vmfs\"\nRW 1 VMFS \"" + name + "\"\n";
    MemorySource file = new MemorySource("a.vmdk", text.getBytes(Charset.forName(encoding)));
    try (DiskImage image = DiskImages.open(file, null, files)) {
      assertThat(image.disk().read(5, 1)).containsExactly(5);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-16, is UTF-16",
    "x-UTF-16LE-BOM, is UTF-16",
    "UTF-16LE, is UTF-16",
    "UTF-16BE, is UTF-16",
    "windows-1252, is not in the VMDK descriptor's encoding"
  })
  void descriptorsInAnotherEncodingAreReported(String encoding, String message) {
    String text = "# Disk DescriptorFile\nencoding=\"UTF-8\"\nRW 1 VMFS \"B\u00FCro.bin\"\n";
    MemorySource file = new MemorySource("a.vmdk", text.getBytes(Charset.forName(encoding)));
    assertThatThrownBy(() -> DiskImages.open(file, null, BackingFiles.none("a.vmdk")))
        .hasMessageContaining(message);
  }
}
