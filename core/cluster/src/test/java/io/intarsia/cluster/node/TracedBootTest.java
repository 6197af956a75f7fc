package io.intarsia.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestBucket;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.boot.BootTrace;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("daemon")
class TracedBootTest {
  private static final int MIB = 1 << 20;
  private static final int SLICES = 16;
  private static final int DISK_BYTES = SLICES * MIB;
  private static final int FRAME_BYTES = 32 << 10;
  private static final ImageReference IMAGE = new ImageReference("image", null);
  private static final BootTrace TRACE = trace();
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private static TestDatabase server;

  @TempDir Path directory = Path.of("");

  private final byte[] disk = new byte[DISK_BYTES];
  private final List<Node> nodes = new ArrayList<>();
  private TestBucket bucket;
  private String database = "";

  /** Every other frame in the second quarter of each MiB. */
  private static BootTrace trace() {
    List<BootTrace.Run> runs = new ArrayList<>();
    for (int start = 0; start < DISK_BYTES; start += MIB) {
      for (int at = MIB / 4; at < MIB / 2; at += 2 * FRAME_BYTES) {
        runs.add(new BootTrace.Run((start + at) / BootTrace.BLOCK_BYTES, 1));
      }
    }
    return new BootTrace(runs);
  }

  @BeforeAll
  static void startDatabase() throws IOException {
    server = new TestDatabase();
  }

  @AfterAll
  static void stopDatabase() throws IOException {
    server.close();
  }

  @BeforeEach
  void checkIn() throws IOException {
    bucket = new TestBucket();
    database = server.create();
    new SplittableRandom(92).nextBytes(disk);
    Path file = Files.write(directory.resolve("disk.raw"), disk);
    StoreOptions options = new StoreOptions(FRAME_BYTES, FRAME_BYTES, 64L * MIB, 1);
    try (ClusterLocation location = new ClusterLocation(settings("writer"));
        Library library = Libraries.create(location, options)) {
      library.checkIn(CheckInRequest.of(file, "image"), Progress.none());
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(Node::close);
    bucket.close();
  }

  private ClusterSettings settings(String host) {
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
        Duration.ofSeconds(30));
  }

  private Node join() throws IOException {
    Node joined = new Node(settings("node" + nodes.size()));
    nodes.add(joined);
    joined.join(LOOPBACK);
    for (Node node : nodes) {
      node.beat();
    }
    return joined;
  }

  private static Library library(Node node) throws IOException {
    return Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess());
  }

  private static void prefetch(Node node) throws IOException, InterruptedException {
    try (Library library = library(node)) {
      LocalServices.of(library).boots().load(IMAGE, TRACE);
    }
  }

  private void boot(Node node) throws IOException {
    try (Library library = library(node);
        ByteSource source = library.openDisk(IMAGE, 0)) {
      for (BootTrace.Run run : TRACE.runs()) {
        int from = (int) run.offset();
        assertThat(source.read(from, BootTrace.BLOCK_BYTES))
            .isEqualTo(Arrays.copyOfRange(disk, from, from + BootTrace.BLOCK_BYTES));
      }
    }
  }

  @Test
  void bucketSendsTracedFramesOnceAndLaterOnlyTheRest() throws Exception {
    Node first = join();
    Node second = join();
    long bytesBefore = bucket.sentBytes();
    int downloadsBefore = bucket.downloads();
    for (Node node : List.of(first, second)) {
      prefetch(node);
      boot(node);
    }
    assertThat(bucket.sentBytes() - bytesBefore).isLessThan(DISK_BYTES / 3);
    assertThat(bucket.downloads() - downloadsBefore).isLessThan(2 * SLICES);

    try (Library library = library(first)) {
      LocalServices.of(library).boots().fetchAll(IMAGE, () -> true);
    }
    assertThat(bucket.sentBytes() - bytesBefore)
        .isBetween((long) DISK_BYTES, DISK_BYTES * 11L / 10);
  }

  /** Without the trace, the second node asks for whole slices, which nobody has. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bootsWithoutBucketFromPeerThatHasOnlyTracedFrames(boolean refuses) throws Exception {
    long bytesBefore = bucket.sentBytes();
    prefetch(join());
    assertThat(bucket.sentBytes() - bytesBefore).isLessThan(DISK_BYTES / 3);
    Node second = join();
    if (refuses) {
      bucket.refuseAll();
    } else {
      bucket.close();
    }
    boot(second);
  }
}
