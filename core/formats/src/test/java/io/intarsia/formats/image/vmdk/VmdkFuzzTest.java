package io.intarsia.formats.image.vmdk;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.FuzzedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

class VmdkFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static byte[] sparseImage = {};
  private static byte[] streamImage = {};

  /** The offset and reserved size of the descriptor that QEMU embeds in an image. */
  private static final int EMBEDDED_AT = 512;

  private static final int EMBEDDED_BYTES = 20 * 512;
  private static final byte[] DESCRIPTOR =
      "# Disk DescriptorFile\nversion=1\n".getBytes(StandardCharsets.US_ASCII);

  @BeforeAll
  static void prepare() throws IOException {
    sparseImage = FuzzedImage.make("vmdk", "subformat=monolithicSparse");
    streamImage = FuzzedImage.make("vmdk", "subformat=streamOptimized");
  }

  /**
   * Inputs are XORed into the image, so zeros leave it valid. The parity of the length selects the
   * image.
   */
  static Stream<byte[]> masks() {
    return Stream.of(new byte[1124], new byte[1125]);
  }

  /** The input mutates the headers, tables and data of a valid image. */
  @MethodSource("masks")
  @FuzzTest(maxDuration = "3h")
  void anyChangeOfASoundImageIsReadOrRefused(byte[] input) throws IOException {
    byte[] image = input.length % 2 == 0 ? sparseImage : streamImage;
    byte[] changed =
        FuzzedImage.changed(
            image, input, 0, 80, 512, 700, 10752, 64, 65536, 200, image.length - 1024, 80);
    INPUTS.parsed(FuzzedImage.tryToRead(changed, "vmdk").length > 0);
  }

  static Stream<byte[]> esxiExtents() {
    byte[] extent = new byte[3 * 512];
    LittleEndian.put32(extent, 4, 1); // version
    LittleEndian.put32(extent, 8, 3); // flags
    LittleEndian.put32(extent, 12, 64); // sectors of the disk
    LittleEndian.put32(extent, 16, 1); // sectors per grain
    LittleEndian.put32(extent, 20, 1); // sector of the grain directory
    LittleEndian.put32(extent, 24, 1); // entries of the grain directory
    LittleEndian.put32(extent, 512, 2); // sector of the grain table
    LittleEndian.put32(extent, 1024, 40); // sector of the first grain
    return Stream.of(Arrays.copyOfRange(extent, 4, extent.length));
  }

  /** Appends the input to the magic bytes of an ESXi sparse extent. */
  @MethodSource("esxiExtents")
  @FuzzTest(maxDuration = "3h")
  void anyExtentOfEsxiIsReadOrRefused(byte[] input) throws IOException {
    byte[] extent = Arrays.copyOf("COWD".getBytes(StandardCharsets.US_ASCII), 4 + input.length);
    System.arraycopy(input, 0, extent, 4, input.length);
    tryToReadEsxi(extent);
    INPUTS.parsed(tryToReadEsxi(Arrays.copyOf(extent, 1 << 16)).length > 0);
  }

  /** Reads the extent through a descriptor of its size, since it is refused alone. */
  static byte[] tryToReadEsxi(byte[] extent) throws IOException {
    long sectors = extent.length < 16 ? 1 : LittleEndian.u32(extent, 12);
    return FuzzedImage.tryToRead(
        ("RW " + sectors + " VMFSSPARSE \"delta\"\n").getBytes(StandardCharsets.US_ASCII),
        "vmdk",
        name -> new BackingFiles.Backing(new MemorySource(name, extent), BackingFiles.none(name)));
  }

  static Stream<byte[]> descriptors() {
    String embedded =
        new String(sparseImage, EMBEDDED_AT, EMBEDDED_BYTES, StandardCharsets.US_ASCII);
    return Stream.of(
            embedded.trim(),
            "createType=\"monolithicFlat\"\nRW 8 ZERO\n",
            "createType=\"vmfs\"\nRW 3 FLAT \"a b.vmdk\" 1\nRDONLY 2 VMFS \"c\"\n")
        .map(text -> text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Appends the input to a descriptor's header, and also writes it over an embedded descriptor. */
  @MethodSource("descriptors")
  @FuzzTest(maxDuration = "3h")
  void anyDescriptorIsReadOrRefused(byte[] input) throws IOException {
    byte[] text = Arrays.copyOf(DESCRIPTOR, DESCRIPTOR.length + input.length);
    System.arraycopy(input, 0, text, DESCRIPTOR.length, input.length);
    INPUTS.parsed(FuzzedImage.tryToRead(text, "vmdk").length > 0);
    byte[] embedded = sparseImage.clone();
    int length = Math.min(input.length, EMBEDDED_BYTES);
    System.arraycopy(input, 0, embedded, EMBEDDED_AT, length);
    FuzzedImage.tryToRead(embedded, "vmdk");
  }

  @Test
  void readsOrRejectsRandomlyCorruptedImages() throws IOException {
    FuzzedImage.damage(sparseImage, "vmdk", 500, 20000, _ -> {});
    FuzzedImage.damage(streamImage, "vmdk", 500, 20000, _ -> {});
  }

  @Test
  void readsTruncatedImageCorrectlyOrRejectsIt() throws IOException {
    FuzzedImage.truncate(sparseImage, "vmdk", 100);
    FuzzedImage.truncate(streamImage, "vmdk", 100);
  }
}
