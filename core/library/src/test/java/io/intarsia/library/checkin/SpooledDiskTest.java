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
import io.intarsia.testing.TestKeys;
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

/** In an encrypted store, a decompressed image is also encrypted while it is spooled. */
class SpooledDiskTest {
  private static final byte[] SECRET = "nobody else may read this".getBytes(StandardCharsets.UTF_8);

  @TempDir Path directory;

  /** Records each phase, and the spool files that contain the secret when it begins. */
  private static final class SpoolWatcher implements Progress {
    private final Path store;
    private final List<String> phases = new ArrayList<>();
    private final List<Path> spooled = new ArrayList<>();
    private final List<Path> plaintext = new ArrayList<>();

    private SpoolWatcher(Path store) {
      this.store = store;
    }

    @Override
    public void begin(String what, long totalBytes) {
      phases.add(what);
      try (Stream<Path> files = Files.list(store.resolve("tmp"))) {
        for (Path file : files.filter(each -> each.toString().endsWith("-disk")).toList()) {
          spooled.add(file);
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          if (text.contains(new String(SECRET, StandardCharsets.ISO_8859_1))) {
            plaintext.add(file);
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
  void encryptsTheSpoolFileInAnEncryptedStore() throws IOException {
    byte[] disk = disk();
    Path compressed = directory.resolve("disk.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
      out.write(disk);
    }
    Path store = directory.resolve("store");
    SpoolWatcher watcher = new SpoolWatcher(store);
    Secret key = Secret.of(TestKeys.hexadecimal(1));
    try (Library library =
        Libraries.createEncrypted(store, StoreOptions.ofChunkSize(64 << 10), key).library()) {
      CheckInResult result = library.checkIn(CheckInRequest.of(compressed, "disk"), watcher);
      assertThat(watcher.phases).contains("checking in disk");
      assertThat(watcher.spooled).isNotEmpty();
      assertThat(watcher.plaintext).isEmpty();
      assertThat(result.virtualBytes()).isEqualTo(disk.length);
      assertThat(result.dataBytes()).isLessThan(disk.length / 2);
      assertThat(Files.readAllBytes(checkedOut(library))).isEqualTo(disk);
    }
  }

  /** Returns a disk of unaligned size, with zeros in the middle and at the end. */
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
        CheckOutRequest.builder(ImageReference.parse("disk"))
            .file(out)
            .disk(0)
            .verify(true)
            .build();
    library.checkOut(request, new ByteArrayOutputStream(), Progress.none());
    return out;
  }
}
