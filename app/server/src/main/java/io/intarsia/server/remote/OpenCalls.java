package io.intarsia.server.remote;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.server.http.RefusedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The resumable calls, by user and ID. Thread-safe. */
final class OpenCalls implements AutoCloseable {
  /** The total size of final responses that are kept for replay. */
  private static final int MAX_REPLAY_BYTES = 16 << 20;

  /** During shutdown, the server waits this long for a silent client. */
  private static final long SHUTDOWN_TIMEOUT = TimeUnit.MINUTES.toNanos(1);

  private static final long PAUSE_MILLIS = 50;
  private static final int MAX_ENDED = 10_000;

  private final Map<String, ResumableCall> calls = new LinkedHashMap<>();
  private final Deque<Ended> ended = new ArrayDeque<>();
  private final long started = System.nanoTime();
  private long purged = started;
  private int keptBytes;
  private boolean isClosing;

  /** A finished call and the size of its last response. */
  private record Ended(ResumableCall call, int keptBytes) {}

  /**
   * Finds or starts the call that a round trip belongs to.
   *
   * @param begin runs a new call on another thread
   * @return null if the call is unknown
   * @throws RefusedException if the call is new and the server is stopping
   */
  synchronized @Nullable ResumableCall find(
      Principal user, RoundTrip roundTrip, Operation operation, Consumer<ResumableCall> begin)
      throws RefusedException {
    String key = user.name() + " " + roundTrip.call();
    ResumableCall known = calls.get(key);
    if (known != null || roundTrip.number() > 1 || roundTrip.next() == RoundTrip.Next.GONE) {
      return known;
    }
    long now = System.nanoTime();
    if (roundTrip.isRepeated() && now - started < ResumableCall.IDLE_TIMEOUT) {
      return null; // the previous server process may already have run it
    }
    if (isClosing) {
      throw new RefusedException(Failure.Kind.BUSY, "the server is stopping: try again later");
    }
    if (now - purged > TimeUnit.SECONDS.toNanos(1)) {
      purged = now;
      calls
          .values()
          .removeIf(call -> call.hasEnded() && call.isSilentFor(ResumableCall.IDLE_TIMEOUT));
    }
    ResumableCall call = new ResumableCall(key, operation.opensDisk());
    calls.put(key, call);
    begin.accept(call);
    return call;
  }

  /** Bounds the memory of finished calls that are kept for replay. */
  synchronized void hasEnded(ResumableCall call) {
    Ended newest = new Ended(call, call.keptBytes());
    ended.addLast(newest);
    keptBytes += newest.keptBytes;
    while (keptBytes > MAX_REPLAY_BYTES || ended.size() > MAX_ENDED) {
      Ended oldest = ended.removeFirst();
      keptBytes -= oldest.keptBytes;
      oldest.call.dropResponse();
      if (ended.size() >= MAX_ENDED) {
        calls.remove(oldest.call.name());
      }
    }
  }

  /**
   * Rejects new calls and waits for those whose clients are still polling. Disk readers reconnect
   * to the next server.
   */
  @Override
  public void close() {
    synchronized (this) {
      isClosing = true;
      calls.values().forEach(ResumableCall::stopReading);
    }
    while (isAnyLeft()) {
      if (!Waits.untilInterrupted(() -> Thread.sleep(PAUSE_MILLIS))) {
        return;
      }
    }
  }

  private synchronized boolean isAnyLeft() {
    return calls.values().stream()
        .anyMatch(call -> !call.isDone() && !call.isSilentFor(SHUTDOWN_TIMEOUT));
  }
}
