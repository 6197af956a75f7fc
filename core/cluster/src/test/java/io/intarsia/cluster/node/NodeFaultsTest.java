package io.intarsia.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.intarsia.bytes.ByteSource;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.GatedDriver;
import io.intarsia.cluster.TestBucket;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.peer.net.PeerCalls;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.view.DiskSession;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("daemon")
class NodeFaultsTest {
  private static final int DISK_BYTES = 3 << 20;

  @TempDir static Path directory = Path.of("");

  private static TestDatabase server;
  private static TestBucket bucket;
  private static String database = "";
  private static final byte[] DISK = new byte[DISK_BYTES];

  @BeforeAll
  static void checkIn() throws IOException {
    server = new TestDatabase();
    bucket = new TestBucket();
    database = server.create();
    new Random(3).nextBytes(DISK);
    Path file = Files.write(directory.resolve("disk.raw"), DISK);
    try (ClusterLocation location = new ClusterLocation(settings("writer"));
        Library library = Libraries.create(location, StoreOptions.ofChunkSize(64 << 10))) {
      library.checkIn(CheckInRequest.of(file, "image"), Progress.none());
    }
  }

  @AfterAll
  static void stop() throws IOException {
    bucket.close();
    server.close();
  }

  private static ClusterSettings settings(String host) {
    return settings(host, database);
  }

  private static ClusterSettings settings(String host, String url) {
    return new ClusterSettings(
        bucket.address(),
        true,
        "us-east-1",
        "images",
        "",
        "key",
        "secret",
        null,
        url,
        "intarsia",
        "",
        directory.resolve(host),
        1 << 30,
        Duration.ofSeconds(5));
  }

  /** Release 0.6.0 sends 5 statements for a heartbeat and 13 for a refresh, not counting BEGIN. */
  @Test
  void idleMinuteNeedsNoMoreStatementsThanWithoutRecoveryLog() throws Exception {
    try (GatedDriver driver = new GatedDriver(database);
        Node node = new Node(settings("counted", driver.url()))) {
      node.renew();
      List<String> statements = new CopyOnWriteArrayList<>();
      driver.gate = statements::add;
      for (int beat = 0; beat < 8; beat++) {
        node.beat();
      }
      node.renew();
      node.completeLog();
      assertTrue(statements.size() <= 8 * 5 + 13, statements.toString());
    }
  }

  /** The database fails between two requests of a reader, and before the mirror's next refresh. */
  @ParameterizedTest
  @ValueSource(strings = {"exists", "read", "list", "listEnd"})
  void outageHidesNoRecordThatWasSeen(String request) throws Exception {
    try (GatedDriver driver = new GatedDriver(database);
        Node node = new Node(settings(request, driver.url()));
        ClusterLocation writer = new ClusterLocation(settings("writer"));
        Library library = Libraries.open(writer, KeySource.NONE, Principal.ofProcess())) {
      node.renew();
      Path file = Files.write(directory.resolve("small.raw"), new byte[4096]);
      library.checkIn(CheckInRequest.of(file, request + "-1"), Progress.none());
      library.checkIn(CheckInRequest.of(file, request + "-2"), Progress.none());
      List<String> keys = writer.blobs().list(RecordFile.PREFIX);
      BlobStore blobs = node.location().blobs();
      switch (request) {
        case "exists" -> assertTrue(blobs.exists(keys.getLast()));
        case "read" -> blobs.open(keys.getLast()).close();
        case "list" -> assertEquals(keys, blobs.list(RecordFile.PREFIX));
        default -> assertEquals(keys.getLast(), blobs.listEnd(RecordFile.PREFIX).getLast());
      }

      driver.gate = _ -> false;
      assertThrows(IOException.class, node::beat);
      assertEquals(keys, blobs.list(RecordFile.PREFIX));
      for (String key : keys) {
        assertTrue(blobs.exists(key), key);
        assertArrayEquals(
            Blobs.readAll(writer.blobs(), key, 1 << 20), Blobs.readAll(blobs, key, 1 << 20));
      }
    }
  }

  private static Node join(String host) throws IOException {
    Node node = new Node(settings(host));
    node.join(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return node;
  }

  private static void read(Node node) throws IOException {
    try (Library library = Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess());
        ByteSource source = library.openDisk(ImageReference.parse("image"), 0)) {
      byte[] read = new byte[DISK_BYTES];
      source.read(0, read, 0, read.length);
      assertArrayEquals(DISK, read);
    }
  }

