package io.intarsia.remote.download;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.download.RetryableException.Remedy;
import java.io.IOException;
import java.time.Duration;

/** Waits between attempts, and gives up once there has been no progress for too long. */
final class Backoff implements RetryPolicy {
  /** The longest time to wait in response to Retry-After headers. */
  static final Duration MAX_REQUESTED = Duration.ofMinutes(5);

  /** Ends attempts that each run into a timeout. */
  private static final Duration MAX_STALLED = Duration.ofMinutes(2);

  private static final Duration FIRST_WAIT = Duration.ofMillis(250);
  private static final Duration NOTICEABLE = Duration.ofSeconds(2);
  private static final int MAX_WAITS = 8; // 64 s in all
  private static final int MAX_WAITS_WITHOUT_ANSWER = 5; // 8 s; the URL is probably wrong
  private static final int MAX_MIRRORS = 6;

  private final WebClient client;
  private final long startNanos = System.nanoTime();
  private Duration requested = Duration.ZERO;
  private int waits;
  private int mirrors;

  Backoff(WebClient client) {
    this.client = client;
  }

  /** Repeats an attempt for as long as that is worthwhile. */
  @Override
  public void afterFailure(IOException failure, int earlierFailures) throws IOException {
    if (!(failure instanceof RetryableException retryable)) {
      throw failure;
    }
    await(retryable);
  }

  /** Returns when the next attempt is due. If there is none, throws a final exception. */
  void await(RetryableException failure) throws IOException {
    Duration stalled = Duration.ofNanos(System.nanoTime() - startNanos).minus(requested);
    requested = requested.plus(failure.retryAfter());
    boolean isOutage = failure.remedy() == Remedy.WAIT;
    int maxWaits = client.wasAnswered() ? MAX_WAITS : MAX_WAITS_WITHOUT_ANSWER;
    if ((isOutage ? waits >= maxWaits : mirrors >= MAX_MIRRORS)
        || stalled.compareTo(MAX_STALLED) > 0
        || requested.compareTo(MAX_REQUESTED) > 0) {
      throw new LibraryException(String.valueOf(failure.getMessage()), failure);
    }
    Duration wait;
    if (isOutage) {
      Duration doubled = FIRST_WAIT.multipliedBy(1L << waits++);
      wait = doubled.compareTo(failure.retryAfter()) < 0 ? failure.retryAfter() : doubled;
    } else {
      wait = FIRST_WAIT;
      mirrors++;
    }
    if (wait.compareTo(NOTICEABLE) >= 0) {
      client.warn(failure.getMessage() + "; retrying in " + wait.toSeconds() + " s");
    }
    DebugLog.retry("a download failed; waiting {}", failure, wait);
    client.preferNextAddress();
    Waits.await("the server", () -> Thread.sleep(wait));
  }
}
