package io.intarsia.cli.command.servers;

import static io.intarsia.cli.command.servers.Incidents.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoAction;
import io.intarsia.cli.Polling;
import io.intarsia.cli.Run;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Disturbs the journal, and then destroys the VM's host with its disk, so that the journal alone
 * must have the flushed writes. Each loss begins and ends with a paused guest, whose disks are on
 * its host.
 */
final class HostLosses {
  private static final int MAX_EVENTS_PER_COMMIT = 200;
  private static final int MAX_REFUSALS = 4;

  /** What precedes the loss. */
  enum Prelude {
    /** An automatic commit, a named one and gc run beside the guest. */
    COMMITS_AND_GC,
    /** The host dies during an automatic commit, or just after it. */
    UNFINISHED_COMMIT,
    /** The node is killed between writes and their flush. */
    RESTART,
    /** The host is cut off and taken over while its VM runs, and then gets its links back. */
    FENCED_WRITER,
    /** The previous host was lost too, and the guest has made no write since. */
    IDLE_SUCCESSOR,
    DATABASE_OUTAGE,
    BUCKET_OUTAGE,
    /** Statements take effect, but their connections break before the reply. */
    LOST_REPLIES,
    /** The primary is killed, and its synchronous standby is promoted. */
    FAILOVER,
    /** The database returns to an earlier state, as after a failover to a standby that lags. */
    RESTORED_DATABASE,
    LOST_DATABASE
  }

  private final TestCluster cluster;
  private final Incidents history;
  private final SimulatedGuest guest;
  private final Random random;

  HostLosses(TestCluster cluster, Incidents history, Random random) {
    this.cluster = cluster;
    this.history = history;
    this.guest = history.guest;
    this.random = random;
  }

  void run(Prelude prelude) throws Exception {
    System.out.println(prelude + ", and the loss of the host");
    guest.hasLargeWrites = true;
    guest.work();
    switch (prelude) {
      case COMMITS_AND_GC -> commitAndCollect();
      case UNFINISHED_COMMIT -> dieInCommit();
      case RESTART -> restartBeforeFlush();
      case FENCED_WRITER -> fenceWriter();
      case IDLE_SUCCESSOR -> destroyHost();
      case DATABASE_OUTAGE -> refuse(gate -> host().gate = gate, e -> e.startsWith("SQL"));
      case BUCKET_OUTAGE -> refuse(cluster::gateBucket, e -> e.startsWith("PUT"));
      case LOST_REPLIES -> refuse(host()::gateReplies, e -> e.contains("intarsia_append"));
      case FAILOVER -> failOver();
      case RESTORED_DATABASE -> restoreDatabase();
      case LOST_DATABASE -> repairAfter(() -> cluster.loseDatabase(history.nodes.store));
    }
    destroyHost();
    guest.hasLargeWrites = false;
  }

  private SimulatedNode host() {
    return guest.vm().host;
  }

  private void destroyHost() throws Exception {
    SimulatedNode dead = host();
    dead.kill();
    guest.vm().kill();
    guest.pause();
    history.takeOver(dead, history.otherHost());
    history.replace(dead);
  }

  private void commitAndCollect() throws Exception {
    guest.resume();
    host().running().images.commitPrivately(guest.disks);
    host().running().images.commit(history.anyDisk(), "saved", null, Progress.none());
    guest.work();
    guest.resume();
    history.otherHost().running().library.gc(false, Progress.none());
  }

  private void dieInCommit() throws Exception {
    SimulatedNode host = host();
    AtomicInteger eventsLeft = new AtomicInteger(1 + random.nextInt(MAX_EVENTS_PER_COMMIT));
    host.gate =
        _ -> {
          if (eventsLeft.decrementAndGet() == 0) {
            host.kill();
          }
          return true;
        };
    guest.resume();
    Future<?> commit = inBackground(() -> host.running().images.commitPrivately(guest.disks));
    Polling.eventually(() -> commit.isDone() || host.running().isDead);
    if (!host.running().isDead) {
      commit.get();
    }
  }

  private void restartBeforeFlush() throws IOException {
    for (String disk : guest.disks) {
      guest.writeWithoutFlush(disk, SimulatedGuest.QUIET_BLOCK);
    }
    host().restart();
    guest.flush();
  }

  private void fenceWriter() throws Exception {
    SimulatedVm fenced = guest.vm();
    String disk = history.anyDisk();
    byte[] ignored = history.nodes.copy(disk).clone();
    IoAction write = () -> fenced.write(disk, SimulatedGuest.QUIET_BLOCK, -1, ignored);
    fenced.host.gate = _ -> false;
    Future<?> early = random.nextBoolean() ? inBackground(write) : null;
    history.nodes.expireLeases(fenced.host);
    history.nodes.expireLocks();
    history.resumeOn(history.otherHost());
    guest.work();
    fenced.host.gate = _ -> true;
    Future<?> flush = early != null ? early : inBackground(write);
    assertThatThrownBy(() -> flush.get(5, TimeUnit.MINUTES), "a fenced flush has succeeded")
        .hasCauseInstanceOf(IOException.class);
    guest.vm().assertHas(history.nodes.copies);
    fenced.kill();
    history.nodes.declareDead(fenced.host);
    history.replace(fenced.host);
  }

  /** Refuses the next few requests of a kind, which the running guest must not notice. */
  private void refuse(Consumer<Predicate<String>> link, Predicate<String> kind) throws Exception {
    AtomicInteger refusalsLeft = new AtomicInteger(1 + random.nextInt(MAX_REFUSALS));
    link.accept(request -> !kind.test(request) || refusalsLeft.getAndDecrement() <= 0);
    guest.resume();
    Polling.eventually(() -> refusalsLeft.get() <= 0 || guest.hasFailed());
    guest.work();
    guest.resume();
  }

  private void failOver() throws Exception {
    cluster.startStandby();
    guest.work();
    guest.resume();
    cluster.failOver();
    guest.work();
  }

  private void restoreDatabase() throws Exception {
    Path dump = cluster.dumpDatabase(history.nodes.store);
    guest.work();
    guest.flush();
    repairAfter(() -> cluster.restoreDatabase(history.nodes.store, dump));
  }

  /** The other disk stays idle, and must not depend on a flush of its own. */
  private void repairAfter(IoAction loss) throws Exception {
    loss.run();
    Run repair = history.nodes.run(history.otherHost(), "repair");
    assertThat(repair.status()).as(repair.err()).isZero();
    guest.write(history.anyDisk(), SimulatedGuest.QUIET_BLOCK);
  }
}
