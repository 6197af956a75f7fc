package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guest finds its partitions only if the sector size is preserved. */
class SectorSizeTest {
  private static final int DISK_BYTES = 4 << 20;

  @TempDir private Path directory;
  private Library library;

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(directory.resolve("store"), 16 << 10);
  }

  /** Creates a disk with an empty GPT for the given sector size, or without a GPT for 0. */
  private Path disk(int sectorBytes) throws IOException {
    byte[] disk = new byte[DISK_BYTES];
    if (sectorBytes > 0) {
      disk[450] = (byte) 0xEE;
      LittleEndian.put32(disk, 454, 1);
      LittleEndian.put32(disk, 458, DISK_BYTES / sectorBytes - 1);
      disk[510] = 0x55;
      disk[511] = (byte) 0xAA;
      System.arraycopy("EFI PART".getBytes(StandardCharsets.US_ASCII), 0, disk, sectorBytes, 8);
      LittleEndian.put32(disk, sectorBytes + 8, 0x10000);
      LittleEndian.put32(disk, sectorBytes + 12, 92);
      LittleEndian.put64(disk, sectorBytes + 24, 1);
      LittleEndian.put64(disk, sectorBytes + 32, DISK_BYTES / sectorBytes - 1);
      LittleEndian.put64(disk, sectorBytes + 72, 2);
      LittleEndian.put32(disk, sectorBytes + 80, 128);
      LittleEndian.put32(disk, sectorBytes + 84, 128);
      LittleEndian.put32(disk, sectorBytes + 88, crc(disk, 2 * sectorBytes, 128 * 128));
      LittleEndian.put32(disk, sectorBytes + 16, crc(disk, sectorBytes, 92));
    }
    disk[DISK_BYTES / 2] = 1;
    return Files.write(directory.resolve("disk"), disk);
  }

  private static int crc(byte[] bytes, int offset, int length) {
    CRC32 crc = new CRC32();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  private List<String> checkOut(String format) throws IOException {
    CheckOutRequest request =
        CheckOutRequest.builder(ImageReference.parse("vm"))
            .file(image(format))
            .format(format)
            .verify(true)
            .build();
    return library.checkOut(request, new ByteArrayOutputStream(), Progress.none()).warnings();
  }

  private Path image(String format) {
    return directory.resolve("image." + format);
  }

  private int declaredSectorSize(Path image) throws IOException {
    try (DiskImage opened =
        DiskImages.open(FileSource.open(image), null, BackingFiles.none("image"))) {
      assertThat(opened.disk().read(0, DISK_BYTES))
          .isEqualTo(Files.readAllBytes(directory.resolve("disk")));
      return opened.sectorBytes().getFirst();
    }
  }

  private void checkIn(Path file) throws IOException {
    library.checkIn(CheckInRequest.of(file, "vm"), Progress.none());
  }

  @Test
  void preservesThePartitionTableSectorSizeOrWarns() throws IOException {
    checkIn(disk(4096));
    for (String format : List.of("vhdx", "vmdk", "vmdk-stream")) {
      assertThat(checkOut(format)).isEmpty();
      assertThat(declaredSectorSize(image(format))).isEqualTo(4096);
    }
    for (String format : List.of("raw", "qcow2", "vdi", "vhd")) {
      assertThat(checkOut(format))
          .singleElement()
          .asString()
          .contains("sector size of 4096 bytes", "logical_block_size=4096");
    }
  }

  @Test
  void preservesTheContainerSectorSizeWithoutAPartitionTable() throws IOException {
    checkIn(disk(4096));
    checkOut("vhdx");
    Path stated = Files.move(image("vhdx"), directory.resolve("stated"));
    byte[] file = Files.readAllBytes(stated);
    byte[] plain = Files.readAllBytes(disk(0));
    // The disk's first block directly follows the VHDX metadata structures.
    int place = file.length - 2 * (2 << 20);
    System.arraycopy(plain, 0, file, place, 2 << 20);
    checkIn(Files.write(stated, file));
    assertThat(checkOut("vmdk")).isEmpty();
    assertThat(declaredSectorSize(image("vmdk"))).isEqualTo(4096);
  }

  @Test
  void theDefaultSectorSizeCausesNoWarning() throws IOException {
    for (int sectorBytes : new int[] {0, 512}) {
      checkIn(disk(sectorBytes));
      for (String format : List.of("vhdx", "raw", "qcow2")) {
        assertThat(checkOut(format)).isEmpty();
      }
      assertThat(declaredSectorSize(image("vhdx"))).isEqualTo(512);
    }
  }
}
