package io.intarsia.mirror.read;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.bytes.work.RetryPolicy.Attempt;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.UnreadableException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Repeats requests while a mirror is unavailable, and reports the outage once. Thread-safe. */
final class Retrying {
  private static final long MAX_PAUSE_MILLIS = 10_000;

  private final Patience patience;
  private final Consumer<String> warnings;
  private final AtomicBoolean isReported = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);

  Retrying(Patience patience, Consumer<String> warnings) {
    this.patience = patience;
    this.warnings = warnings;
  }

  /** Retries the first request, unless its failure shows that the address is wrong. */
  <T> T open(Attempt<T> attempt) throws IOException {
    return run(
        attempt,
        patience.openingTimeout(),
        e ->
            e instanceof UnknownRemoteException
                || (e instanceof NoMirrorException && !patience.trustsAddress()));
  }

  /** Retries a request, unless its failure shows what is wrong with the file itself. */
  <T> T run(Attempt<T> attempt) throws IOException {
    return run(
        attempt,
        patience.timeout(),
        e ->
            e instanceof NoSuchFileException
                || e instanceof EOFException
                || e instanceof UnreadableException
                || e instanceof ArchivedException);
  }

  /**
   * Makes at least three attempts; a stalled request has already had them. A timeout is never a
   * {@code StoreException}, which callers would take for damage.
   */
  private <T> T run(Attempt<T> attempt, Duration timeout, Predicate<IOException> isFinal)
      throws IOException {
    long start = System.nanoTime();
    RetryPolicy policy =
        (e, failures) -> {
          if (isFinal.test(e)) {
            throw e;
          }
          DebugLog.event("a read from the mirror failed: {}", e);
          pause(0);
          if (failures < 2 && !(e instanceof StalledException)) {
            return;
          }
          if (System.nanoTime() - start >= timeout.toNanos()) {
            throw new LibraryException(String.valueOf(e.getMessage()), e);
          }
          if (!isReported.getAndSet(true)) {
            String limit =
                timeout.toHours() > 1 ? timeout.toHours() + " hours" : DurationText.of(timeout);
            warnings.accept(e.getMessage() + "; retrying for up to " + limit);
          }
          pause(Math.min(MAX_PAUSE_MILLIS, 100L * failures * failures));
        };
    return policy.run(failures -> {
      T result = attempt.run(failures);
      if (failures > 0 && isReported.getAndSet(false)) {
        warnings.accept("the mirror can be read again");
      }
      return result;
    });
  }

  /** Throws if the thread was interrupted or the mirror closed. */
  private void pause(long millis) throws IOException {
    try {
      if (closed.await(millis, TimeUnit.MILLISECONDS)) {
        throw new ClosedChannelException();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    }
  }

  /** Ends all waits. */
  void close() {
    closed.countDown();
  }
}
