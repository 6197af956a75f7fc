package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates a VM back and forth while it writes to two disks. At a random step of each hand-over,
 * either node is killed or cut off, or the database or the bucket fails. Meanwhile a copy of the VM
 * tries to write on the other host.
 */
@Tag("daemon")
@Tag("slow")
class HandOverSimulationTest {
  private static final long SEED =
      Long.getLong("intarsia.seed", Long.getLong("intarsia.sourceSeed", 1));
  private static final int ROUNDS =
      Integer.getInteger("intarsia.runs", Boolean.getBoolean("intarsia.long") ? 200 : 6);

  /** The events that begin the steps. The last ones, while requests are held, get more turns. */
  private static final List<String> STEPS =
      List.of(
          "reply ACQUIRE",
          "send COMMIT",
          "send LAST_COMMIT",
          "send LAST_COMMIT",
          "reply LAST_COMMIT",
          "reply LAST_COMMIT",
          "reply LAST_COMMIT");

  private static final int MAX_EVENTS_PER_STEP = 100;

  private enum Fault {
    KILL_SOURCE,
    KILL_TARGET,
    CUT_SOURCE,
    CUT_TARGET,
    DATABASE,
    BUCKET
  }

  private final Random random = new Random(SEED);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger written = new AtomicInteger();

  @Test
  void keepsOneWriterAndEveryWrite(@TempDir Path home) throws Exception {
    System.out.println("seed " + SEED);
    DiskServers.started(this); // as a node's NBD server does, so that reads wait for the bucket
    try (TestCluster cluster = new TestCluster();
        TwoNodes nodes = new TwoNodes(cluster, home)) {
      List<SimulatedNode> hosts = List.of(nodes.first, nodes.second);
      SimulatedVm vm = new SimulatedVm(nodes.first, TwoNodes.DISKS);
      List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
      for (int round = 0; round < ROUNDS; round++) {
        if (round % faults.size() == 0) {
          Collections.shuffle(faults, random);
        }
        Fault fault = faults.get(round % faults.size());
        vm =
            new Migration(cluster, nodes, hosts.get(round % 2), hosts.get(1 - round % 2), fault)
                .run(vm);
      }
      vm.close();
      assertThat(nodes.run(nodes.first, "verify").status()).isZero();
    } finally {
      DiskServers.stopping(this);
      DiskServers.stopped(this);
      threads.shutdownNow();
    }
  }

  private final class Migration {
    private final TestCluster cluster;
    private final TwoNodes nodes;
    private final SimulatedNode source;
    private final SimulatedNode target;
    private final Fault fault;
    private final String step = STEPS.get(random.nextInt(STEPS.size()));
    private final AtomicInteger eventsLeft =
        new AtomicInteger(random.nextInt(1 + random.nextInt(MAX_EVENTS_PER_STEP)));
    private final int outageMillis = random.nextInt(600);
    private final Random blocks = new Random(random.nextLong());
    private final CountDownLatch struck = new CountDownLatch(1);
    private volatile boolean hasReachedStep;
    private volatile boolean isHealed;
    private volatile boolean hasEnded;

    Migration(
        TestCluster cluster,
        TwoNodes nodes,
        SimulatedNode source,
        SimulatedNode target,
        Fault fault) {
      this.cluster = cluster;
      this.nodes = nodes;
      this.source = source;
      this.target = target;
      this.fault = fault;
    }

    SimulatedVm run(SimulatedVm before) throws Exception {
      System.out.printf("%s, %s events after %s%n", fault, eventsLeft, step);
      SimulatedVm vm = new SimulatedVm(target, TwoNodes.DISKS);
      nodes.write(before, blocks.nextInt(TwoNodes.BLOCKS), written.incrementAndGet());
      source.gate = event -> allows(event, fault == Fault.CUT_SOURCE);
      target.gate = event -> allows(event, fault == Fault.CUT_TARGET);
      cluster.gateBucket(_ -> allows("bucket", fault == Fault.BUCKET));
      Future<?> operator = threads.submit(this::recover);
      before.close();

      nodes.writeWhenFree(vm, blocks.nextInt(TwoNodes.BLOCKS), written.incrementAndGet());
      Future<?> twin = threads.submit(this::runTwin);
      Future<?> guest = threads.submit(() -> runGuest(vm));
      try {
        operator.get(5, TimeUnit.MINUTES);
        TwoNodes.eventually(() ->
            guest.isDone() || twin.isDone() || target.liveImagesHere().equals(TwoNodes.DISKS));
      } finally {
        hasEnded = true;
        guest.get(5, TimeUnit.MINUTES);
        twin.get(5, TimeUnit.MINUTES);
      }
      // Until the source knows of the move, a slow database makes it refuse the next migration.
      TwoNodes.eventually(() -> Collections.disjoint(source.liveImagesHere(), TwoNodes.DISKS));
      vm.assertHas(nodes.copies);
      return vm;
    }

    private boolean allows(String event, boolean isAffected) {
      hasReachedStep |= event.equals(step);
      boolean isGuests = event.matches("receive|.* (READ|WRITE|ZERO)");
      if (hasReachedStep && !isGuests && eventsLeft.getAndDecrement() == 0) {
        strike();
      }
      boolean isDown = isAffected || (fault == Fault.DATABASE && event.startsWith("SQL"));
      return !isDown || struck.getCount() > 0 || isHealed;
    }

    private void strike() {
      if (fault == Fault.KILL_SOURCE || fault == Fault.KILL_TARGET) {
        (fault == Fault.KILL_SOURCE ? source : target).kill();
      }
      struck.countDown();
    }

    private boolean recover() throws Exception {
      assertThat(struck.await(3, TimeUnit.MINUTES)).isTrue();
      Thread.sleep(outageMillis);
      isHealed = true;
      for (SimulatedNode host : List.of(source, target)) {
        if (host.running().isDead) {
          host.restart();
        }
      }
      // Saves waiting for the locks that could not be released.
      nodes.sql("delete from intarsia_lock where name not like '%/%'");
      return true;
    }

    private boolean runGuest(SimulatedVm vm) throws Exception {
      while (!hasEnded) {
        int value = blocks.nextInt(8) == 0 ? 0 : written.incrementAndGet();
        nodes.write(vm, blocks.nextInt(TwoNodes.BLOCKS), value);
        vm.assertHas(nodes.copies);
        Thread.sleep(20);
      }
      return true;
    }

    /** The same VM, started on the host that it has left. */
    private boolean runTwin() throws Exception {
      while (!hasEnded) {
        try (SimulatedVm twin = new SimulatedVm(source, TwoNodes.DISKS)) {
          for (String disk : TwoNodes.DISKS) {
            assertRefused(twin, disk);
          }
        } catch (IOException | RuntimeException e) {
          System.out.println("the second VM did not start: " + e.getMessage());
        }
        Thread.sleep(300);
      }
      return true;
    }

    private static void assertRefused(SimulatedVm twin, String disk) {
      try {
        twin.write(disk, 0, -1, new byte[SimulatedVm.BLOCK_BYTES]);
      } catch (IOException e) {
        return;
      }
      throw new AssertionError("a second VM has written to " + disk);
    }
  }
}
