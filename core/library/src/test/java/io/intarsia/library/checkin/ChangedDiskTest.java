package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.pack.PackLayout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incremental check-ins whose base is damaged or removed. */
class ChangedDiskTest {
  private static final int PACK_KIND_OFFSET = 10;

  @TempDir private static Path disks;
  @TempDir private Path temporary;
  private Path store;
  private String base;

  /** An ext4 file system, and the same after some files were changed. */
  @BeforeAll
  static void makeDisks() throws IOException {
    Shell.run(
        disks,
        """
        mkdir tree; for i in $(seq 1 200); do seq $i 2000 > tree/$i; done
        seq 1 200000 > tree/large; truncate -s 12M before; mke2fs -q -t ext4 -d tree before
        cp before after; echo new > new
        printf 'rm 7\\nrm 8\\nwrite new 7\\nwrite tree/9 nine\\nrm large\\n' > script
        debugfs -w -f script after > /dev/null 2>&1
        """);
  }

  @BeforeEach
  void storeBase() throws IOException {
    store = temporary.resolve("store");
    try (Library library = Libraries.create(store, 16 << 10)) {
      base =
          library.checkIn(CheckInRequest.of(disks.resolve("before"), "base"), Progress.none()).id();
    }
  }

  @Test
  void readsFromTheSourceIfGcRemovesTheBaseConcurrently() throws IOException {
    try (Library library = Libraries.open(store);
        Library other = Libraries.open(store)) {
      CheckInBesideGcTest.ConcurrentGc concurrentGc =
          new CheckInBesideGcTest.ConcurrentGc(other, "base");
      checkIn(library, concurrentGc);
      assertThat(concurrentGc.runs()).isEqualTo(2);
      assertRoundTrips(library);
    }
  }

  @Test
  void readsFromTheSourceIfTheBaseChunksAreDamaged() throws IOException {
    destroyPacks(PackLayout.CHUNKS);
    try (Library library = Libraries.open(store)) {
      checkIn(library, Progress.none());
      assertThat(library.versions("base").getFirst().lost()).isPositive();
      assertRoundTrips(library);
    }
  }

  @Test
  void requiresAFullCheckInIfTheBaseObjectsAreDamaged() throws IOException {
    destroyPacks(PackLayout.OBJECTS);
    try (Library library = Libraries.open(store)) {
      assertThatThrownBy(() -> checkIn(library, Progress.none()))
          .isInstanceOf(DamagedException.class);
      assertThat(library.list()).hasSize(1);
      assertThat(library.versions("base").getFirst().lost()).isPositive();

      library.checkIn(CheckInRequest.of(disks.resolve("after"), "image"), Progress.none());
      assertRoundTrips(library);
    }
  }

  /** Corrupts every frame in the packs of one kind, and deletes the parity that could heal it. */
  private void destroyPacks(byte kind) throws IOException {
    Shell.run(store, "rm -r heal/*");
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        if (bytes[PACK_KIND_OFFSET] == kind) {
          long framesEnd = LittleEndian.i64(bytes, bytes.length - PackLayout.FOOTER_LENGTH);
          for (int i = PackLayout.HEADER_LENGTH; i < framesEnd; i++) {
            bytes[i] ^= 0x55;
          }
          Files.write(pack, bytes);
        }
      }
    }
  }

  private void checkIn(Library library, Progress progress) throws IOException {
    CheckInRequest request = CheckInRequest.builder("image").build();
    try (ByteSource disk = FileSource.open(disks.resolve("after"))) {
      library.checkIn(
          new ChangedDisk(
              disk, base, 0, DifferentBlocks.of(disks.resolve("before"), disks.resolve("after"))),
          request,
          progress);
    }
  }

  private void assertRoundTrips(Library library) throws IOException {
    Path out = temporary.resolve("out");
    library.checkOut(
        CheckOutRequest.builder(ImageReference.parse("image"))
            .file(out)
            .disk(0)
            .verify(true)
            .build(),
        new ByteArrayOutputStream(),
        Progress.none());
    assertThat(Files.mismatch(out, disks.resolve("after"))).isEqualTo(-1);
  }
}
