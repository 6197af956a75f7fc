package io.intarsia.live.move;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.work.Retrying;
import io.intarsia.bytes.work.Waits;
import io.intarsia.live.client.Requester;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a disk's requests along its {@link Route}. They wait while another host's client uses it,
 * and during a hand-over. Thread-safe.
 */
final class RequestGate {
  private static final long POLL_MILLIS = 200;
  private static final long URGENT_RETRY_MILLIS = 50;
  private static final long RETRY_MILLIS = 500;

  private final MoveContext node;

  /** Changes only under the monitor. */
  private volatile Route route = new Route.Asking();

  /** When each waiting request arrived, oldest first. */
  private final Queue<Long> waiting = new ArrayDeque<>();

  private int inFlight;

  RequestGate(MoveContext node) {
    this.node = node;
  }

  /**
   * Runs a request in one of three ways.
   *
   * @param whileInUse answers it without the right to use the disk; null if it needs that
   */
  void run(
      IoConsumer<WritableDisk> here, IoConsumer<Forwarder> there, @Nullable IoAction whileInUse)
      throws IOException {
    switch (route instanceof Route.Local ? route : enter(whileInUse != null)) {
      case Route.Local local -> here.accept(local.disk());
      case Route.Remote remote -> {
        try {
          there.accept(remote.forwarder());
        } finally {
          leave();
        }
      }
      case Route.Pending _ -> Objects.requireNonNull(whileInUse).run();
      case Route.Refused refused -> throw new AccessDeniedException(null, null, refused.reason());
      case Route.Failed failed ->
          throw new IOException(failed.cause().getMessage(), failed.cause());
    }
  }

  private synchronized Route enter(boolean acceptsInUse) throws IOException {
    if (mustWait(acceptsInUse)) {
      long start = System.nanoTime();
      waiting.add(start);
      notifyAll();
      try {
        while (mustWait(acceptsInUse)) {
          if (System.nanoTime() - start > Retrying.VM_TIMEOUT.toNanos() || node.isAbandoned()) {
            throw new ClosedChannelException();
          }
          Waits.await("a live image", () -> wait(POLL_MILLIS));
          Requester.requireConnected();
        }
      } finally {
        waiting.remove(start);
      }
    }
    if (route instanceof Route.Forwarding) {
      inFlight++;
    }
    return route;
  }

  private boolean mustWait(boolean acceptsInUse) {
    return switch (route) {
      case Route.Asking _, Route.Held _ -> true;
      case Route.InUse _ -> !acceptsInUse;
      case Route.Forwarding _, Route.Final _ -> false;
    };
  }

  private synchronized void leave() {
    inFlight--;
    if (route instanceof Route.Held) {
      notifyAll();
    }
  }

  Route route() {
    return route;
  }

  /** Null unless the disk is here. */
  @Nullable WritableDisk local() {
    return route instanceof Route.Local local ? local.disk() : null;
  }

  /** How long the oldest waiting request has waited; zero if there is none. */
  synchronized Duration longestWait() {
    Long oldest = waiting.peek();
    return oldest == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - oldest);
  }

  /** Returns false, and changes nothing, if the state is final. */
  synchronized boolean change(Route next) {
    if (route instanceof Route.Final) {
      return false;
    }
    route = next;
    notifyAll();
    return true;
  }

  /** Refuses all requests if another host has the disk, and returns whether it has. */
  synchronized boolean refuseIfInUse(String reason) {
    return route instanceof Route.InUse && change(new Route.Refused(reason));
  }

  /** Holds new requests until {@link #resume} or {@link #change}. */
  synchronized void hold() {
    if (route instanceof Route.Forwarding forwarding) {
      change(new Route.Held(forwarding.forwarder()));
    }
  }

  /** Waits for the forwarded requests until a {@link System#nanoTime} deadline. */
  synchronized void drain(long deadlineNanos) throws IOException {
    while (inFlight > 0) {
      long leftNanos = deadlineNanos - System.nanoTime();
      if (leftNanos <= 0) {
        throw new IOException("the VM's requests took too long");
      }
      Waits.await("forwarded requests", () -> TimeUnit.NANOSECONDS.timedWait(this, leftNanos));
    }
  }

  synchronized void resume() {
    if (route instanceof Route.Held held) {
      change(new Route.Forwarding(held.forwarder()));
    }
  }

  /** Pauses between attempts to get the disk, briefly if a request is waiting for it. */
  @SuppressWarnings("WaitNotInLoop") // the caller looks at the state again
  synchronized void awaitChange() {
    if (route instanceof Route.Pending) {
      Waits.untilInterrupted(() -> wait(waiting.isEmpty() ? RETRY_MILLIS : URGENT_RETRY_MILLIS));
    }
  }
}
