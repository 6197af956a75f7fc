package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In an encrypted store, what comes compressed is encrypted too while it waits to be stored. */
class SpooledDiskTest {
  private static final byte[] SECRET = "nobody else may read this".getBytes(StandardCharsets.UTF_8);

  @TempDir Path directory;

  /** What begins, and the files of the store that hold the secret then. */
  private static final class Watch implements Progress {
    private final Path store;
    private final List<String> begun = new ArrayList<>();
    private final List<Path> spooled = new ArrayList<>();
    private final List<Path> readable = new ArrayList<>();

    private Watch(Path store) {
      this.store = store;
    }

    @Override
    public void begin(String what, long totalBytes) {
      begun.add(what);
      try (Stream<Path> files = Files.list(store.resolve("tmp"))) {
        for (Path file : files.filter(each -> each.toString().endsWith("-disk")).toList()) {
          spooled.add(file);
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          if (text.contains(new String(SECRET, StandardCharsets.ISO_8859_1))) {
            readable.add(file);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void advance(long bytes) {}

    @Override
    public void end() {}
  }

  @Test
  void isEncryptedAsTheStoreIs() throws IOException {
    byte[] disk = disk();
    Path packed = directory.resolve("disk.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write(disk);
    }
    Path store = directory.resolve("store");
    Watch watch = new Watch(store);
    Secret key = Secret.of(new byte[32]);
    try (Library library =
        Libraries.createEncrypted(store, StoreOptions.ofChunkSize(64 << 10), key).library()) {
      CheckInResult result = library.checkIn(CheckInRequest.of(packed, "disk"), watch);
      assertThat(watch.begun).contains("checking in disk");
      assertThat(watch.spooled).isNotEmpty();
      assertThat(watch.readable).isEmpty();
      assertThat(result.virtualBytes()).isEqualTo(disk.length);
      assertThat(result.dataBytes()).isLessThan(disk.length / 2);
      assertThat(Files.readAllBytes(checkedOut(library))).isEqualTo(disk);
    }
  }

  /** Zeros in between and at the end, and a length that is a multiple of nothing. */
  private static byte[] disk() {
    Random random = Seeded.fixed();
    byte[] disk = new byte[9_000_001];
    for (int from : new int[] {0, 3_000_000, 5_000_000}) {
      byte[] data = Seeded.disk(random, 1_000_000);
      System.arraycopy(data, 0, disk, from, data.length);
    }
    System.arraycopy(SECRET, 0, disk, 3_100_000, SECRET.length);
    return disk;
  }

  private Path checkedOut(Library library) throws IOException {
    Path out = directory.resolve("out");
    CheckOutRequest request =
        new CheckOutRequest(ImageReference.parse("disk"), out, "raw", 0, true);
    library.checkOut(request, new ByteArrayOutputStream(), Progress.none());
    return out;
  }
}
