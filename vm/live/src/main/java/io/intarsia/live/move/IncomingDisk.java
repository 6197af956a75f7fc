package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.live.LiveRecord;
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
  IncomingDisk(MoveContext node, OwnedImages owned, LiveRecord live, long origin, MoveTiming timing)
      throws IOException {
    this.node = node;
    this.owned = owned;
    this.live = live;
    this.origin = origin;
    this.timing = timing;
    this.gate = new RequestGate(node, timing.inUse());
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
            ? owned.get(asked.id()).describe(node.host().id())
            : require(
                node.ask(
                    asked,
                    node.message(NodeMessage.Type.DESCRIBE, asked.id()),
                    MoveContext.DISK_TIMEOUT));
      } catch (OwnedImage.GoneException e) {
        if (refresh().id() == asked.id()) {
          throw e;
        }
      }
    }
  }

  private NodeReply require(NodeReply reply) throws IOException {
    return switch (reply.status()) {
      case GONE -> throw new OwnedImage.GoneException(live.name());
      case IN_USE -> throw new OwnedImage.InUseException(reply.reason());
      default -> reply.orThrow();
    };
  }

  /** Looks up where the disk is now. */
  LiveRecord refresh() throws IOException {
    LiveRecord before = live;
    LiveRecord now = node.records().origins().find(origin);
    if (now == null) {
      IOException lost = new OwnedImage.GoneException(before.name());
      gate.fail(lost);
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

  /** Tries once to get the right to use the disk. */
  void tryToAcquire() {
    try {
      acquire();
    } catch (OwnedImage.InUseException e) {
      gate.setInUse(e.getMessage());
    } catch (IOException e) {
      gate.setInUse(null);
      logOnce("cannot use the live image '%s' yet: %s".formatted(live.name(), e.getMessage()));
    }
  }

  private void acquire() throws IOException {
    LiveRecord asked = live;
    try {
      if (asked.isHere()) {
        gate.useHere(owned.get(asked, origin).useHere());
        reportHandOver();
      } else {
        long session = require(node.acquire(asked)).value();
        if (heldSinceNanos == null) {
          dueNanos = System.nanoTime() + timing.settle().toNanos();
        }
        gate.forwardTo(new Forwarder(node, asked, session));
      }
    } catch (OwnedImage.InUseException e) {
      throw e;
    } catch (IOException e) {
      if (refresh().id() == asked.id()) {
        throw e;
      }
    }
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
      gate.forwardTo(null);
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

  /** Adds a user; false if the last one has left. */
  synchronized boolean enter() {
    if (users == 0) {
      return false;
    }
    users++;
    return true;
  }

  synchronized boolean isUsed() {
    return users > 0;
  }

  /** The last user closes the disk, or gives it back to its owner. */
  void leave() throws IOException {
    synchronized (this) {
      if (--users > 0) {
        return;
      }
    }
    WritableDisk local = gate.local();
    Forwarder forwarder = gate.forwarder();
    if (local != null) {
      local.close();
    } else if (forwarder != null && !node.clients().has(origin)) {
      try {
        forwarder.release();
      } catch (IOException e) {
        DebugLog.ignored("cannot release a forwarded live image", e);
      }
    }
  }
}
