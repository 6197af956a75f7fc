package io.intarsia.server.remote;

import io.intarsia.bytes.work.Activity;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Tells the client that a call without output is making progress. It stops when the call completes
 * no I/O, as on a hung disk, and the client then times out.
 */
final class Heartbeat implements AutoCloseable {
  static final Duration INTERVAL = Duration.ofSeconds(15);

  /** Platform threads, because busy calls can occupy all carriers of virtual threads. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform()
              .daemon()
              .name("heartbeat")
              .inheritInheritableThreadLocals(false)
              .factory());

  private final Activity activity = new Activity();
  private final Activity.Scope attached = activity.attach();
  private boolean isClosed;

  /** Observes the calling thread, and sends nothing until {@link #start}. */
  Heartbeat() {}

  void start(Wire wire, Duration interval) {
    THREADS.execute(() -> beat(wire, interval));
  }

  private synchronized void beat(Wire wire, Duration interval) {
    try {
      long reported = 0;
      while (!isClosed) {
        TimeUnit.NANOSECONDS.timedWait(this, interval.toNanos());
        long position = activity.position();
        if (!isClosed && position != reported) {
          reported = position;
          wire.send(Protocol.WORKING, null);
          wire.flush();
        }
      }
    } catch (IOException | InterruptedException e) {
      // The client has disconnected, which the call notices at its next message.
    }
  }

  /** Nothing is sent after this returns. Must be called by the observed thread. */
  @Override
  public synchronized void close() {
    isClosed = true;
    attached.close();
    notifyAll();
  }
}
