package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.command.servers.DisturbedMigration.Fault;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A random history of a VM with two disks on three nodes, in which {@link Incidents} alternate with
 * {@link DisturbedMigration}s. No flushed write may be undone, except by the death of the host that
 * has not committed it. The disks must then be those of one instant. No copy of the VM may write.
 *
 * <p>{@code -Dintarsia.runs} sets the number of migrations, and {@code -Dintarsia.events} selects
 * incidents and faults with a regular expression.
 */
@Tag("daemon")
@Tag("slow")
class HandOverSimulationTest {
  private static final long SEED =
      Long.getLong("intarsia.seed", Long.getLong("intarsia.sourceSeed", 1));
  private static final int MIGRATIONS =
      Integer.getInteger("intarsia.runs", Boolean.getBoolean("intarsia.long") ? 200 : 6);
  private static final String EVENTS = System.getProperty("intarsia.events", ".*");

  private final Random random = new Random(SEED);

  @Test
  void keepsOneWriterAndEveryWrite(@TempDir Path home) throws Exception {
    System.out.println("seed " + SEED);
    try (TestCluster cluster = new TestCluster();
        TwoNodes nodes = new TwoNodes(cluster, home, MoveTiming.DEFAULT.inUse());
        SimulatedNode third = nodes.addNode("third")) {
      Incidents history = new Incidents(nodes, List.of(nodes.first, nodes.second, third), random);
      Iterator<Incident> incidents = shuffled(Incident.values());
      Iterator<Fault> faults = shuffled(Fault.values());
      while (history.migrations < MIGRATIONS) {
        SimulatedNode target = history.run(incidents.next());
        new DisturbedMigration(cluster, history, target, faults.next(), random).run();
        history.resumeCopies();
        history.guest.vm().assertHas(nodes.copies);
        System.out.printf(
            "%d migrations, %d flushed writes%n", history.migrations, history.guest.completed());
      }
      history.guest.vm().close();
      assertThat(nodes.run(nodes.first, "verify").status()).isZero();
    }
  }

  /** Repeats the selected events endlessly, each time in another order. */
  private <E extends Enum<E>> Iterator<E> shuffled(E[] events) {
    List<E> selected = Stream.of(events).filter(event -> event.name().matches(EVENTS)).toList();
    assertThat(selected).as("the selection among %s", List.of(events)).isNotEmpty();
    return Stream.generate(
            () -> {
              List<E> order = new ArrayList<>(selected);
              Collections.shuffle(order, random);
              return order;
            })
        .flatMap(List::stream)
        .iterator();
  }
}
