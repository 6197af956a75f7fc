package io.intarsia.formats.image.ova;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.ImageOptions;
import io.intarsia.formats.image.Qemu;
import io.intarsia.formats.image.Unpacking;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplianceImageTest {
  @TempDir Path directory = Path.of("");

  private static DiskImage open(byte[] archive) throws IOException {
    return DiskImages.open(
        new MemorySource("/a/box.ova", archive), null, BackingFiles.none("box.ova"));
  }

  private static byte[] readAll(ByteSource disk) throws IOException {
    return disk.read(0, (int) disk.size());
  }

  private static byte[] filled(int value) {
    byte[] bytes = new byte[5120];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }

  @Test
  void returnsDisksInDescriptorOrder() throws IOException {
    Random random = Qemu.random();
    Path raw = Files.write(directory.resolve("raw"), Qemu.disk(random, 2_000_384));
    Path vmdk = directory.resolve("one.vmdk");
    Qemu.img(
        "convert",
        "-O",
        "vmdk",
        "-o",
        "subformat=streamOptimized",
        raw.toString(),
        vmdk.toString());
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("second", "blank", "one.vmdk"))
            .add("one.vmdk", Files.readAllBytes(vmdk))
            .add("second", filled(2))
            .add("box.nvram", filled(3))
            .bytes();
    try (DiskImage image = open(archive)) {
      assertThat(image.format()).isEqualTo("ova");
      assertThat(image.disks()).hasSize(3);
      assertThat(image.disks().getFirst()).isSameAs(image.disk());
      assertThat(readAll(image.disk())).isEqualTo(filled(2));
      assertThat(image.disks().get(1).size()).isEqualTo(3 << 20);
      assertThat(image.disks().get(1).nextData(0)).isEqualTo(3 << 20);
      Qemu.assertSame(image.disks().get(2), Files.readAllBytes(raw), random);
      assertThat(image.attachments()).extracting(Attachment::name).containsExactly("box.ovf");
      assertThat(image.leftOut()).containsExactly("the member box.nvram of the archive");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SHA1, SHA-1",
    "SHA256, SHA-256",
    "SHA512, SHA-512",
    "SHA-256, SHA-256",
    "SHA2-256, SHA-256"
  })
  void verifiesManifestDigests(String declared, String algorithm) throws Exception {
    byte[] disk = filled(7);
    byte[] digest = MessageDigest.getInstance(algorithm).digest(disk);
    String line = declared + "(disk)= " + HexFormat.of().formatHex(digest) + "\n";
    TestAppliance good =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", line)
            .add("disk", disk);
    try (DiskImage image = open(good.bytes())) {
      assertThat(image.attachments())
          .extracting(Attachment::name)
          .containsExactly("box.ovf", "box.mf");
      assertThat(new String(image.attachments().get(1).bytes(), StandardCharsets.UTF_8))
          .isEqualTo(line);
    }
    disk[99]++;
    byte[] bad =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", line)
            .add("disk", disk)
            .bytes();
    assertThatThrownBy(() -> open(bad))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("> disk")
        .hasMessageContaining("the OVA manifest lists");
  }

  @ParameterizedTest
  @ValueSource(strings = {"other.vmdk", "other.img", "other.iso", "disk"})
  void rejectsADiskThatOnlyTheManifestLists(String name) throws Exception {
    String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(filled(1)));
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", "SHA1(" + name + ")= " + digest)
            .add("disk", filled(1))
            .add(name, filled(1))
            .bytes();
    assertThatThrownBy(() -> open(archive)).hasMessageContaining(name + ", which may hold disk");
  }

  @Test
  void omitsPaddingAndKeepsSmallUnknownMembers() throws IOException {
    TestAppliance appliance =
        new TestAppliance()
            .add("vm.ovf", TestAppliance.descriptor("disk"))
            .add("pad", filled(0))
            .add("disk", filled(1))
            .add("other", filled(2));
    try (DiskImage image = open(appliance.bytes())) {
      assertThat(image.leftOut()).containsExactly("the member pad of the archive (only zeros)");
      assertThat(image.attachments()).hasSize(2).contains(new Attachment("other", filled(2)));
    }
  }

  @Test
  void omitsACdThatTheDescriptorLists() throws IOException {
    String xml =
        TestAppliance.descriptor("disk")
            .replace("</References>", "<File id='cd' href='tools.iso'/></References>");
    TestAppliance appliance =
        new TestAppliance().add("box.ovf", xml).add("disk", filled(1)).add("tools.iso", filled(2));
    try (DiskImage image = open(appliance.bytes())) {
      assertThat(image.leftOut()).containsExactly("the member tools.iso of the archive");
    }
  }

  @Test
  void readsGnuAndPaxLongNames() throws IOException {
    String name = "n".repeat(150) + ".raw";
    byte[] gnu =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor(name))
            .add("././@LongLink", 'L', (name + "\0").getBytes(StandardCharsets.UTF_8))
            .add("short", filled(4))
            .bytes();
    String record = " path=" + name + "\n";
    byte[] pax =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor(name))
            .add("x", 'x', ((record.length() + 3) + record).getBytes(StandardCharsets.UTF_8))
            .add("short", filled(4))
            .bytes();
    for (byte[] archive : List.of(gnu, pax)) {
      try (DiskImage image = open(archive)) {
        assertThat(readAll(image.disk())).isEqualTo(filled(4));
      }
    }
  }

  @Test
  void standaloneDescriptorOpensOnlyAllowedFiles() throws IOException {
    byte[] text = TestAppliance.descriptor("disk").getBytes(StandardCharsets.UTF_8);
    BackingFiles allowing =
        name -> new BackingFiles.Backing(new MemorySource(name, filled(6)), BackingFiles.none(""));
    MemorySource file = new MemorySource("/a/box.ovf", text);
    try (DiskImage image = DiskImages.open(file, null, allowing)) {
      assertThat(image.format()).isEqualTo("ovf");
      assertThat(readAll(image.disk())).isEqualTo(filled(6));
      assertThat(image.attachments()).containsExactly(new Attachment("box.ovf", text));
    }
    assertThatThrownBy(() -> DiskImages.open(file, null, BackingFiles.none("box.ovf")))
        .isInstanceOf(BackingNotAllowedException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!DOCTYPE x [<!ENTITY e SYSTEM 'file:///etc/passwd'>]><Envelope>&e;</Envelope>",
        "<Envelope><Disk fileRef='nowhere'/></Envelope>",
        "<Envelope><Disk capacity='99999999999999' capacityAllocationUnits='byte *"
            + " 2^99'/></Envelope>",
        "<Envelope><Disk capacity='-1'/></Envelope>",
        "<Envelope><Disk",
        "<Other/>",
      })
  void rejectsMalformedDescriptors(String xml) {
    byte[] archive = new TestAppliance().add("box.ovf", xml).bytes();
    assertThatThrownBy(() -> open(archive)).isInstanceOf(MalformedException.class);
  }

  @Test
  void reportsADescriptorThatIsNotInItsDeclaredEncoding() throws IOException {
    byte[] xml = TestAppliance.descriptor("Pr\u00FCfstand").getBytes(StandardCharsets.ISO_8859_1);
    byte[] archive = new TestAppliance().add("box.ovf", xml).bytes();
    assertThatThrownBy(() -> open(archive)).hasMessageContaining("encoding that it declares");
  }

  @Test
  void reportsAManifestThatIsNotUtf8() throws IOException {
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", "SHA1(disk)= 00".getBytes(StandardCharsets.UTF_16))
            .add("disk", filled(7))
            .bytes();
    assertThatThrownBy(() -> open(archive)).hasMessageContaining("manifest is not UTF-8 text");
  }

  @ParameterizedTest
  @CsvSource({"windows-1252, windows-1252", "UTF-16, UTF-16", "UTF-8, UTF-8"})
  void readsDescriptorsInTheirDeclaredEncoding(String declared, String actual) throws IOException {
    String name = "Pr\u00FCfstand";
    String xml =
        TestAppliance.descriptor(name).replace("'1.0'", "'1.0' encoding='" + declared + "'");
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", xml.getBytes(Charset.forName(actual)))
            .add(name, filled(1))
            .bytes();
    try (DiskImage image = open(archive)) {
      assertThat(readAll(image.disk())).isEqualTo(filled(1));
    }
  }

  @Test
  void resolvesPercentEncodedAndLiteralReferences() throws IOException {
    for (String reference : List.of("my%20disk", "my disk", "100%")) {
      String name = reference.replace("%20", " ");
      byte[] archive =
          new TestAppliance()
              .add("box/._box.ovf", filled(3))
              .add("box/box.ovf", TestAppliance.descriptor(reference))
              .add("box/" + name, filled(4))
              .bytes();
      try (DiskImage image = open(archive)) {
        assertThat(readAll(image.disk())).isEqualTo(filled(4));
        assertThat(image.leftOut()).isEmpty();
      }
    }
  }

  @Test
  void joinsChunkedFiles() throws IOException {
    byte[] archive =
        new TestAppliance()
            .add(
                "box.ovf",
                TestAppliance.descriptor("disk").replace("href=", "chunkSize='5120' ovf:href="))
            .add("disk.000000000", filled(1))
            .add("disk.000000001", filled(2))
            .bytes();
    try (DiskImage image = open(archive)) {
      assertThat(image.disk().size()).isEqualTo(10_240);
      assertThat(image.leftOut()).isEmpty();
      assertThat(image.disk().read(5119, 2)).containsExactly(1, 2);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "byte * 2^30, 30",
    "byte*2 ^ 20, 20",
    "byte * 1024 * 1024, 20",
    "GigaBytes, 30",
    "MB, 20",
    "'', 0",
    "bytes, 0"
  })
  void parsesCapacityUnits(String units, int shift) throws IOException {
    String xml = TestAppliance.descriptor("blank").replace("byte * 2^20", units);
    try (DiskImage image = open(new TestAppliance().add("box.ovf", xml).bytes())) {
      assertThat(image.disk().size()).isEqualTo(3L << shift);
    }
  }

  /** Users remove ISO images from appliances without updating the manifest. */
  @Test
  void warnsAboutManifestEntriesWithoutFile() throws IOException {
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", "SHA1(box.iso)= 00\n")
            .add("disk", filled(1))
            .bytes();
    try (DiskImage image = open(archive)) {
      assertThat(image.notes()).singleElement().asString().contains("box.iso");
    }
  }

  @Test
  void acceptsModifiedOrMissingFilesIfManifestIsSkipped() throws IOException {
    byte[] archive =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("gone", "disk"))
            .add("box.mf", "SHA1(disk)= 00\n")
            .add("disk", filled(1))
            .bytes();
    assertThatThrownBy(() -> open(archive)).hasMessageContaining("--skip-manifest");
    ImageOptions options = new ImageOptions(Unpacking.none(), false);
    try (DiskImage image =
        DiskImages.open(
            new MemorySource("box.ova", archive), null, BackingFiles.none(""), options)) {
      assertThat(image.disks()).hasSize(1);
      assertThat(readAll(image.disk())).isEqualTo(filled(1));
      assertThat(image.notes()).singleElement().asString().contains("gone");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Envelope><Disk capacity='${size}'/></Envelope>",
        "<Envelope><Disk parentRef='a'/></Envelope>",
        "<Envelope/>",
      })
  void rejectsUnsupportedDescriptors(String xml) {
    byte[] archive = new TestAppliance().add("box.ovf", xml).bytes();
    assertThatThrownBy(() -> open(archive)).isInstanceOf(UnsupportedException.class);
  }

  @Test
  void rejectsMissingTruncatedAndNestedMembers() {
    byte[] missing = new TestAppliance().add("box.ovf", TestAppliance.descriptor("disk")).bytes();
    assertThatThrownBy(() -> open(missing))
        .hasMessageContaining("'disk' is missing from the archive");
    byte[] whole =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("disk", filled(1))
            .bytes();
    byte[] truncated = Arrays.copyOf(whole, whole.length - 2048);
    assertThatThrownBy(() -> open(truncated)).hasMessageContaining("truncated");
    byte[] nested =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("inner.ova"))
            .add("inner.ova", whole)
            .bytes();
    assertThatThrownBy(() -> open(nested)).hasMessageContaining("nested appliances");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHA1(box.mf)= da39", "\uFEFFMD5 (./box.mf) = 00", "SHA256(before.MF)="})
  void ignoresManifestEntryForManifestItself(String selfEntry) throws Exception {
    byte[] disk = filled(7);
    String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(disk));
    TestAppliance appliance =
        new TestAppliance()
            .add("box.ovf", TestAppliance.descriptor("disk"))
            .add("box.mf", selfEntry + "\r\nSHA1(disk)= " + digest + "\r\n")
            .add("disk", disk);
    try (DiskImage image = open(appliance.bytes())) {
      assertThat(image.notes()).isEmpty();
    }
  }
}
