package io.intarsia.bytes.work;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.function.Predicate;

/** Decides whether and when a failed operation is repeated. */
@FunctionalInterface
public interface RetryPolicy {
  @FunctionalInterface
  interface Attempt<T> {
    /** Receives the number of earlier attempts. */
    T run(int failures) throws IOException;
  }

  /** Returns when the next attempt is due, or throws if there is none. */
  void afterFailure(IOException failure, int earlierFailures) throws IOException;

  /** Repeats an attempt until it succeeds or the policy gives up. */
  default <T> T run(Attempt<T> attempt) throws IOException {
    for (int failures = 0; ; failures++) {
      try {
        return attempt.run(failures);
      } catch (IOException e) {
        afterFailure(e, failures);
      }
    }
  }

  /** Retries at once, and logs that. Gives up with the last failure. */
  static RetryPolicy upTo(int attempts, Predicate<IOException> isTransient) {
    return (failure, earlier) -> {
      if (earlier + 1 >= attempts || !isTransient.test(failure)) {
        throw failure;
      }
      if (DebugLog.isOn()) {
        DebugLog.retry("attempt {} failed in {}", failure, earlier + 1, DebugLog.callers());
      }
    };
  }

  /** Adds a step before each repetition, such as a pause or a reconnection. */
  default RetryPolicy then(RetryPolicy next) {
    return (failure, earlier) -> {
      afterFailure(failure, earlier);
      next.afterFailure(failure, earlier);
    };
  }
}
