package io.intarsia.cli.command.servers;

import io.intarsia.cli.Polling;
import io.intarsia.cluster.TestCluster;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** A migration with a failure at a random step of its hand-over. */
final class DisturbedMigration {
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
  private final String step;
  private final AtomicInteger eventsLeft;
  private final int outageMillis;
  private volatile boolean hasReachedStep;
  private volatile boolean hasStruck;
  private volatile boolean isHealed;

  DisturbedMigration(
      TestCluster cluster, Incidents history, SimulatedNode target, Fault fault, Random random) {
    this.cluster = cluster;
    this.history = history;
    this.guest = history.guest;
    this.source = guest.vm().host;
    this.target = target;
    this.fault = fault;
    this.step = STEPS.get(random.nextInt(STEPS.size()));
    this.eventsLeft = new AtomicInteger(random.nextInt(1 + random.nextInt(MAX_EVENTS_PER_STEP)));
    this.outageMillis = random.nextInt(600);
  }

  /** Begins and ends with a paused guest, whose disks are on its host. */
  void run() throws Exception {
    System.out.printf("%s, %s events after %s%n", fault, eventsLeft, step);
    SimulatedVm next = history.start(target);
    guest.work();
    int migrated = guest.completed();
    source.gate = event -> allows(event, fault == Fault.CUT_SOURCE);
    target.gate = event -> allows(event, fault == Fault.CUT_TARGET);
    cluster.gateBucket(_ -> allows("bucket", fault == Fault.BUCKET));
    history.switchTo(next, true);
    if (fault == Fault.STOP_SOURCE) {
      source.shutDown();
      history.awaitDisks();
    }
    Polling.eventually(() -> hasStruck || guest.hasFailed() || target.hasDisks());
    strike();
    if (fault == Fault.SOURCE_DIES || fault == Fault.TARGET_DIES) {
      guest.vm().kill();
      guest.pause();
      if (fault == Fault.TARGET_DIES) {
        guest.setCommitted(migrated); // the source has these steps, or has handed them over
      }
      history.recover(fault == Fault.SOURCE_DIES ? source : target, history.third(source, target));
    } else {
      heal();
      history.awaitDisks();
      guest.work();
      guest.setCommitted(migrated);
    }
  }

  private boolean allows(String event, boolean isAffected) {
    hasReachedStep |= event.equals(step);
    boolean isGuests = event.matches("receive|.* (READ|WRITE|ZERO)");
    if (hasReachedStep && !isGuests && eventsLeft.getAndDecrement() == 0) {
      strike();
    }
    boolean isDown = isAffected || (fault == Fault.DATABASE && event.startsWith("SQL"));
    return !isDown || !hasStruck || isHealed;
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
    Thread.sleep(outageMillis);
    isHealed = true;
    for (SimulatedNode host : List.of(source, target)) {
      if (host.running().isDead) {
        host.restart();
      }
    }
    history.nodes.expireLocks();
  }
}
