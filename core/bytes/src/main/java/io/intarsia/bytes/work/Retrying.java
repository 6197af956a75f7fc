package io.intarsia.bytes.work;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.bytes.work.RetryPolicy.Attempt;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Repeats requests while a service is unavailable, with exponential backoff and jitter, and reports
 * each outage once. Thread-safe.
 */
public final class Retrying {
  /** A guest survives a long wait better than an I/O error. */
  public static final Duration VM_TIMEOUT = Duration.ofHours(24);

  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long POLL_MILLIS = 200;

  private final String recovery;
  private final Duration maxPause;
  private final DiskServers servers;
  private final Consumer<String> warnings;

  /** The requests that have reported the outage and still wait. */
  private final Set<Request> affected = new HashSet<>();

  private volatile boolean isReported;
  private volatile boolean isClosed;

  /** What to do about a failed attempt. */
  public enum Reaction {
    FAIL,
    /** Repeats it at once. From the third failure on, this means {@link #WARN_AND_WAIT}. */
    REPEAT,
    WAIT,
    WARN_AND_WAIT
  }

  /** Takes the message that announces the end of an outage. */
  public Retrying(
      String recovery, Duration maxPause, DiskServers servers, Consumer<String> warnings) {
    this.recovery = recovery;
    this.maxPause = maxPause;
    this.servers = servers;
    this.warnings = warnings;
  }

  /** Begins a request, whose timeout may change while it waits. */
  public Request begin(Supplier<Duration> timeout) {
    return new Request(timeout);
  }

  /** Ends all waits. */
  public void close() {
    isClosed = true;
  }

  /** Random, so that the hosts that an outage has stopped do not all return at once. */
  static long pauseMillis(int failures, Duration max, RandomGenerator random) {
    long limit = Math.min(max.toMillis(), FIRST_PAUSE_MILLIS << Math.min(failures, Integer.SIZE));
    return random.nextLong(limit / 2, limit + 1);
  }

  /** One request with all its attempts. Other threads may only {@link #report}. */
  public final class Request {
    private final Supplier<Duration> timeout;
    private final boolean beganWhileServing = servers.areRunning();
    private long startNanos = System.nanoTime();
    private boolean hasEnded;

    private Request(Supplier<Duration> timeout) {
      this.timeout = timeout;
    }

    /**
     * Repeats an attempt until it succeeds.
     *
     * @param giveUp converts the last failure when the time is up
     */
    public <T> T run(
        Attempt<T> attempt,
        Function<IOException, Reaction> reactions,
        UnaryOperator<IOException> giveUp)
        throws IOException {
      RetryPolicy policy =
          (e, failures) -> {
            Reaction reaction = reactions.apply(e);
            if (reaction == Reaction.FAIL) {
              throw e;
            }
            DebugLog.retry("a request failed", e);
            if (!awaitRetry(e, reaction, failures)) {
              throw giveUp.apply(e);
            }
          };
      boolean succeeded = false;
      try {
        T result = policy.run(attempt);
        succeeded = true;
        return result;
      } finally {
        end(succeeded);
      }
    }

    private boolean awaitRetry(IOException failure, Reaction reaction, int failures)
        throws IOException {
      sleep(0);
      if (reaction == Reaction.REPEAT && failures < 2) {
        return !isAbandoned();
      }
      long leftMillis = timeout.get().minusNanos(System.nanoTime() - startNanos).toMillis();
      if (leftMillis <= 0) {
        return false;
      }
      if (reaction != Reaction.WAIT) {
        report(String.valueOf(failure.getMessage()));
      }
      long pause =
          Math.min(leftMillis, pauseMillis(failures, maxPause, ThreadLocalRandom.current()));
      for (; pause > 0 && !isAbandoned(); pause -= POLL_MILLIS) {
        sleep(Math.min(pause, POLL_MILLIS));
      }
      return !isAbandoned();
    }

    private void sleep(long millis) throws ClosedChannelException {
      if (!Waits.untilInterrupted(() -> Thread.sleep(millis))) {
        throw new ClosedByInterruptException();
      }
      if (isClosed) {
        throw new ClosedChannelException();
      }
    }

    /** Whether an outage is delaying the shutdown of the {@link DiskServers}. */
    public boolean isAbandoned() {
      return isReported && (beganWhileServing ? !servers.areRunning() : servers.areStopping());
    }

    /** Excludes time that was spent on a transfer from the timeout. */
    public void exclude(long nanos) {
      startNanos += nanos;
    }

    /** Warns of the outage, unless another request has. */
    public void report(String problem) {
      synchronized (affected) {
        if (!hasEnded && affected.add(this) && !isReported) {
          isReported = true;
          Duration limit = timeout.get();
          warnings.accept(
              problem
                  + "; retrying for up to "
                  + (limit.toHours() > 1 ? limit.toHours() + " hours" : DurationText.of(limit)));
        }
      }
    }

    private void end(boolean succeeded) {
      synchronized (affected) {
        hasEnded = true;
        affected.remove(this);
        if (succeeded && isReported && affected.isEmpty()) {
          isReported = false;
          warnings.accept(recovery);
        }
      }
    }
  }
}
