package io.intarsia.nbd;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.live.client.Requester;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Serves one client's requests. The thread that reads a request answers it. Up to 15 more, started
 * on demand, take over the reading when an answer is slow, so that it does not block others.
 */
final class Transmission {
  private static final int MAX_THREADS = 16;

  /** Longer than a small read from the page cache, and shorter than one from an SSD. */
  private static final long SLOW_NANOS = TimeUnit.MICROSECONDS.toNanos(70);

  /** Enough for the longest write that a Linux guest sends by default. */
  private static final int MAX_WRITE_BUFFERS = 5;

  private static final int RECENT_REQUESTS = 64;
  private static final long PAUSE_NANOS = 1_000_000;

  private final ClientChannel wire;
  private final Session session;
  private final RequestHandler handler;
  private final Buffers buffers;
  private final CopiedRanges copied = new CopiedRanges();
  private final LeaderFollowers leadership = new LeaderFollowers();
  private final AtomicInteger inFlight = new AtomicInteger();

  /** The threads that serve this connection. */
  private final Phaser threads = new Phaser(1);

  /** Those of them that are followers. */
  private final AtomicInteger followers = new AtomicInteger();

  /** Whether the last read or write was slow, which the next probably is too. */
  private volatile boolean wasSlow;

  private volatile Disconnect disconnect = Disconnect.INTERRUPTED;

  /** Belongs to the leader. */
  private long requestsSinceOverlap = RECENT_REQUESTS;

  Transmission(ClientChannel wire, Session session, Buffers buffers) {
    this.wire = wire;
    this.session = session;
    this.buffers = buffers;
    this.handler = new RequestHandler(session, wire, copied);
  }

  /** Returns once the client has disconnected and all its requests are answered or dropped. */
  void run() throws InterruptedException {
    Requester.serve(
        this::hasDisconnected,
        () -> {
          serveAsLeader();
          followers.incrementAndGet();
          help();
        });
    threads.awaitAdvanceInterruptibly(threads.arriveAndDeregister());
  }

  /** Asks the socket, since all threads may be waiting, with further requests still unread. */
  private boolean hasDisconnected() {
    if (!wire.hasEnded()) {
      return false;
    }
    if (!leadership.hasEnded()) {
      disconnect = Disconnect.CLOSED;
      leadership.end();
    }
    return true;
  }

  /** Valid once {@link #run} has returned. */
  Disconnect disconnect() {
    return disconnect;
  }

