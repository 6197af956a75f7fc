package io.intarsia.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.intarsia.bytes.ByteSource;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestBucket;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemon")
class NodeTest {
  private static final int DISK_BYTES = 24 << 20;
  private static final int RANGE_BYTES = 1 << 20;

  @TempDir Path directory = Path.of("");

  private ClusterSettings settings(TestBucket bucket, String database, String host) {
    return new ClusterSettings(
        bucket.address(),
        true,
        "us-east-1",
        "images",
        "",
        "key",
        "secret",
        null,
        database,
        "intarsia",
        "",
        directory.resolve(host),
        1 << 30,
        Duration.ofSeconds(5));
  }

  private byte[] checkIn(ClusterSettings settings) throws IOException {
    byte[] disk = new byte[DISK_BYTES];
    new SplittableRandom(8840).nextBytes(disk);
    Path file = Files.write(directory.resolve("disk.raw"), disk);
    try (ClusterLocation location = new ClusterLocation(settings);
        Library library = Libraries.create(location, StoreOptions.ofChunkSize(64 << 10))) {
      library.checkIn(CheckInRequest.of(file, "image"), Progress.none());
    }
    return disk;
  }

  private static void join(Node node) throws IOException {
    node.join(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  private static void readAll(StoreBackend location) throws IOException {
    BlobStore blobs = location.blobs();
    for (String pack : blobs.list("packs/")) {
      try (Blob blob = blobs.open(pack)) {
        byte[] range = new byte[RANGE_BYTES];
        for (long at = 0; at < blob.size(); at += RANGE_BYTES) {
          blob.read(at, range, 0, (int) Math.min(RANGE_BYTES, blob.size() - at));
        }
      }
    }
  }

  @Test
  void peersServeEachOtherDuringDatabaseAndBucketOutage() throws Exception {
    TestBucket bucket = new TestBucket();
    TestDatabase server = new TestDatabase();
    List<Node> nodes = new ArrayList<>();
    try {
      String database = server.create();
      byte[] disk = checkIn(settings(bucket, database, "writer"));
      for (int i = 0; i < 4; i++) {
        nodes.add(new Node(settings(bucket, database, "node" + i)));
        join(nodes.getLast());
      }
      for (Node node : nodes) {
        node.beat(); // discovers the nodes that joined later
      }
      long before = bucket.sentBytes();
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<?>> reads = new ArrayList<>();
        for (Node node : nodes.subList(0, 3)) {
          reads.add(
              threads.submit(() -> {
                readAll(node.location());
                return true;
              }));
        }
        for (Future<?> read : reads) {
          read.get();
        }
      }
      long sent = bucket.sentBytes() - before;
      // Alone they would fetch three disks. On a busy machine, slow peers add to the one disk.
      assertTrue(sent < 2 * DISK_BYTES, sent + " bytes for three nodes");

      // the disk's frames, which no cache has, are read once from the bucket
      read(nodes.getFirst(), disk);
      Node fourth = nodes.getLast();
      fourth.askFilters();
      server.close();
      bucket.close();
      long fetched = fourth.traffic().store(); // on behalf of its peers
      read(fourth, disk);
      Node.Traffic traffic = fourth.traffic(); // includes ranges cached on behalf of peers
      assertTrue(traffic.cache() + traffic.peers() >= DISK_BYTES, traffic.toString());
      assertTrue(traffic.peers() > DISK_BYTES / 3, traffic.toString());
      assertEquals(fetched, traffic.store());
      try (Library library = library(fourth)) {
        Path file = directory.resolve("disk.raw");
        ClusterException refused =
            assertThrows(
                ClusterException.class,
                () -> library.checkIn(CheckInRequest.of(file, "other"), Progress.none()));
        assertTrue(String.valueOf(refused.getMessage()).contains("running VMs can read"));
      }
    } finally {
      nodes.forEach(Node::close);
    }
  }

  @Test
  void readsPrefetchedDiskWithoutBucket() throws Exception {
    try (TestBucket bucket = new TestBucket();
        TestDatabase server = new TestDatabase()) {
      String database = server.create();
      byte[] disk = checkIn(settings(bucket, database, "writer"));
      try (Node node = new Node(settings(bucket, database, "node"))) {
        node.join(null);
        try (Library library = library(node)) {
          LocalServices.of(library).boots().fetchAll(ImageReference.parse("image"), () -> true);
        }
        bucket.close();
        read(node, disk);
      }
    }
  }

  private static Library library(Node node) throws IOException {
    return Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess());
  }

  private static void read(Node node, byte[] disk) throws IOException {
    try (Library library = library(node);
        ByteSource source = library.openDisk(ImageReference.parse("image"), 0)) {
      byte[] read = new byte[disk.length];
      source.read(0, read, 0, read.length);
      assertArrayEquals(disk, read);
    }
  }
}
