package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Polling;
import io.intarsia.cli.Run;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How live images move between nodes. {@link HandOverSimulationTest} adds random failures. */
@Tag("daemon")
@Tag("slow")
class MigrationTest {
  private static TestCluster cluster;

  @TempDir Path home = Path.of("");

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static SimulatedVm start(SimulatedNode host) throws IOException {
    return new SimulatedVm(host, TwoNodes.DISKS);
  }

  private static void awaitOwner(SimulatedNode host) throws IOException {
    Polling.eventually(() ->
        host.liveImagesHere().equals(TwoNodes.DISKS)
            && host.running().library.liveRecords().list().size() == TwoNodes.DISKS.size());
  }

  /** Leaves a VM on the second host whose disks stay on the first. */
  private static SimulatedVm migrateWithoutHandOver(TwoNodes nodes) throws IOException {
    nodes.second.gate = event -> !event.equals("reply LAST_COMMIT");
    SimulatedVm vm = start(nodes.second);
    nodes.write(vm, 1, 1);
    return vm;
  }

  @Test
  void aSecondHostSeesOnlyTheCurrentFirstSectorUntilTheVmHasLeft() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm source = start(nodes.first);
      start(nodes.second).close(); // a canceled migration
      SimulatedVm target = start(nodes.second);
      nodes.write(source, 0, 1);

      assertThat(target.read("vm", 0, 512)).isEqualTo(Arrays.copyOf(nodes.copy("vm"), 512));
      assertThat(nodes.run(nodes.second, "takeover", "vm").err()).contains("in use on host");