  /**
   * Stops reading requests, and waits for those in flight until a {@link System#nanoTime} deadline.
   */
  void finish(long deadlineNanos) {
    leadership.end();
    while (inFlight.get() > 0 && deadlineNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /**
   * Serves until the connection ends or no longer needs this thread, which counts as a follower.
   */
  private void help() {
    try {
      while (leadership.awaitLeadership()) {
        followers.decrementAndGet();
        serveAsLeader();
        followers.incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      followers.decrementAndGet();
    }
  }

  private void serveAsLeader() {
    try {
      while (next()) {}
    } catch (IOException | RuntimeException | Error e) {
      // The client has disconnected, or its stream can no longer be parsed.
      leadership.end();
      wire.abort();
    }
  }

  /** Handles the next request; returns whether this thread is to read another. */
  private boolean next() throws IOException {
    Request request = leadership.hasEnded() ? null : Request.read(wire.in());
    if (request == null || request.command() == Protocol.CMD_DISC) {
      if (request != null) {
        disconnect = Disconnect.REQUESTED;
      } else if (!leadership.hasEnded()) {
        disconnect = Disconnect.CLOSED;
      }
      leadership.end();
      return false;
    }
    inFlight.incrementAndGet();
    try {
      // after the end there is no reply: QEMU retries after reconnecting
      return !leadership.hasEnded() && leadership.tryLead(handle(request));
    } finally {
      inFlight.decrementAndGet();
    }
  }

  /** Answers a request, and returns the result of {@link LeaderFollowers#offer}. */
  private long handle(Request request) throws IOException {
    RequestException rejection = rejection(request);
    if (rejection != null) {
      if (request.command() == Protocol.CMD_WRITE) {
        wire.in().skipNBytes(request.length());
      }
      long offered = offerLeadership(request, false);
      handler.refuse(request, rejection);
      return offered;
    }
    if (request.command() == Protocol.CMD_WRITE) {
      return write(request);
    }
    DiskCopy copy = copied.copyOf(request);
    boolean isRead = request.command() == Protocol.CMD_READ;
    long offered = offerLeadership(request, !isRead || wasSlow);
    if (request.command() == Protocol.CMD_FLUSH) {
      handler.flush(request); // without a buffer, since it may wait out an outage
      return offered;
    }
    ByteBuffer buffer = buffers.take();
    try {
      long started = System.nanoTime();
      DiskCopy.run(copy, () -> handler.execute(request, buffer));
      if (isRead) {
        wasSlow = System.nanoTime() - started > SLOW_NANOS;
      }
      return offered;
    } finally {
      buffers.release(buffer);
    }
  }

  private @Nullable RequestException rejection(Request request) throws IOException {
    try {
      request.check(session.export(), session.allocation());
      awaitWriteLock(request);
      return null;
    } catch (RequestException e) {
      return e;
    }
  }

  /** Before the request takes buffers, which the holder of the lock needs. */
  private void awaitWriteLock(Request request) throws IOException, RequestException {
    WriteLock.Client writer = session.handle().writer();
    if (writer == null) {
      return;
    }
    switch (request.command()) {
      case Protocol.CMD_READ -> writer.beforeRead(request.offset() + request.length());
      case Protocol.CMD_WRITE, Protocol.CMD_WRITE_ZEROES, Protocol.CMD_TRIM ->
          writer.beforeWrite(() -> hasDisconnected() || leadership.hasEnded());
      default -> {}
    }
  }

  /** Receives a long write into several buffers if it can, so that the next one overlaps it. */
  private long write(Request request) throws IOException {
    List<ByteBuffer> held = new ArrayList<>(MAX_WRITE_BUFFERS);
    try {
      long wanted = Math.min(Math.ceilDiv(request.length(), Buffers.DATA), MAX_WRITE_BUFFERS);
      for (ByteBuffer buffer = buffers.take(); buffer != null; ) {
        held.add(buffer);
        buffer = held.size() < wanted ? buffers.takeSpare() : null;
      }
      return write(request, held);
    } finally {
      held.forEach(buffers::release);
    }
  }

  /**
   * Fills the buffers and writes them, repeatedly. Offers the leadership once all data has been
   * received.
   */
  private long write(Request request, List<ByteBuffer> held) throws IOException {
    RequestException failure = null;
    long offered = 0;
    long started = 0;
    for (long done = 0; done < request.length(); ) {
      long end = Math.min(request.length(), done + (long) held.size() * Buffers.DATA);
      for (int i = 0; done + (long) i * Buffers.DATA < end; i++) {
        wire.receive(held.get(i).slice(Buffers.HEAD, piece(done + (long) i * Buffers.DATA, end)));
      }
      if (end == request.length()) {
        offered = offerLeadership(request, wasSlow || request.has(Protocol.CMD_FLAG_FUA));
        started = System.nanoTime();
      }
      for (int i = 0; done < end; i++) {
        if (failure == null) {
          failure = handler.write(request.offset() + done, held.get(i), piece(done, end));
        }
        done += piece(done, end);
      }
    }
    wasSlow = System.nanoTime() - started > SLOW_NANOS;
    held.forEach(buffers::release); // a flush may wait out an outage
    held.clear();
    handler.written(request, failure);
    return offered;
  }

  private static int piece(long from, long end) {
    return (int) Math.min(end - from, Buffers.DATA);
  }

  /** Handing over at once is pointless for a client that waits for each answer. */
  private long offerLeadership(Request request, boolean isSlow) {
    requestsSinceOverlap = wire.hasBufferedInput() ? 0 : requestsSinceOverlap + 1;
    boolean expectsMore =
        requestsSinceOverlap < RECENT_REQUESTS || request.length() >= Buffers.DATA;
    if (followers.get() == 0 && threads.getRegisteredParties() < MAX_THREADS) {
      startHelper();
    }
    return leadership.offer(isSlow && expectsMore);
  }

  private void startHelper() {
    if (!buffers.helperSlots().tryAcquire()) {
      return;
    }
    threads.register();
    followers.incrementAndGet();
    try {
      Thread.ofPlatform().daemon().name("nbd").start(this::runHelper);
    } catch (OutOfMemoryError e) {
      followers.decrementAndGet(); // the host allows no more threads
      endHelper();
    }
  }

  private void runHelper() {
    try {
      Requester.serve(this::hasDisconnected, this::help);
    } finally {
      endHelper();
    }
  }

  private void endHelper() {
    buffers.helperSlots().release();
    threads.arriveAndDeregister();
  }
}
