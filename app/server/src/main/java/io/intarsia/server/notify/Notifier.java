package io.intarsia.server.notify;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.job.Jobs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sends a server's notifications every minute until it is closed. */
public final class Notifier implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** How long shutdown waits for a message that is being sent. */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /**
   * @param log receives each failure once
   */
  public Notifier(Notifications notifications, Jobs jobs, Consumer<String> log) {
    this.thread = Thread.ofVirtual().name("notify").start(() -> run(notifications, jobs, log));
  }

  private void run(Notifications notifications, Jobs jobs, Consumer<String> log) {
    List<String> logged = List.of();
    try {
      while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        List<String> failures = round(notifications, jobs);
        for (String failure : failures) {
          if (!logged.contains(failure)) {
            log.accept("a notification could not be sent and will be retried: " + failure);
          }
        }
        logged = failures;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<String> round(Notifications notifications, Jobs jobs) {
    try {
      return notifications.send(jobs, Instant.now()).stream()
          .flatMap(state -> Stream.ofNullable(state.error()))
          .toList();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      DebugLog.failed("the periodic health check", e);
      return List.of(Failure.of(e).message());
    }
  }

  @Override
  public void close() {
    closed.countDown();
    Waits.untilInterrupted(() -> thread.join(SHUTDOWN_TIMEOUT));
  }
}