  /** Ranges that were corrupted in transit have a valid checksum in the cache. */
  @Test
  void refetchesCorruptCachedRangesFromBucketOnce() throws IOException {
    Path cache = directory.resolve("reader").resolve("cache");
    try (Node node = join("reader")) {
      read(node);
    }
    List<ObjectRange> names = new ArrayList<>();
    RangeCache corrupted = new RangeCache(cache, 1 << 30);
    corrupted.list(names::add);
    int corruptBytes = 0;
    for (ObjectRange slice : names) {
      if (corrupted.known(slice) != null) {
        corrupted.add(slice.object(), slice.position(), new byte[slice.length()]);
        corruptBytes += slice.length();
      }
    }
    assertTrue(corruptBytes > DISK_BYTES / 2, names.toString());
    try (Node node = join("reader")) {
      read(node);
      assertTrue(node.traffic().store() >= corruptBytes, node.traffic().toString());
    }
    try (Node node = join("reader")) {
      read(node);
      assertEquals(0, node.traffic().store());
    }
  }

  /** Without the index, cached data cannot be located during a bucket outage. */
  @Test
  void idleNodeCachesIndex() throws IOException {
    List<String> names = new ArrayList<>();
    try (Node node = join("idle")) {
      new KeptData((NodeLocation) node.location(), new DiskSession().openDisks(), _ -> {}).update();
      new RangeCache(directory.resolve("idle").resolve("cache"), 1 << 30)
          .list(slice -> names.add(slice.name()));
      for (String key : node.location().blobs().list("index/")) {
        String prefix = key.replace('/', '-');
        assertTrue(names.stream().anyMatch(name -> name.startsWith(prefix)), names.toString());
      }
    }
  }

  @Test
  void rejectsSecondNodeInSameDirectory() throws IOException {
    try (Node _ = join("busy")) {
      ClusterException refused = assertThrows(ClusterException.class, () -> join("busy"));
      assertTrue(String.valueOf(refused.getMessage()).contains("another node is using"));
    }
    join("busy").close();
  }

  private static String state(Node node, String address) throws IOException {
    return node.nodes().stream()
        .filter(row -> row.address().equals(address))
        .map(StoreNode::state)
        .findFirst()
        .orElse("");
  }

  @Test
  void refusesANodeThatIsTooOld() throws Exception {
    List<String> warnings = new CopyOnWriteArrayList<>();
    try (ClusterLocation location = new ClusterLocation(settings("writer"));
        Node node = new Node(settings("upgraded"), warnings::add)) {
      NodeRows rows = new NodeRows(location.parts().database());
      rows.renew(
          new NodeRows.Row(8, NodeRows.Row.NODE, "127.0.0.1:1", NodeRows.Row.ACTIVE, "1", 0));
      try {
        try (Connection connection = DriverManager.getConnection(database, "intarsia", "");
            Statement sql = connection.createStatement()) {
          sql.execute("update intarsia_node set record_version_until = null where id = 8");
        }
        node.join(null);
        node.beat();

        String refusal = "the node 127.0.0.1:1 runs a release before 0.8.0; upgrade it";
        assertThat(warnings).containsOnlyOnce(refusal);
        PeerCalls calls = new PeerCalls(rows::list, () -> new byte[32]);
        assertThatThrownBy(() -> calls.call("8", new byte[0], Duration.ofSeconds(1)))
            .isInstanceOf(NodeCalls.NoNodeException.class)
            .hasMessage(refusal);
      } finally {
        rows.remove(8);
      }
    }
  }

  /** Other nodes learn of the failure long before the node's row expires. */
  @Test
  void reportsUnreachablePeerToAllNodes() throws Exception {
    String deadAddress;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      deadAddress = "127.0.0.1:" + free.getLocalPort();
    }
    try (Node first = join("first");
        Node second = join("second");
        ClusterLocation location = new ClusterLocation(settings("writer"))) {
      StoreNode row = first.nodes().getFirst();
      new NodeRows(location.parts().database())
          .renew(new NodeRows.Row(7, row.kind(), deadAddress, row.state(), "1", 0));
      assertEquals(NodeRows.Row.ACTIVE, state(second, deadAddress));
      first.beat();
      first.askFilters();
      for (int i = 0; i < 100 && state(second, deadAddress).equals(NodeRows.Row.ACTIVE); i++) {
        Thread.sleep(50);
      }
      assertEquals(NodeRows.Row.UNREACHABLE, state(second, deadAddress));
      assertEquals(NodeRows.Row.ACTIVE, state(second, first.address()));
    }
  }
}
