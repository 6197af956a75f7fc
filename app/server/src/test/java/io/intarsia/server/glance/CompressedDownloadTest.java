package io.intarsia.server.glance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.library.Libraries;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.CacheLimit;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A qcow2 file with zlib clusters is rebuilt once, and then comes from the read cache. */
@Tag("slow")
class CompressedDownloadTest {
  private static final String OWNER = "p1:member";
  private static final String QCOW2 = "{\"disk_format\":\"qcow2\"}";
  private static final int PAGE_BYTES = 1 << 20;

  /** Three pages. */
  private static byte[] file = {};

  @TempDir Path store = Path.of("");

  @BeforeAll
  static void compress(@TempDir Path directory) throws Exception {
    file = ImageFiles.make(directory, 5 << 19, "qemu-img convert -c -O qcow2 disk out");
  }

  private static HttpResponse<byte[]> get(Cloud cloud, String token, String id, String... headers)
      throws IOException {
    return cloud.send(
        token, "GET", "/image/v2/images/" + id + "/file", "x/y", new byte[0], headers);
  }

  private static long bytesRebuiltBy(IoAction action) throws IOException {
    long before = WorkCounter.REBUILT_BYTES.total();
    action.run();
    return WorkCounter.REBUILT_BYTES.total() - before;
  }

  private static long bytesRebuiltByDownload(Cloud cloud, String id) throws IOException {
    return bytesRebuiltBy(() -> assertThat(get(cloud, OWNER, id).body()).isEqualTo(file));
  }

  private List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.list(store.resolve(CacheDirectory.NAME))) {
      return files
          .filter(path -> path.toString().matches(".*/\\w{16}[89a-f]\\w{7}-[^/]*"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsVerifiedPagesUntilTheImageIsGone(boolean isEncrypted) throws IOException {
    try (Cloud cloud =
        isEncrypted
            ? new Cloud(
                Libraries.createEncrypted(
                        store, StoreOptions.DEFAULT, Secret.of(TestKeys.hexadecimal(2)))
                    .library())
            : new Cloud(store)) {
      String id = cloud.image(OWNER, QCOW2, file);
      assertThat(bytesRebuiltByDownload(cloud, id)).isEqualTo(file.length);
      cloud.library.gc(false, Progress.none());
      assertThat(bytesRebuiltByDownload(cloud, id)).isZero();
      assertThat(get(cloud, "p2:member", id).statusCode()).isEqualTo(404);

      List<Path> pages = pages();
      String data = new String(file, PAGE_BYTES, 100, ISO_8859_1);
      assertThat(Files.readString(pages.get(1), ISO_8859_1).contains(data)).isEqualTo(!isEncrypted);

      Files.write(pages.get(1), Files.readAllBytes(pages.get(0)));
      assertThat(bytesRebuiltByDownload(cloud, id)).isEqualTo(PAGE_BYTES);
      assertThat(pages()).isEqualTo(pages);

      cloud.library.changeSettings(settings -> settings.withUndeleteDays(0));
      assertThat(cloud.status(OWNER, "DELETE", "images/" + id, "")).isEqualTo(204);
      cloud.library.gc(false, Progress.none());
      assertThat(pages()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {CacheLimit.AUTOMATIC, 3 * PAGE_BYTES / 2, CacheLimit.OFF})
  void concurrentDownloadsShareTheWork(long cacheSize) throws Exception {
    try (Cloud cloud = new Cloud(store);
        ExecutorService hosts = Executors.newVirtualThreadPerTaskExecutor()) {
      CacheDirectory cache = new CacheDirectory(store);
      cache.changeSetting(cacheSize);
      String id = cloud.image(OWNER, QCOW2, file);
      Callable<byte[]> download = () -> get(cloud, OWNER, id).body();
      long before = WorkCounter.REBUILT_BYTES.total();

      for (Future<byte[]> result : hosts.invokeAll(Collections.nCopies(4, download))) {
        assertThat(result.get()).isEqualTo(file);
      }

      assertThat(WorkCounter.REBUILT_BYTES.total() - before).isEqualTo(file.length);
      assertThat(cache.countBytes()).isLessThanOrEqualTo(cache.limitBytes());
    }
  }

  @Test
  void aRangeRebuildsOnlyItsPages() throws IOException {
    try (Cloud cloud = new Cloud(store)) {
      String id = cloud.image(OWNER, QCOW2, file);
      IoAction range =
          () ->
              assertThat(get(cloud, OWNER, id, "Range", "bytes=1000001-1100000").body())
                  .isEqualTo(Arrays.copyOfRange(file, 1_000_001, 1_100_001));

      assertThat(bytesRebuiltBy(range)).isEqualTo(2 * PAGE_BYTES);
      assertThat(bytesRebuiltBy(range)).isZero();
    }
  }
}
