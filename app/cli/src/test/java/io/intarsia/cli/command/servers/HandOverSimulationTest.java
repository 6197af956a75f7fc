package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.cli.command.servers.DisturbedMigration.Case;
import io.intarsia.cli.command.servers.DisturbedMigration.Fault;
import io.intarsia.cli.command.servers.DisturbedMigration.Step;
import io.intarsia.cli.command.servers.HostLosses.Prelude;
import io.intarsia.cli.command.servers.Incidents.Incident;
import io.intarsia.cluster.TestCluster;
import io.intarsia.live.move.MoveTiming;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A random history of a VM on three nodes, in which {@link Incidents} and {@link HostLosses} occur
 * between {@link DisturbedMigration}s. No flushed write may be undone on any disk, which makes them
 * crash-consistent. No copy of the VM may write.
 *
 * <p>By default, the VM has two disks, each fault occurs once in each step, and each incident once.
 * {@code -Dintarsia.runs} sets the number of disturbed migrations instead, each after the loss of a
 * host and an incident, for a VM with two disks and then for one with a single disk. {@code
 * -Dintarsia.events} selects among all three kinds of event with a regular expression.
 */
@Tag("daemon")
@Tag("slow")
class HandOverSimulationTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final String EVENTS = System.getProperty("intarsia.events", ".*");
  private static final int RUNS = Integer.getInteger("intarsia.runs", LONG ? 100 : 0);

  private final Random random = new Random(SEED);

  static List<List<String>> vms() {
    return RUNS > 0 ? List.of(TwoNodes.DISKS, List.of("data")) : List.of(TwoNodes.DISKS);
  }

  @ParameterizedTest
  @MethodSource("vms")
  void keepsOneWriterAndEveryWrite(List<String> disks, @TempDir Path home) throws Exception {
    System.out.println("seed " + SEED);
    try (TestCluster cluster = new TestCluster();
        TwoNodes nodes = new TwoNodes(cluster, home, MoveTiming.DEFAULT.inUse());
        SimulatedNode third = nodes.addNode("third")) {
      Incidents history =
          new Incidents(nodes, List.of(nodes.first, nodes.second, third), disks, random);
      HostLosses losses = new HostLosses(cluster, history, random);
      List<Incident> incidents = selected(Incident.values());
      List<Case> cases = cases();
      Iterator<Incident> nextIncident = shuffled(incidents);
      Iterator<Case> nextCase = shuffled(cases);
      Iterator<Prelude> nextPrelude =
          shuffled(RUNS > 0 ? selected(Prelude.values()) : List.of(Prelude.FENCED_WRITER));
      int runs = RUNS > 0 ? RUNS : cases.size();
      int period = RUNS > 0 ? 1 : Math.max(1, runs / incidents.size());
      for (int run = 1; run <= runs; run++) {
        if (RUNS > 0 || run == runs) {
          losses.run(nextPrelude.next());
        }
        SimulatedNode target =
            run % period == 0 ? history.run(nextIncident.next()) : history.otherHost();
        new DisturbedMigration(cluster, history, target, nextCase.next(), random).run();
        history.resumeCopies();
        history.guest.vm().assertHas(nodes.copies);
        System.out.printf(
            "%d migrations, %d writes%n", history.migrations, history.guest.completed());
      }
      history.guest.vm().close();
      Run verify = nodes.run(nodes.first, "verify");
      assertThat(verify.status()).as(verify.text() + verify.err()).isZero();
    }
  }

  /** A source is always stopped at the same point, so that fault needs only one case. */
  private static List<Case> cases() {
    return selected(Fault.values()).stream()
        .flatMap(fault -> Stream.of(Step.values()).map(step -> new Case(fault, step)))
        .filter(each -> each.fault() != Fault.STOP_SOURCE || each.step() == Step.FORWARDING)
        .toList();
  }

  private static <E extends Enum<E>> List<E> selected(E[] events) {
    List<E> selected = Stream.of(events).filter(event -> event.name().matches(EVENTS)).toList();
    assertThat(selected).as("the selection among %s", List.of(events)).isNotEmpty();
    return selected;
  }

  /** Repeats the events endlessly, each time in another order. */
  private <E> Iterator<E> shuffled(List<E> events) {
    return Stream.generate(
            () -> {
              List<E> order = new ArrayList<>(events);
              Collections.shuffle(order, random);
              return order;
            })
        .flatMap(List::stream)
        .iterator();
  }
}
