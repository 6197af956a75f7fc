package io.intarsia.nbd;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Serves one client's requests. Up to 16 threads, started on demand, take turns reading a request
 * and then answer it while the next reads, so a slow request does not block others.
 */
final class Transmission {
  private static final int WORKERS = 16;
  private static final long PAUSE_NANOS = 1_000_000;

  private final Wire wire;
  private final Session session;
  private final Answer answer;
  private final Buffers buffers;
  private final ReentrantLock turn = new ReentrantLock();
  private final AtomicInteger inFlight = new AtomicInteger();

  private final Queue<Thread> helpers = new ConcurrentLinkedQueue<>();

  /** Changed only by the thread whose turn it is. */
  private int workers = 1;

  private volatile boolean ended;

  Transmission(Wire wire, Session session, Buffers buffers) {
    this.wire = wire;
    this.session = session;
    this.buffers = buffers;
    this.answer = new Answer(session, wire);
  }

  /** Returns when the client is done or gone, and all that it asked for is answered. */
  void run() throws InterruptedException {
    work();
    for (Thread helper = helpers.poll(); helper != null; helper = helpers.poll()) {
      helper.join();
    }
  }

  /** Takes no more requests, and waits for those in flight until a time of the system's clock. */
  void finish(long deadlineNanos) {
    ended = true;
    while (inFlight.get() > 0 && deadlineNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void work() {
    boolean more = true;
    while (more) {
      turn.lock();
      try {
        more = !ended && next();
        if (!more) {
          ended = true;
        }
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        // The client has disconnected, or its stream can no longer be parsed.
        ended = true;
        wire.cut();
        return;
      } finally {
        passOn();
      }
    }
  }

  private void passOn() {
    if (turn.isHeldByCurrentThread()) {
      turn.unlock();
    }
  }

  /** Does the next request; false if there is none. */
  private boolean next() throws IOException {
    Request request = Request.read(wire.in());
    if (request == null) {
      return false;
    }
    inFlight.incrementAndGet();
    try {
      if (ended) {
        return false; // no reply: QEMU retries after reconnecting
      }
      if (!turn.hasQueuedThreads() && workers < WORKERS) {
        workers++;
        helpers.add(Thread.ofVirtual().start(this::work));
      }
      handle(request);
      return true;
    } finally {
      inFlight.decrementAndGet();
    }
  }

  private void handle(Request request) throws IOException {
    RequestException refusal = refusal(request);
    if (refusal != null) {
      if (request.command() == Protocol.CMD_WRITE) {
        wire.in().skipNBytes(request.length());
      }
      passOn();
      answer.refuse(request, refusal);
      return;
    }
    if (request.command() != Protocol.CMD_WRITE) {
      passOn();
    }
    byte[] buffer = buffers.take();
    try {
      if (request.command() == Protocol.CMD_WRITE) {
        write(request, buffer);
      } else {
        answer.give(request, buffer);
      }
    } finally {
      buffers.give(buffer);
    }
  }

  private @Nullable RequestException refusal(Request request) {
    try {
      request.check(session.export(), session.allocation());
      return null;
    } catch (RequestException e) {
      return e;
    }
  }

  /** Writes piece by piece, and passes the turn on as soon as the last one is in memory. */
  private void write(Request request, byte[] buffer) throws IOException {
    RequestException failure = null;
    for (long done = 0; done < request.length(); ) {
      int piece = (int) Math.min(request.length() - done, Buffers.DATA);
      wire.receive(buffer, Buffers.HEAD, piece);
      if (done + piece == request.length()) {
        passOn();
      }
      if (failure == null) {
        failure = answer.write(request.offset() + done, buffer, piece);
      }
      done += piece;
    }
    answer.written(request, failure);
  }
}
