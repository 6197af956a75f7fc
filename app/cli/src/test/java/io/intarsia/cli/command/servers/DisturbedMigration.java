package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Polling;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.LibraryServices;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A migration with a fault during one step of its hand-over. Events time it, not the clock. */
final class DisturbedMigration {
  private static final int MAX_EVENTS_PER_STEP = 100;
  private static final int MAX_REFUSALS = 6;

  /** The steps in their order, with the events that begin them. */
  enum Step {
    FORWARDING("reply ACQUIRE"),
    COMMIT("send COMMIT"),
    LAST_COMMIT("send LAST_COMMIT"),
    CHANGE_OF_HOST("reply LAST_COMMIT");

    private final String event;

    Step(String event) {
      this.event = event;
    }
  }

  record Case(Fault fault, Step step) {}

  enum Fault {
    KILL_SOURCE,
    KILL_TARGET,
    CUT_SOURCE,
    CUT_TARGET,
    DATABASE,
    BUCKET,
    /** The old node is stopped in order, as soon as the VM has left. */
    STOP_SOURCE,
    SOURCE_DIES,
    TARGET_DIES
  }

  private final TestCluster cluster;
  private final Incidents history;
  private final SimulatedGuest guest;
  private final SimulatedNode source;
  private final SimulatedNode target;
  private final Fault fault;
  private final Step step;
  private final AtomicInteger eventsLeft;
  private final AtomicInteger refusalsLeft;
  private volatile boolean hasReachedStep;
  private volatile boolean hasStruck;
  private volatile boolean isHealed;

  DisturbedMigration(
      TestCluster cluster, Incidents history, SimulatedNode target, Case chosen, Random random) {
    this.cluster = cluster;
    this.history = history;
    this.guest = history.guest;
    this.source = guest.vm().host;
    this.target = target;
    this.fault = chosen.fault();
    this.step = chosen.step();
    this.eventsLeft = new AtomicInteger(random.nextInt(1 + random.nextInt(MAX_EVENTS_PER_STEP)));
    this.refusalsLeft = new AtomicInteger(1 + random.nextInt(MAX_REFUSALS));
  }

  /** Begins and ends with a paused guest, whose disks are on its host. */
  void run() throws Exception {
    System.out.printf("%s, up to %s events into %s%n", fault, eventsLeft, step);
    SimulatedVm next = history.start(target);
    guest.work();
    guest.flush();
    source.gate = event -> allows(event, fault == Fault.CUT_SOURCE || fault == Fault.KILL_SOURCE);
    target.gate = event -> allows(event, fault == Fault.CUT_TARGET || fault == Fault.KILL_TARGET);
    cluster.gateBucket(_ -> allows("bucket", fault == Fault.BUCKET));
    Future<?> sourceEnd = history.switchTo(next, true);
    if (fault == Fault.STOP_SOURCE) {
      sourceEnd.get();
      source.shutDown();
      history.awaitDisks();
    }
    Polling.eventually(() -> hasStruck || guest.hasFailed() || hasMoved());
    strike();
    if (fault == Fault.SOURCE_DIES || fault == Fault.TARGET_DIES) {
      guest.vm().kill();
      guest.pause();
      history.recover(fault == Fault.SOURCE_DIES ? source : target, history.third(source, target));
    } else {
      heal();
      sourceEnd.get();
      history.awaitDisks();
      guest.work();
    }
    assertThat(hasReachedStep || fault == Fault.STOP_SOURCE).as("reached %s", step).isTrue();
  }

  /** Asks the third host, since a query of the other two may block until the fault is healed. */
  private boolean hasMoved() throws IOException {
    return LibraryServices.of(history.third(source, target).running().library)
        .liveRecords()
        .list()
        .stream()
        .filter(live -> guest.disks.contains(live.name()))
        .allMatch(live -> live.home() != null && live.home().id().equals(target.id()));
  }

  private boolean allows(String event, boolean isAffected) {
    if (event.equals(step.event)) {
      hasReachedStep = true;
    }
    boolean isGuests = event.matches("receive|.* (READ|WRITE|ZERO)");
    if (hasReachedStep && !isGuests && (eventsLeft.getAndDecrement() == 0 || endsStep(event))) {
      strike();
    }
    boolean isDown = isAffected || (fault == Fault.DATABASE && event.startsWith("SQL"));
    if (!isDown || !hasStruck || isHealed) {
      return true;
    }
    refusalsLeft.decrementAndGet();
    return false;
  }

  private boolean endsStep(String event) {
    return Stream.of(Step.values())
        .anyMatch(later -> later.compareTo(step) > 0 && later.event.equals(event));
  }

  private synchronized void strike() {
    if (!hasStruck) {
      switch (fault) {
        case KILL_SOURCE, SOURCE_DIES -> source.kill();
        case KILL_TARGET, TARGET_DIES -> target.kill();
        default -> {}
      }
      hasStruck = true;
    }
  }

  private void heal() throws Exception {
    // A node always has heartbeats to send, but may need nothing more from the bucket.
    Polling.eventually(() ->
        refusalsLeft.get() <= 0
            || guest.hasFailed()
            || fault == Fault.STOP_SOURCE
            || (fault == Fault.BUCKET && hasMoved()));
    isHealed = true;
    for (SimulatedNode host : List.of(source, target)) {
      if (host.running().isDead) {
        host.restart();
      }
    }
    history.nodes.expireLocks();
  }
}
