package io.intarsia.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemon")
class KeptDataTest {
  private static final int DISK_BYTES = 6 << 20;
  private static TestCluster cluster;

  @TempDir Path home = Path.of("");
  private final byte[] disk = new byte[DISK_BYTES];
  private final SplittableRandom random = new SplittableRandom(1);

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static Secret secret() throws IOException {
    return Secret.of("0123456789abcdef".repeat(4).getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * An encrypted store, and a node whose VM runs from a version that has deltas and was removed.
   */
  private final class Hosts implements AutoCloseable {
    final ClusterLocation location;
    final Library writer;
    final Node node;
    final Library library;
    final ByteSource vm;
    final KeptData kept;

    Hosts(long cacheBytes) throws IOException {
      String store = cluster.create();
      location = new ClusterLocation(settings(store, "writer"));
      writer =
          Libraries.createEncrypted(location, StoreOptions.ofChunkSize(64 << 10), secret())
              .library();
      random.nextBytes(disk);
      checkIn("web", disk);
      for (int at = 0; at < disk.length; at += 50_000) {
        disk[at]++;
      }
      String id = checkIn("web", disk);
      LibraryServices.of(writer)
          .liveRecords()
          .create("vm", new ImageReference("web", 2), null, null, (_, _, _) -> {});
      writer.remove(new ImageReference("web", 2), false);
      node = new Node(settings(store, "node").withCacheBytes(cacheBytes));
      node.join(null);
      library = Libraries.open(node.location(), KeptDataTest::secret, Principal.ofProcess());
      vm = OpenDisk.forRunningVm(library.openDisk(id, 0));
      kept =
          new KeptData(
              (NodeLocation) node.location(),
              LocalServices.of(library).boots().openDisks(),
              _ -> {});
    }

    String checkIn(String name, byte[] bytes) throws IOException {
      return writer
          .checkIn(
              CheckInRequest.of(Files.write(home.resolve("disk.raw"), bytes), name),
              Progress.none())
          .id();
    }

    /** This also brings the index of the VM's session, and the node's mirror, up to date. */
    void readAnotherImage(int bytes) throws IOException {
      byte[] other = new byte[bytes];
      random.nextBytes(other);
      try (ByteSource source = library.openDisk(checkIn("other", other), 0)) {
        for (int at = bytes - 1; at > 0; at -= 1 << 20) {
          source.read(at, 1);
        }
      }
      node.renew();
    }

    void assertNeedsNoBucket() throws IOException {
      assertThat(kept.state()).isEqualTo("complete");
      long before = cluster.sentBytes();
      assertThat(vm.read(0, DISK_BYTES)).isEqualTo(disk);
      assertThat(cluster.sentBytes()).isEqualTo(before);
    }

    @Override
    public void close() throws IOException {
      try (location;
          writer;
          node;
          library) {
        vm.close();
      }
    }
  }

  private ClusterSettings settings(String store, String host) throws IOException {
    return ClusterSettings.read(cluster.host(store, home.resolve(host)), Map.of(), _ -> {});
  }

  @Test
  void keepsADiskWhileOtherDataPassesThroughTheCache() throws IOException {
    try (Hosts hosts = new Hosts(2 * DISK_BYTES)) {
      assertThat(hosts.kept.state()).isEqualTo("fetching");
      hosts.kept.update();
      hosts.readAnotherImage(3 * DISK_BYTES);
      hosts.kept.update();
      hosts.assertNeedsNoBucket();
    }
  }

  @Test
  void followsRewrittenPacksAndRefetchesWhatIsLost() throws IOException {
    try (Hosts hosts = new Hosts(1 << 30)) {
      hosts.kept.update();
      hosts.writer.rotateKey();
      hosts.writer.reencrypt(Progress.none());
      hosts.node.renew();
      hosts.kept.findMovedDisks();
      assertThat(hosts.kept.state()).isEqualTo("fetching");
      hosts.kept.update();
      FileTrees.delete(home.resolve("node/local/cache"));
      hosts.kept.renewPins();
      assertThat(hosts.kept.state()).isEqualTo("fetching");
      hosts.kept.update();
      hosts.assertNeedsNoBucket();
    }
  }

  @Test
  void stopsDownloadingIfTheCacheIsTooSmall() throws IOException {
    try (Hosts hosts = new Hosts(DISK_BYTES)) {
      hosts.kept.update();
      long before = cluster.sentBytes();
      hosts.kept.renewPins();
      hosts.kept.update();
      assertThat(hosts.kept.state()).isEqualTo("too-large");
      assertThat(cluster.sentBytes()).isEqualTo(before);
    }
  }
}
