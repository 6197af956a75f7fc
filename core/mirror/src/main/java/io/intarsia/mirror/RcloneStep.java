package io.intarsia.mirror;

import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.StoppedException;
import io.intarsia.mirror.RemoteSession.Task;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One call of {@link RemoteSession#forEach}. If it stalls or is interrupted, the process is killed,
 * because not every back end can cancel a request.
 */
final class RcloneStep {
  private static final Duration MAX_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("rclone-request").factory());

  private final RcloneControl control;
  private final RcloneRequests requests;
  private final JsonNode options;
  private final Duration stall;
  private final Progress progress;
  private final Map<String, String> errors = Collections.synchronizedMap(new LinkedHashMap<>());
  private final AtomicInteger next = new AtomicInteger();
  private volatile JsonNode stats = MissingNode.getInstance();
  private long reportedBytes;
  private long reportedSteps;

  /**
   * @param options rclone's global ones, with the user's limits
   */
  RcloneStep(
      RcloneControl control,
      RcloneRequests requests,
      JsonNode options,
      Duration stall,
      Progress progress) {
    this.control = control;
    this.requests = requests;
    this.options = options;
    this.stall = stall;
    this.progress = progress;
  }

  Map<String, String> run(List<String> items, Pace pace, Task task) throws IOException {
    Callable<Boolean> worker =
        () -> work(items, pace.isOrdered() ? 1 : RemoteSession.MAX_ERRORS, task);
    Future<?> all =
        THREADS.submit(() -> {
          for (var each :
              THREADS.invokeAll(
                  Collections.nCopies(Math.min(pace.width(), items.size()), worker))) {
            Threads.await(each);
          }
          checkStatistics();
          return true;
        });
    try {
      if (!watch(all)) {
        return Map.of(items.getFirst(), stats.path("lastError").asString(""));
      }
      Threads.await(all);
      report();
      return errors;
    } finally {
      if (all.state() != Future.State.SUCCESS) {
        all.cancel(true);
        control.close();
      }
    }
  }

  private boolean work(List<String> items, int maxErrors, Task task) throws StoppedException {
    for (int at = next.getAndIncrement();
        at < items.size() && errors.size() < maxErrors;
        at = next.getAndIncrement()) {
      try {
        task.run(requests, items.get(at));
      } catch (StoppedException e) {
        throw e;
      } catch (IOException e) {
        errors.put(items.get(at), String.valueOf(e.getMessage()));
      }
      requireBelowLimit(requests.readBytes()); // rclone lets a resumed read exceed it
    }
    return true;
  }

  private void requireBelowLimit(long bytes) throws StoppedException {
    long maxBytes = number(options, "MaxTransfer");
    if (maxBytes >= 0 && bytes >= maxBytes) {
      throw new StoppedException("rclone reached the transfer limit of RCLONE_MAX_TRANSFER");
    }
  }

  /** Finds the failures that no response shows. If rclone has died, this request fails too. */
  private void checkStatistics() throws IOException {
    if (!errors.isEmpty()) {
      requireBelowLimit(number(control.call("core/stats", Map.of()), "bytes"));
    } else if (requests.hasCopied() || requests.hasListedAll()) {
      stats = requests.statistics();
      // rclone lists a local directory that it may not read as empty, and only counts an error.
      if (requests.hasListedAll() && number(stats, "errors") > 0) {
        throw new StoppedException("rclone failed: " + stats.path("lastError").asString(""));
      }
    }
  }

  /**
   * Returns false if a request for many files keeps failing. It counts checks instead of reading a
   * clock, so that a suspended process has not stalled.
   */
  private boolean watch(Future<?> all) throws IOException {
    Duration interval = Collections.min(List.of(MAX_CHECK_INTERVAL, stall.dividedBy(20)));
    long maxNanos = number(options, "MaxDuration");
    Future<?> poll = CompletableFuture.completedFuture(true);
    long idleChecks = 0;
    for (long checks = 1; !endsWithin(all, interval); checks++) {
      idleChecks = report() ? 0 : idleChecks + 1;
      if (idleChecks >= stall.dividedBy(interval)) {
        String reason =
            List.copyOf(errors.values()).stream().findFirst().map(": "::concat).orElse("");
        throw new StoppedException(
            "rclone made no progress for " + DurationText.of(stall) + reason);
      }
      if (maxNanos > 0 && checks * interval.toNanos() >= maxNanos) {
        throw new StoppedException("rclone reached the time limit of RCLONE_MAX_DURATION");
      }
      if (requests.isBulk() && number(stats, "errors") > RemoteSession.MAX_ERRORS) {
        return false;
      }
      if (poll.isDone()) {
        poll = THREADS.submit(() -> stats = requests.statistics());
      }
    }
    return true;
  }

  private static boolean endsWithin(Future<?> work, Duration time) throws InterruptedIOException {
    try {
      work.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return work.isDone();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for rclone");
    }
  }

  /** Returns whether there was progress. Failed attempts reset counters, so only maxima count. */
  private boolean report() {
    JsonNode now = stats;
    long bytes = Math.max(reportedBytes, Math.max(0, number(now, "bytes")) + requests.readBytes());
    long steps = (long) next.get() - errors.size();
    steps += Rclone.COUNTERS.stream().mapToLong(name -> Math.max(0, number(now, name))).sum();
    if (bytes == reportedBytes && steps <= reportedSteps) {
      return false;
    }
    progress.advance(bytes - reportedBytes);
    reportedBytes = bytes;
    reportedSteps = Math.max(steps, reportedSteps);
    return true;
  }

  /** Returns -1 if the member is missing or negative. */
  static long number(JsonNode object, String member) {
    return object.path(member).asLong(-1);
  }
}
