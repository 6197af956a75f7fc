package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A disk that this host's clients have opened while it was on another host, or in use there. It
 * goes from waiting through forwarding and a {@link HandOver} to being an ordinary live image.
 *
 * <p>A node has at most one for each disk, so holding its requests stops all writes. Thread-safe.
 */
final class IncomingDisk {
  private final MoveContext node;
  private final OwnedImages owned;
  private final StoppedOwners stopped;
  private final MoveTiming timing;
  private final long origin;
  private final long size;
  private final RequestGate gate;
  private final WriteThrottle throttle = new WriteThrottle();
  private volatile LiveRecord live;
  private volatile long dueNanos;
  private int users = 1;
  private int failures;
  private int holds;

  /** When the last hand-over that attempted its record began to hold requests; null before. */
  private volatile @Nullable Long heldSinceNanos;

  private String logged = "";

  /** The caller is its first user. */
  IncomingDisk(
      MoveContext node,
      OwnedImages owned,
      StoppedOwners stopped,
      LiveRecord live,
      long origin,
      MoveTiming timing)
      throws IOException {
    this.node = node;
    this.owned = owned;
    this.stopped = stopped;
    this.live = live;
    this.origin = origin;
    this.timing = timing;
    this.gate = new RequestGate(node);
    this.size = describe().value();
  }

  long origin() {
    return origin;
  }

  long size() {
    return size;
  }

  LiveRecord live() {
    return live;
  }

  RequestGate gate() {
    return gate;
  }

  WriteThrottle throttle() {
    return throttle;
  }

  byte[] firstSector() throws IOException {
    return describe().data();
  }

  private NodeReply describe() throws IOException {
    for (LiveRecord asked = live; ; asked = live) {
      try {
        return asked.isHere()
            ? owned.get(asked.id()).describe(node.self())
            : Denial.require(
                node.ask(
                    asked, node.signed(NodeMessage.Type.DESCRIBE, asked), MoveContext.DISK_TIMEOUT),
                asked.name());
      } catch (Denial.GoneException e) {
        if (refresh().id() == asked.id()) {
          throw e;
        }
      }
    }
  }

  /** Looks up where the disk is now. */
  LiveRecord refresh() throws IOException {
    LiveRecord before = live;
    LiveRecord now = node.records().origins().find(origin);
    if (now == null) {
      IOException lost = new Denial.GoneException(before.name());
      gate.change(new Route.Failed(lost));
      throw lost;
    }
    if (!now.name().equals(before.name())) {
      node.log()
          .accept(
              "the live image '%s' was taken over; its VM on this host now uses '%s'"
                  .formatted(before.name(), now.name()));
    }
    live = now;
    return now;
  }

  /**
   * Tries once to get the right to use the disk.
   *
   * @throws Denial if this host's clients must be refused
   */
  void tryToAcquire() throws Denial {
    long askedNanos = System.nanoTime();
    Duration waited = gate.longestWait();
    try {
      acquire(waited);
    } catch (Denial.InUseException e) {
      long sinceNanos =
          e.isConfirmed() && gate.route() instanceof Route.InUse known
              ? known.sinceNanos()
              : System.nanoTime();
      gate.change(new Route.InUse(sinceNanos));
      if (Math.min(waited.toNanos(), askedNanos - sinceNanos) > timing.inUse().toNanos()) {
        throw e;
      }
    } catch (Denial.OvertakenException e) {
      throw e;
    } catch (IOException e) {
      gate.change(new Route.Asking());
      logOnce("cannot use the live image '%s' yet: %s".formatted(live.name(), e.getMessage()));
    }
  }

  private void acquire(Duration waited) throws IOException {
    LiveRecord asked = live;
    try {
      if (asked.isHere()) {
        useHere(owned.get(asked, origin).admission().useHere(waited));
      } else {
        forward(asked, Denial.require(node.acquire(asked, waited), asked.name()).value());
      }
    } catch (Denial.InUseException | Denial.OvertakenException e) {
      throw e;
    } catch (IOException e) {
      LiveRecord now = refresh();
      if (now.id() == asked.id()) {
        if (!stopped.hasVouched(now)) {
          throw e;
        }
        stopped.takeOver(now, Move.HAND_OVER);
        refresh();
      }
    }
  }

  private void useHere(WritableDisk disk) throws IOException {
    if (gate.change(new Route.Local(disk))) {
      reportHandOver();
    } else {
      disk.close();
    }
  }

  private void forward(LiveRecord asked, long session) throws IOException {
    stopped.requireUnmoved(asked);
    if (heldSinceNanos == null) {
      dueNanos = System.nanoTime() + timing.settle().toNanos();
    }
    gate.change(new Route.Forwarding(new Forwarder(node, asked, session)));
  }

  synchronized void logOnce(String text) {
    if (!text.equals(logged)) {
      logged = text;
      node.log().accept(text);
    }
  }

  /**
   * Ends the forwarding, because a hand-over has or may have written its record. If it has not, the
   * owner finds that out, and grants a new session.
   */
  void lookAgain(long sinceNanos) {
    heldSinceNanos = sinceNanos;
    try {
      refresh();
    } catch (IOException e) {
      DebugLog.ignored("cannot look up a live image after its hand-over", e);
    } finally {
      gate.change(new Route.Asking());
    }
  }

  /** Whether it is time for a hand-over. */
  boolean isDue() {
    return System.nanoTime() - dueNanos >= 0;
  }

  /** Counts a failed hand-over. */
  synchronized void postpone(Duration pause) {
    failures++;
    dueNanos = System.nanoTime() + pause.toNanos();
  }

  /** Holds the requests for a hand-over. */
  synchronized void hold() {
    holds++;
    gate.hold();
  }

  /** How many hand-overs have got as far as holding requests. */
  synchronized int holds() {
    return holds;
  }

  synchronized int failures() {
    return failures;
  }

  private void reportHandOver() {
    Long since = heldSinceNanos;
    if (since != null) {
      node.log()
          .accept(
              "the live image '%s' has moved to this host; requests were held for %d ms"
                  .formatted(
                      live.name(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since)));
    }
  }

  /** Whether its clients are waiting for the right to use it. */
  boolean isPending() {
    return isUsed() && gate.route() instanceof Route.Pending;
  }

  /** Adds a user; false if the last one has left, or they were refused. */
  synchronized boolean enter() {
    if (!isUsed()) {
      return false;
    }
    users++;
    return true;
  }

  synchronized boolean isUsed() {
    return users > 0 && !(gate.route() instanceof Route.Refused);
  }

  /** The last user closes the disk, or gives it back to its owner. */
  void leave() throws IOException {
    synchronized (this) {
      if (--users > 0) {
        return;
      }
    }
    Route last = gate.route();
    if (last instanceof Route.Local local) {
      local.disk().close();
    } else if (last instanceof Route.Remote remote && !node.clients().has(origin)) {
      try {
        remote.forwarder().release();
      } catch (IOException e) {
        DebugLog.ignored("cannot release a forwarded live image", e);
      }
    }
  }
}
