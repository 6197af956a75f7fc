package io.intarsia.remote.client;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Retries with backoff, for a bounded time, when a server is busy or a connection breaks. */
public final class Retries {
  private static final long TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(2);
  private static final long RESET_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long FIRST_WAIT_MILLIS = 250;
  private static final long MAX_WAIT_MILLIS = TimeUnit.SECONDS.toMillis(30);

  private long beginNanos = System.nanoTime();
  private long waitedMillis;
  private long waitMillis = FIRST_WAIT_MILLIS;

  private Retries() {}

  @FunctionalInterface
  public interface Attempt<T> {
    @Nullable T run() throws IOException;
  }

  /** Retries while the server is busy. This is always safe: the server has not started the call. */
  static <T> @Nullable T whileBusy(Attempt<T> attempt) throws IOException {
    return run(attempt, e -> e instanceof TransientException refusal && refusal.isBusy());
  }

  /** Retries an idempotent attempt, also after a broken connection. */
  public static <T> T whileBroken(Attempt<T> attempt) throws IOException {
    return Objects.requireNonNull(
        run(attempt, e -> e instanceof TransientException || isBroken(e)));
  }

  /**
   * Retries a request that the server deduplicates.
   *
   * @throws LibraryException if all retries fail; the caller should not retry
   */
  static <T> T untilAnswered(ServerAddress server, Attempt<T> attempt) throws IOException {
    try {
      return whileBroken(attempt);
    } catch (TransientException e) {
      throw new LibraryException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw isBroken(e)
          ? new LibraryException("lost the connection to " + server + ": " + e.getMessage(), e)
          : e;
    }
  }

  private static <T> @Nullable T run(Attempt<T> attempt, Predicate<IOException> isTransient)
      throws IOException {
    Retries state = new Retries();
    RetryPolicy policy = (failure, _) -> state.backOff(failure, isTransient.test(failure));
    return policy.run(_ -> Optional.ofNullable(attempt.run())).orElse(null);
  }

  private void backOff(IOException failure, boolean isTransient) throws IOException {
    long requestedSeconds = failure instanceof TransientException e ? e.afterSeconds() : 0;
    long pause = Math.max(waitMillis, TimeUnit.SECONDS.toMillis(requestedSeconds));
    if (System.nanoTime() - beginNanos > RESET_BACKOFF_NANOS) {
      waitedMillis = 0; // it may have made progress; if not, Outage ends the retries
      waitMillis = FIRST_WAIT_MILLIS;
    }
    waitedMillis += pause;
    if (!isTransient || waitedMillis > TIMEOUT_MILLIS) {
      throw failure;
    }
    DebugLog.retry("a call to the server failed; waiting {} ms", failure, pause);
    // Adds jitter, so that clients do not all retry at once.
    long jitter = ThreadLocalRandom.current().nextLong(pause / 2 + 1);
    Waits.await("the server", () -> Thread.sleep(pause + jitter));
    waitMillis = Math.min(MAX_WAIT_MILLIS, 2 * waitMillis);
    beginNanos = System.nanoTime();
  }

  /** Whether the connection failed, as opposed to a local file or disk. */
  static boolean isBroken(IOException e) {
    return e instanceof SocketException
        || e instanceof SocketTimeoutException
        || e instanceof SSLException
        || e instanceof EOFException;
  }
}
