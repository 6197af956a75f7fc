package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedSnapshotTest {
  private static final int DISK_BYTES = 4 << 20;
  private static final int WRITE_BYTES = 12 << 10;

  @TempDir Path store = Path.of("");

  @Test
  void aSnapshotStoresOnlyWhatWasWrittenAfterTheBackup() throws IOException {
    Random random = new Random(1);
    byte[] bytes = new byte[DISK_BYTES];
    random.nextBytes(bytes);
    try (Library library = Libraries.create(store, 64 << 10);
        LiveImages images = new LiveImages(library)) {
      checkIn(library, "base", bytes, List.of());
      images.create("vm", ImageReference.parse("base"), null, null);
      try (WritableDisk disk = images.open("vm")) {
        for (int offset = 4096; offset + WRITE_BYTES < DISK_BYTES; offset += 2 * WRITE_BYTES) {
          write(disk, bytes, offset, random);
        }
        String metadata = "<backup><disk source='nbd live/vm'><target dev='vda'/></disk></backup>";
        checkIn(
            library,
            "backup",
            bytes,
            List.of(new Attachment("backup.xml", metadata.getBytes(StandardCharsets.UTF_8))));
        write(disk, bytes, 8192, random);
      }

      long before = packBytes();
      assertThat(new LiveSnapshots(LibraryServices.of(library)).take()).isEmpty();
      assertThat(packBytes() - before).isBetween((long) WRITE_BYTES, 5L * WRITE_BYTES);
      try (WritableDisk disk = images.open("vm")) {
        assertThat(Arrays.mismatch(disk.read(0, DISK_BYTES), bytes)).isEqualTo(-1);
      }
    }
  }

  private static void write(WritableDisk disk, byte[] bytes, int offset, Random random)
      throws IOException {
    byte[] data = new byte[WRITE_BYTES];
    random.nextBytes(data);
    System.arraycopy(data, 0, bytes, offset, WRITE_BYTES);
    disk.write(offset, data, 0, WRITE_BYTES);
  }

  private static void checkIn(Library library, String name, byte[] bytes, List<Attachment> files)
      throws IOException {
    GivenMachine.Disk disk = new GivenMachine.Disk(new MemorySource(name, bytes), 512, null);
    library.checkIn(
        new GivenMachine(List.of(disk), files, null),
        CheckInRequest.builder(name).build(),
        Progress.none());
  }

  private long packBytes() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
