package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.StalledException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Repeats requests that have gone silent. A dead connection looks like a slow provider, so the
 * original request continues until the repetition has overtaken it. Thread-safe.
 */
final class StallWatch {
  private static final int REPEAT_SECONDS = 5;

  /** Longer, because a repetition must start rclone and log in. */
  private static final int REPEAT_AGAIN_SECONDS = 9;

  private static final int WARNING_SECONDS = 20;
  private static final int CHECKS_PER_SECOND = 5;

  /** A congested link silences all requests, and repeating them all would make that worse. */
  private final Semaphore repetitions = new Semaphore(2);

  private final String mirror;
  private final Duration second;
  private final Duration maxSilence;
  private final Consumer<String> warnings;
  private final AtomicBoolean isReported = new AtomicBoolean();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("rclone-request").factory());
  private volatile long anyProgressNanos = System.nanoTime();

  /** May run several times at once, and must end when its thread is interrupted. */
  @FunctionalInterface
  interface Request<T> {
    /** Reports the bytes that it receives, or 0 for any other step. */
    T run(Progress progress) throws IOException;
  }

  /**
   * @param second the unit of the delays, which tests shorten
   * @param maxSilence after which any request fails
   */
  StallWatch(String mirror, Duration second, Duration maxSilence, Consumer<String> warnings) {
    this.mirror = mirror;
    this.second = second;
    this.maxSilence = maxSilence;
    this.warnings = warnings;
  }

  /**
   * Runs a request. It fails early if neither it nor any other request makes progress.
   *
   * @param firstStep how long that may last before the response begins
   * @param nextStep how long it may last afterwards
   */
  <T> T run(Duration firstStep, Duration nextStep, Request<T> request) throws IOException {
    Semaphore ended = new Semaphore(0);
    Run<T> leader = new Run<>(request, ended);
    Run<T> repetition = null;
    try {
      while (!leader.result.isDone()) {
        if (repetition == null) {
          if (leader.isSilentFor(REPEAT_SECONDS) && repetitions.tryAcquire()) {
            DebugLog.event("repeating a stalled request to the mirror");
            repetition = new Run<>(request, ended);
          }
        } else if (repetition.hasOvertaken(leader)) {
          endRace(leader);
          leader = repetition;
          repetition = null;
          continue;
        } else if (!leader.isSilentFor(REPEAT_SECONDS)
            || repetition.isSilentFor(REPEAT_AGAIN_SECONDS)) {
          endRace(repetition);
          repetition = null;
        }
        checkSilence(leader, leader.received.get() == 0 ? firstStep : nextStep);
        pause(ended);
      }
      return Threads.await(leader.result);
    } finally {
      leader.result.cancel(true);
      if (repetition != null) {
        endRace(repetition);
      }
    }
  }

  private void endRace(Run<?> loser) {
    loser.result.cancel(true);
    repetitions.release();
  }

  private void checkSilence(Run<?> run, Duration limit) throws StalledException {
    long ownNanos = System.nanoTime() - run.progressNanos;
    long sharedNanos = Math.min(ownNanos, System.nanoTime() - anyProgressNanos);
    if (sharedNanos >= limit.toNanos()) {
      throw new StalledException(mirror, limit);
    }
    if (ownNanos >= maxSilence.toNanos()) {
      throw new StalledException(mirror, maxSilence);
    }
    if (sharedNanos >= WARNING_SECONDS * second.toNanos() && !isReported.getAndSet(true)) {
      warnings.accept(mirror + " is not responding; still waiting");
    }
  }

  private void pause(Semaphore ended) throws IOException {
    try {
      var _ = ended.tryAcquire(second.toNanos() / CHECKS_PER_SECOND, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for rclone");
    }
    if (threads.isShutdown()) {
      throw new ClosedChannelException();
    }
  }

  /** Ends all requests, and waits until they have killed their processes. */
  void close() {
    threads.shutdownNow();
    boolean wasInterrupted = Thread.interrupted();
    try {
      threads.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** One execution of a request, in its own thread. */
  private final class Run<T> implements Progress {
    private final AtomicLong received = new AtomicLong();
    private final FutureTask<T> result;
    private volatile long progressNanos = System.nanoTime();

    Run(Request<T> request, Semaphore ended) throws ClosedChannelException {
      FutureTask<T> task = new FutureTask<>(() -> request.run(this));
      this.result = task;
      try {
        threads.execute(() -> {
          task.run();
          ended.release();
        });
      } catch (RejectedExecutionException e) {
        throw new ClosedChannelException();
      }
    }

    boolean isSilentFor(int seconds) {
      return System.nanoTime() - progressNanos >= seconds * second.toNanos();
    }

    /** A failure does not count: the server may just refuse another connection. */
    boolean hasOvertaken(Run<T> other) {
      return result.isDone()
          ? result.state() == Future.State.SUCCESS
          : received.get() > other.received.get();
    }

    @Override
    public void advance(long bytes) {
      if (received.getAndAdd(Math.max(1, bytes)) == 0 && !isSilentFor(REPEAT_SECONDS)) {
        isReported.set(false); // a provider that is always slow is reported only once
      }
      progressNanos = System.nanoTime();
      anyProgressNanos = progressNanos;
    }

    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public void end() {}

    @Override
    public void note(String text) {}
  }
}
