package io.intarsia.library.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single gc frees all dead space, even while others have the store open. */
class GcBesideOthersTest {
  /** Much shorter than the session timeout of an idle library. */
  private static final long TIMEOUT_NANOS = 30_000_000_000L;

  @TempDir private Path temporary;
  private final Random random = Seeded.fixed();
  private Path store = Path.of("");

  @BeforeEach
  void create() throws IOException {
    store = temporary.resolve("store");
    Libraries.create(store, 16 << 10).close();
  }

  private void checkIn(Library library, String name) throws IOException {
    Path disk = Files.write(temporary.resolve(name), Seeded.disk(random, 2_000_000));
    library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  private void removeAndCollect(String name) throws IOException {
    try (Library other = Libraries.open(store)) {
      other.changeSettings(settings -> settings.withUndeleteDays(0));
      other.remove(new ImageReference(name, 1), false);
      other.gc(false, Progress.none());
    }
  }

  private long packs() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      return files.filter(Files::isRegularFile).count();
    }
  }

  private void awaitPacks(long count) throws Exception {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (packs() != count) {
      assertThat(System.nanoTime()).isLessThan(end);
      Thread.sleep(10);
    }
  }

  @Test
  void idleLibraryDoesNotPinPacksThatItWrote() throws Exception {
    try (Library idle = Libraries.open(store)) {
      checkIn(idle, "image");
      removeAndCollect("image");
      awaitPacks(0);
    }
  }

  @Test
  void idleLibraryDoesNotPinPacksThatItRead() throws Exception {
    try (Library writer = Libraries.open(store)) {
      checkIn(writer, "image");
    }
    try (Library idle = Libraries.open(store)) {
      idle.stats();
      removeAndCollect("image");
      awaitPacks(0);
    }
  }

  @Test
  void deletesCondemnedPacksWhenTheirLastReaderCloses() throws Exception {
    try (Library reader = Libraries.open(store)) {
      checkIn(reader, "kept");
      long keptPacks = packs();
      checkIn(reader, "image");
      long allPacks = packs();
      try (ByteSource _ = reader.openDisk(new ImageReference("kept", 1), 0)) {
        try (ByteSource image = reader.openDisk(new ImageReference("image", 1), 0)) {
          removeAndCollect("image");
          assertThat(packs()).isEqualTo(allPacks);
          assertThat(image.read(0, 1000)).hasSize(1000);
        }
        awaitPacks(keptPacks);
      }
    }
  }
}
