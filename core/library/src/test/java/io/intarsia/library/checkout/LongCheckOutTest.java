package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a version is checked out, another one is removed, and gc runs twice. */
class LongCheckOutTest {
  private static final int SIZE = 9 << 20;
  private static final ImageReference KEPT = new ImageReference("kept", 1);

  @TempDir private Path temporary;
  private final Random random = Seeded.fixed();
  private final byte[] disk = Seeded.disk(random, SIZE);
  private Path store = Path.of("");
  private long keptPackBytes;
  private int writes;

  @BeforeEach
  void storeTwoDisks() throws IOException {
    store = temporary.resolve("store");
    Libraries.create(store, 16 << 10).close();
    checkIn("kept", disk);
    keptPackBytes = packBytes();
    checkIn("gone", Seeded.disk(random, SIZE));
  }

  private void checkIn(String name, byte[] bytes) throws IOException {
    try (Library library = Libraries.open(store)) {
      library.checkIn(
          CheckInRequest.of(Files.write(temporary.resolve(name), bytes), name), Progress.none());
    }
  }

  private long packBytes() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    }
  }

  /** Called for each piece that is written. */
  private synchronized void onWrite() throws IOException {
    writes++;
    if (writes == 1) {
      try (Library library = Libraries.open(store)) {
        library.changeSettings(settings -> settings.withUndeleteDays(0));
        library.remove(new ImageReference("gone", 1), false);
        library.gc(false, Progress.none());
      }
      assertThat(packBytes())
          .as("packs held by the running check-out")
          .isGreaterThan(keptPackBytes);
    }
  }

  private void assertFreed() throws IOException {
    try (Library library = Libraries.open(store)) {
      library.gc(false, Progress.none());
    }
    assertThat(packBytes()).isLessThanOrEqualTo(keptPackBytes);
  }

  @Test
  void gcFreesSpaceDuringACheckOutToAStream() throws IOException {
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            try {
              onWrite();
              if (size() == SIZE) {
                assertFreed();
              }
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };
    try (Workspace workspace = new Workspace(store)) {
      CheckOutRequest request = CheckOutRequest.builder(KEPT).verify(true).build();
      new CheckOut(workspace, request, Progress.none(), Duration.ZERO).run(out);
    }
    assertThat(out.toByteArray()).isEqualTo(disk);
  }

  @Test
  void gcFreesSpaceDuringACheckOutToAFile() throws IOException {
    byte[] out = new byte[SIZE];
    try (Workspace workspace = new Workspace(store)) {
      checkOutInWindows(workspace, Duration.ZERO, out);
      assertFreed();
    }
    assertThat(out).isEqualTo(disk);
  }

  @Test
  void overlappingWindowsWriteEverythingOrFail() throws IOException {
    byte[] out = new byte[SIZE];
    try (Workspace workspace = new Workspace(store)) {
      checkOutInWindows(workspace, Duration.ofDays(1), out);
      assertThatThrownBy(() -> checkOutInWindows(workspace, Duration.ofDays(1), new byte[1]))
          .hasCauseInstanceOf(IndexOutOfBoundsException.class);
    }
    assertThat(out).isEqualTo(disk);
  }

  private void checkOutInWindows(Workspace workspace, Duration renewal, byte[] out)
      throws IOException {
    Fingerprint manifest =
        Fingerprint.read(VersionFinder.version(workspace, KEPT).version().manifest(), 0);
    ReadingSession session = new ReadingSession(workspace, manifest, renewal);
    BlockMap map =
        StoredImage.of(workspace.objects(), manifest)
            .disk("kept", 0)
            .manifest()
            .blockMap(object -> session.reader().readObject(object));
    new DiskWriter(session, 50, map, new MemorySink(out), true, Progress.none()).write(_ -> {});
  }

  private final class MemorySink implements DiskSink {
    private final byte[] bytes;

    MemorySink(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public void write(long at, byte[] from, int offset, int length) throws IOException {
      System.arraycopy(from, offset, bytes, (int) at, length);
      onWrite();
    }

    @Override
    public boolean wantsZeros() {
      return false;
    }

    @Override
    public void finish() {}

    @Override
    public void close() {}
  }
}
