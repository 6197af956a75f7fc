package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.Library;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemon")
class MaintenanceRequestsTest {
  private static final int VERSIONS = 20;
  private static final int PACKS = 2 * VERSIONS;

  @TempDir Path directory = Path.of("");

  @Test
  void passesOverSmallPacksTakeFewRequestsAndOverlapThem() throws Exception {
    try (TestDatabase server = new TestDatabase();
        GatedCluster cluster = new GatedCluster(server, directory, true)) {
      cluster.run(
          "writer",
          library -> {
            for (int i = 0; i < VERSIONS; i++) {
              cluster.checkIn(library);
            }
          });
      // The walk of the versions uses the host's cache, which verification must bypass.
      int withWalk = 2 * PACKS + VERSIONS;
      assertRequests(cluster, "heal", 2 * PACKS, library -> library.heal(Progress.none()));
      // The verification after a rebuild bypasses that cache too, but skips the parity.
      assertRequests(cluster, "index", 2 * PACKS, library -> library.rebuildIndex(Progress.none()));
      assertRequests(cluster, "repair", withWalk, GatedCluster::repair);
      assertRequests(
          cluster,
          "verify",
          withWalk,
          library -> library.verify(VerifyRequest.full(), Progress.none()));
    }
  }

  /** Runs a command on a new host, while the bucket holds back downloads until it has four. */
  private static void assertRequests(
      GatedCluster cluster, String host, int downloads, IoConsumer<Library> command)
      throws IOException {
    Queue<String> requests = new ConcurrentLinkedQueue<>();
    CountDownLatch inFlight = new CountDownLatch(4);
    AtomicBoolean isSerial = new AtomicBoolean();
    cluster.gate(request -> {
      if (isDownload(request)) {
        inFlight.countDown();
        Waits.untilInterrupted(() -> {
          if (!inFlight.await(20, TimeUnit.SECONDS)) {
            isSerial.set(true);
          }
        });
      }
      return requests.add(request);
    });
    cluster.run(host, command);
    assertThat(isSerial).as("%s downloads one file at a time", host).isFalse();
    assertThat(requests)
        .as(host)
        .filteredOn(MaintenanceRequestsTest::isDownload)
        .hasSize(downloads);
    assertThat(requests)
        .as(host)
        .filteredOn(request -> request.contains("select object, size"))
        .hasSizeLessThan(3 * PACKS);
  }

  private static boolean isDownload(String request) {
    return request.matches("GET /images/(packs|heal)/.*");
  }
}
