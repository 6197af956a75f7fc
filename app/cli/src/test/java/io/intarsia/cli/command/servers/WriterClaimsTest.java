package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.Polling;
import io.intarsia.cluster.TestCluster;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService.DiscardRequest;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which client gets a disk when there are several, or when a node cannot be asked. */
@Tag("daemon")
@Tag("slow")
class WriterClaimsTest {
  private static final Duration NEVER = Duration.ofHours(1);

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

  @Test
  void aWaitingWriteEndsWithItsConnectionOrWhenTheOtherHostWrites() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home, NEVER)) {
      SimulatedVm source = start(nodes.first);
      SimulatedVm killed = start(nodes.second);
      killed.issueWrites("vm", 1, 20); // more than the server reads
      killed.kill();
      Polling.eventually(
          () -> nodes.second.log.stream().anyMatch(line -> line.contains("dropped a waiting")));
      killed.close();

      SimulatedVm frozen = start(nodes.second);
      frozen.issueWrites("vm", 2, 1);
      nodes.write(source, 2, 2);
      assertThatThrownBy(() -> frozen.awaitWrite("vm")).isInstanceOf(AccessDeniedException.class);

      SimulatedVm target = start(nodes.second);
      source.close();
      target.assertHas(nodes.copies);
    }
  }

  @Test
  void aRefusedCopyLosesAllItsDisksForGood() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home);
        SimulatedNode third = nodes.addNode("third")) {
      SimulatedVm source = start(nodes.first);
      SimulatedVm copy = start(third);
      assertThatThrownBy(() -> start(nodes.second)).hasMessageContaining("already waiting");
      assertThatThrownBy(() -> start(third)).hasMessageContaining("already waiting");

      assertThatThrownBy(() -> copy.read("vm", 512, 512)).isInstanceOf(AccessDeniedException.class);
      assertThat(third.log).anyMatch(line -> line.contains("running twice"));
      SimulatedVm target = start(third);
      source.close();
      nodes.write(target, 1, 1);

      assertThatThrownBy(() -> nodes.write(copy, 1, 2)).isInstanceOf(AccessDeniedException.class);
      third.restart();
      assertThatThrownBy(() -> nodes.write(copy, 1, 2)).hasMessageContaining("lost its claim");
      target.assertHas(nodes.copies);
    }
  }

  @Test
  void aVmThatHasMigratedKeepsItsPlaceBeforeItAsksAgain() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home, NEVER)) {
      SimulatedVm source = start(nodes.first);
      nodes.second.gate = event -> !event.equals("send ACQUIRE");
      SimulatedVm vm = start(nodes.second);
      source.close();

      SimulatedVm next = start(nodes.first);
      next.issueWrites("vm", 1, 1);
      nodes.second.gate = _ -> true;
      nodes.write(vm, 1, 1);

      assertThatThrownBy(() -> next.awaitWrite("vm")).isInstanceOf(AccessDeniedException.class);
      vm.assertHas(nodes.copies);
    }
  }

  @Test
  void aDiskThatMayReconnectIsInUse() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      start(nodes.first);
      nodes.first.restart();
      LiveImages images = nodes.first.running().images;

      assertThat(images.find("vm").usedBy()).contains("may reconnect");
      assertThatThrownBy(() -> images.discard("vm")).hasMessageContaining("--force");
      assertThatThrownBy(() -> images.resize("vm", 1 << 30)).hasMessageContaining("may reconnect");
      assertThatThrownBy(() -> images.open("vm")).hasMessageContaining("may reconnect");
      images.discard(new DiscardRequest("data", /* force= */ true));

      nodes.first.shutDown();
      nodes.expireLeases(nodes.first);
      assertThatThrownBy(() -> new SimulatedVm(nodes.second, TwoNodes.DISKS.subList(1, 2)))
          .hasMessageContaining("intarsia takeover vm");
    }
  }

  @Test
  void aNodeWithoutTheDatabaseIsAskedAndItsLastReportIsVoid() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      start(nodes.first).close();
      Polling.eventually(() -> !nodes.second.running().images.find("vm").mayHaveWrites());
      nodes.first.gate = event -> !event.startsWith("SQL ");
      start(nodes.first).put("vm", 0, SimulatedVm.block(1), false); // a flush would wait
      nodes.expireLeases(nodes.first);

      assertThat(nodes.run(nodes.second, "takeover", "vm").err()).contains("in use on host");

      nodes.first.stop();
      assertThat(nodes.second.running().images.find("vm").knownBytes()).isNull();
      assertThatThrownBy(() -> start(nodes.second)).hasMessageContaining("not responding");
    }
  }

  @Test
  void aWaitingVmTakesCommittedDisksFromAStoppedNode() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm source = start(nodes.first);
      nodes.write(source, 1, 1);
      nodes.second.gate = event -> !event.equals("send ACQUIRE");
      SimulatedVm target = start(nodes.second);
      source.close();
      nodes.first.running().images.commitPrivately(TwoNodes.DISKS);

      nodes.first.shutDown();

      target.assertHas(nodes.copies);
      assertThat(nodes.second.hasDisks()).isTrue();
    }
  }

  @Test
  void aStoppingNodeWaitsForAHostThatHasYetToGetItsDisks() throws Exception {
    try (TwoNodes nodes = new TwoNodes(cluster, home)) {
      SimulatedVm source = start(nodes.first);
      nodes.write(source, 1, 1);
      SimulatedVm target = start(nodes.second);
      source.close();

      nodes.first.shutDown();

      assertThat(nodes.second.hasDisks()).isTrue();
      target.assertHas(nodes.copies);
    }
  }
}
