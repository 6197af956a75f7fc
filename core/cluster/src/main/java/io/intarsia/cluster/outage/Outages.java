package io.intarsia.cluster.outage;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Retrying;
import io.intarsia.bytes.work.Retrying.Reaction;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Decides how long requests wait for one service: the bucket or the database. Thread-safe. */
public final class Outages implements AutoCloseable {
  /** Shorter outages, such as a failover, are not reported. */
  private static final Duration QUIET = Duration.ofSeconds(10);

  private static final ScheduledThreadPoolExecutor TIMER = timer();
  private static final ThreadLocal<Integer> LOCKS_HELD = ThreadLocal.withInitial(() -> 0);

  private final String service;
  private final Policy policy;
  private final Retrying retrying;

  /**
   * How long a process waits.
   *
   * @param servesVms whether reads wait for {@link Retrying#VM_TIMEOUT} while disks are served
   * @param quiet how long an outage lasts before it is reported
   */
  public record Policy(
      Duration timeout,
      boolean servesVms,
      DiskServers servers,
      Duration quiet,
      Consumer<String> warnings) {
    public Policy(
        Duration timeout, boolean servesVms, DiskServers servers, Consumer<String> warnings) {
      this(timeout, servesVms, servers, QUIET, warnings);
    }
  }

  @FunctionalInterface
  public interface Attempt<T> {
    /**
     * Throws {@link UnavailableException} to be repeated. Should end early once it is abandoned.
     */
    T run(BooleanSupplier isAbandoned) throws IOException;
  }

  /** Takes a name such as "the database". */
  public Outages(String service, Duration maxPause, Policy policy) {
    this.service = service;
    this.policy = policy;
    this.retrying =
        new Retrying(service + " is responding again", maxPause, policy.servers, policy.warnings);
  }

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("outages").factory());
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  /**
   * Counts this thread's cluster-wide locks. Their holder never waits like a VM, since that would
   * stop all hosts.
   */
  public static void countLocks(int change) {
    LOCKS_HELD.set(LOCKS_HELD.get() + change);
  }

  public Duration timeout() {
    return policy.timeout;
  }

  /**
   * Runs a request that a guest may depend on. It may take as long as {@code work} without an
   * outage.
   */
  public <T> T read(Duration work, Attempt<T> attempt) throws IOException {
    boolean mayBeForVm = policy.servesVms && LOCKS_HELD.get() == 0;
    return run(work, () -> mayBeForVm && policy.servers.areRunning(), attempt);
  }

  /** Runs any other request. */
  public <T> T run(Duration work, Attempt<T> attempt) throws IOException {
    return run(work, () -> false, attempt);
  }

  private <T> T run(Duration work, BooleanSupplier isForVm, Attempt<T> attempt) throws IOException {
    long start = System.nanoTime();
    Retrying.Request request =
        retrying.begin(() -> isForVm.getAsBoolean() ? Retrying.VM_TIMEOUT : policy.timeout);
    AtomicReference<String> problem = new AtomicReference<>(service + " is not responding");
    Future<?> warning =
        TIMER.schedule(
            () -> request.report(String.valueOf(problem.get())),
            work.plus(policy.quiet).toMillis(),
            TimeUnit.MILLISECONDS);
    try {
      return request.run(
          failures -> {
            try {
              return attempt.run(request::isAbandoned);
            } catch (UnavailableException e) {
              problem.set(String.valueOf(e.getMessage()));
              request.exclude(
                  failures == 0 ? Math.min(work.toNanos(), System.nanoTime() - start) : 0);
              throw e;
            }
          },
          e -> reaction(e, isForVm.getAsBoolean(), System.nanoTime() - start),
          e -> new ClusterException(e.getMessage() + "; try again later", e.getCause()));
    } catch (ClosedChannelException e) {
      throw new ClusterException("interrupted while waiting for " + service, e);
    } finally {
      warning.cancel(false);
    }
  }

  private Reaction reaction(IOException failure, boolean isForVm, long elapsedNanos) {
    if (!(failure instanceof UnavailableException unavailable)) {
      return Reaction.FAIL;
    }
    if (unavailable.isRefusal()) {
      return isForVm ? Reaction.WARN_AND_WAIT : Reaction.FAIL;
    }
    return elapsedNanos < policy.quiet.toNanos() ? Reaction.WAIT : Reaction.WARN_AND_WAIT;
  }

  /** Ends all waits. */
  @Override
  public void close() {
    retrying.close();
  }
}
