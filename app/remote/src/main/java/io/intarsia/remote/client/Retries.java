package io.intarsia.remote.client;

import io.intarsia.bytes.DebugLog;
import io.intarsia.library.error.LibraryException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Retries with backoff, for a bounded time, when a server is busy or a connection breaks. */
public final class Retries {
  private static final long TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(2);
  private static final long RESET_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long FIRST_WAIT_MILLIS = 250;
  private static final long MAX_WAIT_MILLIS = TimeUnit.SECONDS.toMillis(30);

  private Retries() {}

  @FunctionalInterface
  public interface Attempt<T> {
    @Nullable T run() throws IOException;
  }

  /** Retries while the server is busy. This is always safe: the server has not started the call. */
  static <T> @Nullable T whileBusy(Attempt<T> attempt) throws IOException {
    return run(attempt, false);
  }

  /** Retries an idempotent attempt, also after a broken connection. */
  public static <T> T whileBroken(Attempt<T> attempt) throws IOException {
    return Objects.requireNonNull(run(attempt, true));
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

  private static <T> @Nullable T run(Attempt<T> attempt, boolean mayRepeat) throws IOException {
    long waited = 0;
    long wait = FIRST_WAIT_MILLIS;
    while (true) {
      long begin = System.nanoTime();
      IOException failure;
      long pause = wait;
      try {
        return attempt.run();
      } catch (TransientException e) {
        pause = Math.max(wait, TimeUnit.SECONDS.toMillis(e.afterSeconds()));
        failure = e;
        if (!e.isBusy() && !mayRepeat) {
          throw e;
        }
      } catch (IOException e) {
        failure = e;
        if (!mayRepeat || !isBroken(e)) {
          throw e;
        }
      }
      if (System.nanoTime() - begin > RESET_BACKOFF_NANOS) {
        waited = 0; // it may have made progress; if not, Outage ends the retries
        wait = FIRST_WAIT_MILLIS;
      }
      waited += pause;
      if (waited > TIMEOUT_MILLIS) {
        throw failure;
      }
      DebugLog.retry("a call to the server failed; waiting {} ms", failure, pause);
      pause(pause);
      wait = Math.min(MAX_WAIT_MILLIS, 2 * wait);
    }
  }

  /** Whether the connection failed, as opposed to a local file or disk. */
  static boolean isBroken(IOException e) {
    return e instanceof SocketException
        || e instanceof SocketTimeoutException
        || e instanceof SSLException
        || e instanceof EOFException;
  }

  /** Adds jitter, so that clients do not all retry at once. */
  private static void pause(long millis) throws IOException {
    try {
      Thread.sleep(millis + ThreadLocalRandom.current().nextLong(millis / 2 + 1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the server");
    }
  }
}