      source.close();
      nodes.write(target, 1, 3);
      awaitOwner(nodes.second);
      nodes.first.kill();
      nodes.write(target, 2, 4);
      target.assertHas(nodes.copies);
      assertThat(nodes.second.running().library.versions("web")).hasSize(1);
    }
  }

  @Test
  void aVmThatMayReconnectKeepsItsDisksWhileItsNodeRestarts() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm vm = migrateWithoutHandOver(nodes);
      SimulatedVm twin = start(nodes.first);

      nodes.second.restart();
      nodes.first.restart();

      assertThatThrownBy(() -> nodes.write(twin, 1, 2)).isInstanceOf(AccessDeniedException.class);
      assertThatThrownBy(() -> nodes.first.running().images.open("vm"))
          .hasMessageContaining("in use");
      nodes.write(vm, 2, 3);
      vm.assertHas(nodes.copies);
    }
  }

  @Test
  void aForwardedReadWaitsForTheBucketBeforeTheOwnersDiskServerHasStarted() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      AtomicInteger reads = new AtomicInteger();
      nodes.second.gate =
          event -> {
            reads.addAndGet(event.equals("reply READ") ? 1 : 0);
            return !event.equals("send COMMIT");
          };
      WritableDisk disk = nodes.second.running().disks.open("vm"); // no server in this process
      disk.write(0, nodes.copy("vm"), 0, 1);
      nodes.first.stop();
      nodes.first.loseCache();
      // Once the disk is open, the node may fetch it in the background.
      String data = nodes.dataPack();
      cluster.gateBucket(request -> !request.contains(data) || reads.get() >= 3);
      nodes.first.restart();
      disk.write(0, nodes.copy("vm"), 0, 1); // opens the disk

      assertThat(disk.read(0, nodes.copy("vm").length)).isEqualTo(nodes.copy("vm"));

      assertThat(reads).hasValueGreaterThan(3);
    } finally {
      cluster.gateBucket(_ -> true);
    }
  }

  @Test
  void aFailedHandOverGoesBackToForwardingAndIgnoresReplayedWrites() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm vm = migrateWithoutHandOver(nodes);
      Polling.eventually(
          () -> nodes.second.log.stream().anyMatch(line -> line.contains("cannot move")));
      List<byte[]> earlier = List.copyOf(nodes.first.received);
      nodes.write(vm, 1, 2);

      for (byte[] message : earlier.reversed()) {
        nodes.first.running().answer(message);
      }

      vm.assertHas(nodes.copies);
      assertThat(nodes.first.liveImagesHere()).isEqualTo(TwoNodes.DISKS);
      nodes.second.gate = _ -> true;
      nodes.first.running().disks.awaitHandOvers();
      assertThat(nodes.second.liveImagesHere()).isEqualTo(TwoNodes.DISKS);
      vm.assertHas(nodes.copies);
    }
  }

  @Test
  void aVmMigratesAgainWhileItsHandOverIsStuck() throws Exception {
    CountDownLatch stuck = new CountDownLatch(1);
    CompletableFuture<Boolean> outageEnds = new CompletableFuture<>();
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      nodes.second.gate =
          event -> {
            if (!event.equals("reply COMMIT")) {
              return true;
            }
            stuck.countDown();
            return outageEnds.join();
          };
      SimulatedVm source = start(nodes.second);
      nodes.write(source, 1, 1);
      stuck.await();
      SimulatedVm target = start(nodes.first);

      source.close();

      nodes.write(target, 2, 2);
      outageEnds.complete(true);
      target.assertHas(nodes.copies);
    } finally {
      outageEnds.complete(true);
    }
  }

  @Test
  void anIdleVmMigratesTwiceWithoutTheDatabase() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm source = start(nodes.first);
      SimulatedVm target = start(nodes.second);
      source.assertHas(nodes.copies);
      nodes.first.gate = event -> !event.startsWith("SQL ");
      nodes.second.gate = nodes.first.gate;
      source.close();
      Polling.eventually(
          () -> nodes.second.log.stream().anyMatch(line -> line.contains("cannot move")));

      SimulatedVm back = start(nodes.first);
      target.close();
      assertThat(nodes.first.received)
          .noneMatch(
              message -> new String(message, StandardCharsets.ISO_8859_1).contains("LAST_COMMIT"));
      back.assertHas(nodes.copies);
      nodes.first.gate = _ -> true; // a flush needs the database
      nodes.write(back, 1, 1);
      back.assertHas(nodes.copies);
    }
  }

  @Test
  void aMigrationIsRefusedIfOnlyTheDatabaseKnowsWhereTheDiskIs() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm vm = migrateWithoutHandOver(nodes);
      Polling.eventually(
          () -> nodes.second.log.stream().anyMatch(line -> line.endsWith(": refused by the test")));
      nodes.first.gate = event -> !event.startsWith("SQL ");

      assertThatThrownBy(() -> start(nodes.first)).hasMessageContaining("middle of a move");
      vm.assertHas(nodes.copies);
      nodes.first.gate = _ -> true; // a flush needs the database
      nodes.write(vm, 2, 2);
    }
  }

  @Test
  void takeoverWaitsForAHandOverThatIsUnderWay() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm vm = migrateWithoutHandOver(nodes);
      nodes.second.gate =
          event ->
              !event.equals("reply LAST_COMMIT")
                  || nodes.first.received.stream()
                      .anyMatch(message ->
                          new String(message, StandardCharsets.ISO_8859_1).contains("SURRENDER"));

      Run takeover = nodes.run(nodes.second, "takeover", "vm");

      assertThat(takeover.status()).as(takeover.err()).isZero();
      assertThat(nodes.second.liveImagesHere()).contains("vm");
      vm.assertHas(nodes.copies);
    }
  }

  @Test
  void takeoverFromARunningNodeLosesNothingAndLeavesNothing() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      nodes.first.running().images.resize("data", 1 << 20);
      try (SimulatedVm vm = start(nodes.first)) {
        vm.write("vm", 1, 1, nodes.copy("vm"));
      }

      for (String disk : TwoNodes.DISKS) {
        Run takeover = nodes.run(nodes.second, "takeover", disk);
        assertThat(takeover.status()).as(takeover.err()).isZero();
      }

      awaitOwner(nodes.second);
      assertThat(nodes.second.running().images.find("data").virtualBytes()).isEqualTo(1 << 20);
      start(nodes.second).assertHas(nodes.copies);
    }
  }

  @Test
  void takeoverFromAWriterThatDiedKeepsWhatItForwarded() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      migrateWithoutHandOver(nodes);
      assertThat(nodes.run(nodes.first, "takeover", "vm").err()).contains("in use on host");
      nodes.declareDead(nodes.second);
      assertThatThrownBy(() -> start(nodes.first)).hasMessageContaining("takeover");

      for (String disk : TwoNodes.DISKS) {
        Run takeover = nodes.run(nodes.first, "takeover", disk);
        assertThat(takeover.status()).as(takeover.err()).isZero();
      }

      start(nodes.first).assertHas(nodes.copies);
    }
  }

  @Test
  void aVmStartsWithoutItsStoppedHostOnlyIfAllWasCommitted() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      for (String disk : TwoNodes.DISKS) { // as two VMs
        try (SimulatedVm vm = new SimulatedVm(nodes.first, List.of(disk))) {
          vm.write(disk, 1, 1, nodes.copy(disk));
        }
      }
      nodes.first.running().images.commitPrivately(List.of("vm"));
      nodes.first.shutDown();
      nodes.expireLeases(nodes.first);

      new SimulatedVm(nodes.second, List.of("vm")).assertHas(nodes.copies);
      assertThatThrownBy(() -> new SimulatedVm(nodes.second, List.of("data")))
          .hasMessageContaining("not responding");
    }
  }

  private static void awaitGroups(SimulatedNode host, List<List<String>> groups)
      throws IOException {
    Polling.eventually(() ->
        host.running().library.liveRecords().groups().stream()
            .map(group -> group.stream().map(LiveRecord::name).toList())
            .toList()
            .equals(groups));
  }

  @Test
  void aVmResumesFromOneInstantAfterACommitOfOneDisk() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm vm = start(nodes.first);
      awaitGroups(nodes.second, List.of(TwoNodes.DISKS));
      nodes.write(vm, 1, 1);
      nodes.first.running().images.commit("data", "saved", null, Progress.none());
      vm.put("vm", SimulatedVm.BLOCK_BYTES, SimulatedVm.block(2), false); // never flushed
      nodes.declareDead(nodes.first);

      Run takeover = nodes.run(nodes.second, "takeover", "vm");

      assertThat(takeover.err()).contains("'data' belongs to the same VM");
      assertThat(nodes.second.liveImagesHere()).isEqualTo(TwoNodes.DISKS);
      start(nodes.second).assertHas(nodes.copies);
    }
  }

  @Test
  void aDiskMovesAloneOnlyAfterItsVmHasDoneWithoutTheOther() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      try (SimulatedVm vm = start(nodes.first)) {
        nodes.write(vm, 1, 1);
        awaitGroups(nodes.second, List.of(TwoNodes.DISKS));
      }

      new SimulatedVm(nodes.second, List.of("vm")).assertHas(nodes.copies);

      Polling.eventually(() -> nodes.second.liveImagesHere().equals(List.of("vm")));
      assertThat(nodes.second.running().library.liveRecords().groups()).isEmpty();
      assertThat(nodes.first.running().images.find("data").writtenBytes()).isZero();
    }
  }

  @Test
  void noGroupIsRecordedWhileAnOlderNodeIsListed() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      // An earlier release has renewed a row that this one had written.
      nodes.sql(
          """
          insert into intarsia_node (id, address, state, version, cache_bytes, until, record_version, record_version_until)
          values (7, 'old', 'active', '', 0, now() - interval '1 hour', 99, now() - interval '2 hours')
          """);
      start(nodes.first);
      Polling.eventually(() ->
          nodes.first.log.stream()
              .anyMatch(line -> line.contains("older release is listed for old;")));
      assertThat(nodes.first.running().library.liveRecords().groups()).isEmpty();

      nodes.sql("delete from intarsia_node where id = 7");

      awaitGroups(nodes.first, List.of(TwoNodes.DISKS));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "PUT"})
  void noRequestIsHeldWhileTheBucketRefuses(String refused) throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm source = start(nodes.first);
      SimulatedVm target = start(nodes.second);
      awaitGroups(nodes.first, List.of(TwoNodes.DISKS));
      source.assertHas(nodes.copies);
      nodes.first.running().images.commitPrivately(TwoNodes.DISKS);
      nodes.second.running().images.openBase("vm").close();
      cluster.gateBucket(request -> !request.contains(refused));
      source.close();
      Polling.eventually(() -> {
        target.assertHas(nodes.copies);
        return nodes.second.log.stream().anyMatch(line -> line.contains("cannot use the store"));
      });
      assertThat(nodes.first.received)
          .noneMatch(
              message -> new String(message, StandardCharsets.ISO_8859_1).contains("LAST_COMMIT"));

      cluster.gateBucket(_ -> true);

      awaitOwner(nodes.second);
    } finally {
      cluster.gateBucket(_ -> true);
    }
  }
}
