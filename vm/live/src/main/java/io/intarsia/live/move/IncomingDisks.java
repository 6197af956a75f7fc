package io.intarsia.live.move;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.live.LiveRecord;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives each {@link IncomingDisk} on a thread of its own, until it is here or unused. Thread-safe.
 */
final class IncomingDisks {
  private static final Duration POLL = Duration.ofMillis(100);

  /** Each failed hold doubles the limit, which stays below a guest's own timeout of 30 s. */
  private static final int MAX_HOLD_DOUBLINGS = 2;

  private static final int MAX_PAUSE_DOUBLINGS = 6;

  private final MoveContext node;
  private final OwnedImages owned;
  private final StoppedOwners stopped;
  private final MoveTiming timing;
  private final Map<Long, IncomingDisk> byOrigin = new ConcurrentHashMap<>();

  /** Those that a hand-over has taken. */
  private final Set<IncomingDisk> claimed = new HashSet<>();

  IncomingDisks(MoveContext node, OwnedImages owned, StoppedOwners stopped, MoveTiming timing) {
    this.node = node;
    this.owned = owned;
    this.stopped = stopped;
    this.timing = timing;
  }

  /** Null unless that disk is arriving, or has arrived and is still open. */
  synchronized @Nullable WritableDisk join(long origin) {
    IncomingDisk incoming = byOrigin.get(origin);
    return incoming != null && incoming.enter() ? new MovingDisk(incoming) : null;
  }

  /** Fails if the live image's owner cannot describe it. */
  WritableDisk open(LiveRecord live, long origin) throws IOException {
    IncomingDisk incoming = new IncomingDisk(node, owned, stopped, live, origin, timing);
    synchronized (this) {
      WritableDisk joined = join(origin);
      if (joined != null) {
        return joined;
      }
      byOrigin.values().removeIf(each -> !each.isUsed());
      byOrigin.put(origin, incoming);
    }
    Thread.ofPlatform().daemon().name("incoming-disk").start(() -> drive(incoming));
    return new MovingDisk(incoming);
  }

  /** Whether a client, or a hand-over that holds its requests, still needs a disk. */
  boolean isUsed(long origin) {
    IncomingDisk incoming = byOrigin.get(origin);
    return incoming != null && incoming.isUsed();
  }

  /** Whether a disk is still on another host, or in use there. */
  boolean isUnderWay(long origin) {
    IncomingDisk incoming = byOrigin.get(origin);
    return incoming != null && incoming.isUsed() && incoming.gate().local() == null;
  }

  /** Whether a disk's clients are waiting for those of another host to leave. */
  boolean isWaiting(long origin) {
    IncomingDisk incoming = byOrigin.get(origin);
    return incoming != null && incoming.isUsed() && incoming.gate().route() instanceof Route.InUse;
  }

  private void drive(IncomingDisk incoming) {
    RequestGate gate = incoming.gate();
    try {
      while (incoming.isUsed() && !node.isStopping().get()) {
        switch (gate.route()) {
          case Route.Pending _ -> {
            whileUsed(List.of(incoming), () -> acquire(incoming));
            gate.awaitChange();
          }
          case Route.Remote _ -> handOverIfDue(incoming);
          case Route.Final _ -> {
            return;
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      node.log().accept("live/" + incoming.live().name() + ": " + e.getMessage());
      gate.change(new Route.Failed(new IOException(e)));
    }
  }

  private void acquire(IncomingDisk incoming) {
    try {
      incoming.tryToAcquire();
    } catch (Denial e) {
      refuse(incoming, e.getMessage() + "; is the same VM running twice?");
    }
  }

  /** The VM loses all its claims, since it is probably paused and makes no further request. */
  private synchronized void refuse(IncomingDisk denied, String reason) {
    List<IncomingDisk> disks = disksOfVm(denied);
    denied.gate().change(new Route.Refused(reason));
    node.clients().refuse(denied.origin());
    for (IncomingDisk disk : disks) {
      if (disk.isUsed() && disk.gate().refuseIfInUse(reason)) {
        node.clients().refuse(disk.origin());
      }
    }
  }

  private void handOverIfDue(IncomingDisk leader) throws IOException {
    List<IncomingDisk> disks = leader.isDue() ? claimVm(leader) : List.of();
    if (disks.isEmpty()) {
      Waits.await("a hand-over", () -> Thread.sleep(POLL));
      return;
    }
    int failures = leader.failures();
    String owner = MoveContext.home(leader.live()).host();
    try (HandOver handOver =
        new HandOver(
            node,
            disks,
            timing.hold().multipliedBy(1L << Math.min(leader.holds(), MAX_HOLD_DOUBLINGS)))) {
      handOver.precopy();
      if (!node.isStopping().get()) {
        whileUsed(disks, handOver::finish);
      }
    } catch (IOException | RuntimeException e) {
      Duration pause = timing.retry().multipliedBy(1L << Math.min(failures, MAX_PAUSE_DOUBLINGS));
      disks.forEach(disk -> disk.postpone(pause));
      leader.logOnce(
          "cannot move the live image '%s' to this host yet, so its VM still needs host %s: %s"
              .formatted(leader.live().name(), owner, e.getMessage()));
    } finally {
      release(disks);
    }
  }

  /** Takes the disks that the leader's clients have on the same owner, unless that is too early. */
  private synchronized List<IncomingDisk> claimVm(IncomingDisk leader) {
    String owner = MoveContext.home(leader.live()).id();
    List<IncomingDisk> disks =
        disksOfVm(leader).stream()
            .filter(disk -> MoveContext.home(disk.live()).id().equals(owner))
            .toList();
    if (disks.stream().anyMatch(disk -> claimed.contains(disk) || disk.isPending())) {
      return List.of();
    }
    List<IncomingDisk> taken =
        disks.stream()
            .filter(disk -> disk.gate().route() instanceof Route.Remote && disk.isUsed())
            .toList();
    claimed.addAll(taken);
    return taken;
  }

  /** The incoming disks of a disk's clients, including that one. */
  private List<IncomingDisk> disksOfVm(IncomingDisk disk) {
    Set<Long> origins = new TreeSet<>(Set.of(disk.origin()));
    node.clients().disksByClient().stream()
        .filter(disks -> disks.contains(disk.origin()))
        .forEach(origins::addAll);
    return origins.stream().flatMap(origin -> Stream.ofNullable(byOrigin.get(origin))).toList();
  }

  private synchronized void release(List<IncomingDisk> disks) {
    disks.forEach(claimed::remove);
  }

  /**
   * Keeps this host the disks' user during a short step, or skips it if a client has left. Nothing
   * else may do so, because the VM's next host would have to wait for it.
   */
  private static void whileUsed(List<IncomingDisk> disks, IoAction step) throws IOException {
    if (disks.isEmpty()) {
      step.run();
    } else if (disks.getFirst().enter()) {
      try (Closeable _ = disks.getFirst()::leave) {
        whileUsed(disks.subList(1, disks.size()), step);
      }
    }
  }
}
