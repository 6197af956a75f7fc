package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decompressed temporary file survives when gc forces a check-in to abandon its session. */
class CheckInBesideGcTest {
  @TempDir Path temporary;

  @Test
  void retriesACompressedImageAfterConcurrentGc() throws IOException {
    byte[] bytes = Seeded.disk(Seeded.fixed(), 3_000_000);
    Path stored = Files.write(temporary.resolve("stored"), bytes);
    bytes[0] ^= 1;
    Path disk = Files.write(temporary.resolve("disk"), bytes);
    Path compressed = temporary.resolve("disk.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
      out.write(bytes);
    }
    Path store = temporary.resolve("store");
    try (Library library = Libraries.create(store, 16 << 10)) {
      library.checkIn(CheckInRequest.of(stored, "stored"), Progress.none());
    }
    try (Library library = Libraries.open(store);
        Library other = Libraries.open(store)) {
      ConcurrentGc concurrentGc = new ConcurrentGc(other, "stored");
      library.checkIn(CheckInRequest.of(compressed, "packed"), concurrentGc);
      assertThat(concurrentGc.runs()).isEqualTo(2);
      Path out = temporary.resolve("out");
      library.checkOut(
          CheckOutRequest.builder(ImageReference.parse("packed"))
              .file(out)
              .disk(0)
              .verify(true)
              .build(),
          new ByteArrayOutputStream(),
          Progress.none());
      assertThat(Files.mismatch(out, disk)).isEqualTo(-1);
    }
    try (Stream<Path> leftovers = Files.list(store.resolve("tmp"))) {
      assertThat(leftovers).isEmpty();
    }
  }

  /**
   * Removes a version and runs gc after the check-in has stored its data, but before it commits.
   */
  static final class ConcurrentGc implements Progress {
    private final Library other;
    private final String name;
    private boolean isCheckingIn;
    private int runs;

    ConcurrentGc(Library other, String name) {
      this.other = other;
      this.name = name;
    }

    /** Returns the number of check-in attempts. */
    int runs() {
      return runs;
    }

    @Override
    public void begin(String what, long totalBytes) {
      isCheckingIn = what.startsWith("checking in");
    }

    @Override
    public void advance(long bytes) {}

    @Override
    public void end() {
      if (isCheckingIn && ++runs == 1) {
        try {
          other.changeSettings(settings -> settings.withUndeleteDays(0));
          other.remove(ImageReference.parse(name), false);
          other.gc(false, Progress.none());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }
}
