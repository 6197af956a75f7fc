package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.Waits;
import io.intarsia.cluster.node.Node;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.session.Session;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemon")
@Tag("slow")
class RecoveryLogTest {
  private static TestDatabase server;

  @TempDir Path directory = Path.of("");
  private GatedCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    server = new TestDatabase();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  @BeforeEach
  void create() throws Exception {
    cluster = new GatedCluster(server, directory, true);
    cluster.run("one", cluster::checkIn);
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private void loseAndRepair() throws IOException {
    server.lose(cluster.database);
    cluster.run("new", GatedCluster::repair);
    cluster.run("new", cluster::assertIntact);
  }

  private static VerifyResult verify(Library library) throws IOException {
    return library.verify(new VerifyRequest(0, false), Progress.none());
  }

  @Test
  void runningAndNewHostsRefuseAnOlderDatabaseUntilItIsRepaired() throws IOException {
    cluster.run(
        "server",
        running -> {
          GatedCluster.write("tokens", "valid").accept(running);
          Path dump = server.dump(cluster.database);
          GatedCluster.write("tokens", "revoked").accept(running);
          server.restore(cluster.database, dump);
          assertThatThrownBy(() -> GatedCluster.tokens(running))
              .hasMessageContaining("intarsia repair");
          assertThatThrownBy(() -> cluster.run("new", GatedCluster::gc))
              .hasMessageContaining("intarsia repair");
          cluster.run("new", GatedCluster::repair);
          assertThat(GatedCluster.tokens(running)).isEqualTo("revoked");
          loseAndRepair();
          cluster.checkIn(running);
        });
  }

  @Test
  void restartedNodeServesWhatWasWrittenJustBeforeTheLossAndResumes() throws Exception {
    try (Node node = new Node(cluster.settings("node"))) {
      node.join(null);
    }
    cluster.run("one", cluster::checkIn);
    server.lose(cluster.database);
    try (Node node = new Node(cluster.settings("node"))) {
      node.join(null);
      try (Library library = cluster.open(node.location())) {
        cluster.assertIntact(library);
        assertThatThrownBy(() -> library.describe(GatedCluster.IMAGE, "text"))
            .hasMessageContaining("intarsia repair");
        cluster.run("one", GatedCluster::repair);
        for (int i = 0; i < 600 && !node.isConnected(); i++) {
          Thread.sleep(50);
        }
        cluster.checkIn(library);
      }
    }
  }

  @Test
  void repairYieldsToOneThatFinishesFirst() throws IOException {
    server.lose(cluster.database);
    FutureTask<Boolean> other =
        new FutureTask<>(() -> {
          cluster.run("other", GatedCluster::repair);
          cluster.run("other", cluster::checkIn);
          return true;
        });
    cluster.gate(request -> {
      if (request.endsWith(".snapshot")) {
        other.run();
      }
      return true;
    });
    cluster.run("one", GatedCluster::repair);
    assertThat(other).succeedsWithin(Duration.ZERO);
    cluster.run("one", cluster::assertIntact);
  }

  @Test
  void sessionSurvivesAFailoverUnlessABlobThatItUsesIsLost() throws IOException {
    try (ClusterLocation one = new ClusterLocation(cluster.settings("one"));
        ClusterLocation other = new ClusterLocation(cluster.settings("other"));
        Session writing = one.coordination().begin();
        Session reusing = other.coordination().begin()) {
      BlobStore writer = one.blobs(writing.name());
      BlobStore reuser = other.blobs(reusing.name());
      Blobs.writeLosable(writer, "search/kept", new byte[1]);
      cluster.sql(GatedCluster.FAILOVER);
      Blobs.writeLosable(writer, "index/lost.idx", new byte[1]);
      reuser.open("index/lost.idx").close();
      cluster.sql(
          "delete from intarsia_blob where key = 'index/lost.idx'; " + GatedCluster.FAILOVER);
      one.collectObjects();
      for (BlobStore blobs : List.of(writer, reuser)) {
        assertThatThrownBy(() -> Blobs.write(blobs, "service/a.json", new byte[1]))
            .hasMessageContaining("lost recent transactions");
      }
    }
  }

  @Test
  void initRefusesTheBucketOfALostDatabase() throws IOException {
    server.lose(cluster.database);
    try (ClusterLocation location = new ClusterLocation(cluster.settings("new"))) {
      assertThatThrownBy(location::prepare).hasMessageContaining("intarsia repair");
      cluster.log().forEach(cluster.bucket.objects::remove);
      assertThatThrownBy(location::prepare).hasMessageContaining("restore a dump");
    }
  }

  @Test
  void describesTheStoreAndTheChangesOfAnOlderRelease() throws IOException {
    cluster.run("one", GatedCluster.write("tokens", "valid"));
    cluster.sql(
        "drop table intarsia_log, intarsia_pending, intarsia_origin; drop function"
            + " intarsia_checked, intarsia_note_change cascade");
    cluster.log().forEach(cluster.bucket.objects::remove);
    Path dump = server.dump(cluster.database);
    cluster.run("one", RecoveryLogTest::verify);
    cluster.sql("delete from intarsia_value where key = 'service/tokens.json'");
    cluster.run("one", cluster::assertIntact);
    server.restore(cluster.database, dump);
    cluster.run("one", GatedCluster::repair);
    cluster.run("one", library -> assertThat(GatedCluster.tokens(library)).isNull());
  }

  @Test
  void retryThatChangesNothingCompletesTheFailedWrite() throws IOException {
    cluster.run("one", GatedCluster.write("tokens", "valid"));
    cluster.run(
        "one",
        library -> {
          ServiceFiles files = LocalServices.of(library).serviceFiles();
          cluster.gate(request -> !request.startsWith("PUT"));
          assertThatThrownBy(() -> files.change("tokens", _ -> null))
              .hasMessageContaining("may not be in the bucket");
          cluster.run("reader", cluster::assertIntact);
          cluster.gate(_ -> true);
          files.change("tokens", _ -> null);
        });
    loseAndRepair();
    cluster.run("one", library -> assertThat(GatedCluster.tokens(library)).isNull());
  }

  @Test
  void removedKeySlotLeavesTheBucket() throws IOException {
    cluster.run(
        "one",
        library -> {
          int slot = library.addKey(Secret.of(TestKeys.hexadecimal(2)));
          List<String> withSlot = cluster.log();
          library.removeKey(slot);
          assertThat(cluster.log()).doesNotContainAnyElementsOf(withSlot);
        });
  }

  @Test
  void olderBucketIsRefusedUntilRepairAndAWrongOneAlways() throws IOException {
    cluster.run("one", GatedCluster.write("tokens", "revoked"));
    cluster.bucket.objects.remove(cluster.log().getLast());
    assertThatThrownBy(() -> cluster.run("one", GatedCluster.write("tokens", "other")))
        .hasMessageContaining("the bucket lacks");
    Map<String, byte[]> objects = Map.copyOf(cluster.bucket.objects);
    cluster.bucket.objects.clear();
    assertThatThrownBy(() -> cluster.run("one", GatedCluster::repair))
        .hasMessageContaining("none of this store's data");
    cluster.bucket.objects.putAll(objects);
    cluster.run("one", GatedCluster::repair);
    loseAndRepair();
    cluster.run("one", library -> assertThat(GatedCluster.tokens(library)).isEqualTo("revoked"));
  }

  @Test
  void packThatWasAbsentDuringRepairAndGcIsUsedWhenItComesBack() throws IOException {
    Map<String, byte[]> objects = cluster.bucket.objects;
    var pack =
        Map.Entry.copyOf(
            objects.entrySet().stream()
                .filter(object -> object.getKey().contains(".pack."))
                .max(Comparator.comparingInt(object -> object.getValue().length))
                .orElseThrow());
    objects.remove(pack.getKey());
    cluster.run(
        "new",
        library ->
            assertThat(library.repair(List.of(), KeySource.NONE, Progress.none()).damaged())
                .isNotEmpty());
    cluster.run("new", GatedCluster::gc);
    objects.put(pack.getKey(), pack.getValue());
    cluster.run("new", GatedCluster::repair);
    cluster.run("new", GatedCluster::gc);
    cluster.run("reader", cluster::assertIntact);
  }

  @Test
  void verifyRewritesAnIncompleteLog() throws IOException {
    cluster.bucket.objects.remove(cluster.log().get(1));
    cluster.run("one", RecoveryLogTest::verify);
    loseAndRepair();
  }

  @Test
  void damagedEntryIsNamedAndNeverApplied() throws IOException {
    String name = cluster.log().getLast();
    byte[] entry = Objects.requireNonNull(cluster.bucket.objects.get(name));
    entry[entry.length / 2] ^= 1;
    assertThatThrownBy(this::loseAndRepair)
        .hasMessageContaining(name.substring("/images/".length()));
  }

  @Test
  void gcRemovesOrphansButNotForeignObjectsOrRunningUploads() throws IOException {
    String pack =
        cluster.bucket.objects.keySet().stream()
            .filter(name -> name.contains(".pack."))
            .findAny()
            .orElseThrow();
    String orphan = pack.replaceFirst(".{16}$", "0".repeat(16));
    String untagged = pack.replaceFirst(".{32}$", "0".repeat(16));
    String foreign = pack.replaceFirst(".{32}$", "0".repeat(32));
    cluster.bucket.objects.putAll(
        Map.of(orphan, new byte[60], untagged, new byte[10], foreign, new byte[5]));
    cluster.run(
        "one",
        library ->
            assertThat(verify(library))
                .returns(2L, VerifyResult::orphanedObjects)
                .returns(70L, VerifyResult::orphanedBytes));
    FutureTask<Boolean> gc =
        new FutureTask<>(() -> {
          cluster.run("other", GatedCluster::gc);
          return true;
        });
    AtomicBoolean isUploaded = new AtomicBoolean();
    cluster.gate(request -> {
      if (isUploaded.getAndSet(request.startsWith("PUT /images/search/"))) {
        gc.run();
      }
      return true;
    });
    try (ClusterLocation location = new ClusterLocation(cluster.settings("one"))) {
      Blobs.writeLosable(location.blobs(), "search/late", new byte[9]);
      assertThat(gc).succeedsWithin(Duration.ZERO);
      location.coordination().sweep();
      assertThat(Blobs.readAll(location.originals(), "search/late", 9)).hasSize(9);
    }
    assertThat(cluster.bucket.objects.keySet()).contains(foreign, untagged).doesNotContain(orphan);
  }

  @Test
  void checkInAddsTwoRequestsAndStatusReportsNone() throws IOException {
    assertThat(cluster.requests("one", cluster::checkIn))
        .filteredOn(request -> request.contains("recovery"))
        .hasSize(2);
    assertThat(cluster.requests("one", GatedCluster.write("jobs/1", "running")))
        .noneMatch(request -> request.contains("recovery"));
    assertThat(cluster.requests("one", Library::list))
        .allMatch(request -> request.startsWith("SQL"));
  }

  @Test
  void logCompactsItselfAndIsReadInParallel() throws IOException {
    cluster.run("one", library -> writeTokens(library, 0, 280));
    List<String> log = cluster.log();
    assertThat(log).hasSizeBetween(10, 40);

    // Only the last entry has to be read by itself.
    CountDownLatch together = new CountDownLatch(8);
    cluster.bucket.gate =
        request -> {
          if (request.startsWith("GET /images/recovery/") && !request.endsWith(log.getLast())) {
            together.countDown();
            return Waits.untilInterrupted(
                () -> assertThat(together.await(1, TimeUnit.MINUTES)).isTrue());
          }
          return true;
        };
    loseAndRepair();
    assertThat(together.getCount()).isZero();
    cluster.run("new", library -> assertThat(GatedCluster.tokens(library)).isEqualTo("text 279"));
  }

  @Test
  void commandFinishesASlowCompactionAfterAFailedOne() throws IOException {
    AtomicBoolean hasFailed = new AtomicBoolean();
    CountDownLatch ending = new CountDownLatch(1);
    cluster.bucket.gate =
        request ->
            !(request.startsWith("PUT ") && request.endsWith(".snapshot"))
                || (hasFailed.get()
                    && Waits.untilInterrupted(() -> {
                      ending.await();
                      Thread.sleep(Duration.ofSeconds(9)); // longer than a first attempt gets
                    }));
    cluster.run("one", library -> writeTokens(library, 0, 280));
    assertThat(cluster.log()).hasSizeGreaterThan(280);

    hasFailed.set(true);
    cluster.run(
        "two",
        library -> {
          writeTokens(library, 280, 530);
          ending.countDown();
        });
    assertThat(cluster.log()).hasSizeLessThan(40);

    cluster.bucket.gate = _ -> true;
    loseAndRepair();
    cluster.run("new", library -> assertThat(GatedCluster.tokens(library)).isEqualTo("text 529"));
  }

  private static void writeTokens(Library library, int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      GatedCluster.write("tokens", "text " + i).accept(library);
    }
  }

