package io.intarsia.live.move;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.live.protocol.NodeMessage;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Prepares for a new client of this node. It must not inherit the right or the place in line of one
 * that has left, because that VM may now be running on another host. Thread-safe.
 */
record NewClients(
    MoveContext node,
    OwnedImages owned,
    IncomingDisks incoming,
    StoppedOwners stopped,
    boolean isListening) {
  private static final Duration POLL = Duration.ofMillis(20);

  void prepare(String name) throws IOException {
    LiveOrigins origins = node.records().origins();
    LiveRecord live = origins.named(name);
    if (live == null || origins.isSuperseded(live)) {
      return;
    }
    long origin = origins.of(live);
    Admission here = live.isHere() ? owned.get(live, origin).admission() : null;
    if (awaitCleanUp(origin, here)) {
      prepare(name, origin, node.records().origins().find(origin)); // a hand-over may have ended
    } else {
      prepare(name, origin, live);
    }
  }

  private void prepare(String name, long origin, @Nullable LiveRecord live) throws IOException {
    if (live == null) {
      return;
    }
    if (incoming.isWaiting(origin) && node.clients().has(origin)) {
      throw new LibraryException(Admission.alreadyClaimed(name, node.self()));
    }
    if (live.isHere()) {
      owned.get(live, origin).admission().expectClient();
    } else if (!tellOwner(live) && stopped.hasVouched(live)) {
      stopped.takeOver(live, Move.COMMITTED);
    }
  }

  /** Waits until a disk whose last client has left is closed. Returns whether it had to. */
  private boolean awaitCleanUp(long origin, @Nullable Admission here) throws IOException {
    long deadline = System.nanoTime() + MoveContext.DISK_TIMEOUT.toNanos();
    boolean hasWaited = false;
    while ((incoming.isUsed(origin) || (here != null && here.isOpenHere()))
        && !node.clients().has(origin)
        && System.nanoTime() - deadline < 0) {
      Waits.await("a disk to close", () -> Thread.sleep(POLL));
      hasWaited = true;
    }
    return hasWaited;
  }

  /** Makes the owner find out that this host has no client. Returns whether it answers. */
  private boolean tellOwner(LiveRecord live) {
    if (whyNotForwarded(live) != null) {
      return false;
    }
    try {
      node.ask(live, node.signed(NodeMessage.Type.DESCRIBE, live), MoveContext.DISK_TIMEOUT);
    } catch (IOException e) {
      DebugLog.ignored("opening the live image will ask its owner again", e);
    }
    return true;
  }

  /** Null if the live image's owner answers. */
  @Nullable String whyNotForwarded(LiveRecord live) {
    if (!isListening) {
      return "this node has no --listen";
    }
    try {
      node.ask(
          live, node.message(NodeMessage.Type.HAS_CLIENT, live.id()), MoveContext.POLL_TIMEOUT);
      return null;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