  @Test
  void oldDumpNeedsOnlyTheRetainedPacks() throws IOException {
    cluster.run(
        "one",
        library ->
            library.changeSettings(
                old -> new StoreSettings(old.options(), GcPolicy.DEFAULT).withUndeleteDays(0)));
    Path dump = server.dump(cluster.database);
    cluster.run("one", library -> library.remove(new ImageReference(GatedCluster.IMAGE, 1), false));
    cluster.run("one", GatedCluster::gc);
    cluster.sql("update intarsia_deleted set at = at - interval '13 days'");
    cluster.run("one", GatedCluster::gc);
    assertThat(cluster.bucket.objects.keySet())
        .noneMatch(name -> name.contains("/heal/") || name.contains("/index/"));

    server.restore(cluster.database, dump);
    cluster.bucket.objects.keySet().removeAll(Set.copyOf(cluster.log()));
    cluster.run("new", library -> library.repair(List.of(), KeySource.NONE, Progress.none()));
    cluster.run(
        "new",
        library -> assertThat(LibraryServices.of(library).recovery().acceptLostRecords()).isOne());
    cluster.run("one", cluster::assertIntact);
    cluster.run("new", library -> assertThat(verify(library).damaged()).isEmpty());
  }

  @Test
  void newHostAndLogStayCheapAsRecordsAccumulate() throws IOException {
    int before = cluster.requests("first", Library::list).size();
    int records = Boolean.getBoolean("intarsia.long") ? 2000 : 100;
    cluster.run(
        "one",
        library -> {
          for (int i = 0; i < records; i++) {
            library.describe(GatedCluster.IMAGE, "text " + i);
          }
        });
    assertThat(cluster.requests("second", Library::list))
        .hasSizeLessThanOrEqualTo(before + records / 100);
    cluster.run("one", GatedCluster::gc);
    assertThat(cluster.log()).hasSize(2);
  }
}
