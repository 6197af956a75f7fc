package io.intarsia.server.job;

import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts scheduled jobs until it is closed. A run that was missed while no server was running
 * starts with the next server. In a cluster, the first server to claim a run starts it.
 */
public final class Scheduler implements AutoCloseable {
  private static final long MAX_WAIT_MILLIS = 60_000;
  private static final String KEY_PREFIX = "schedule ";

  private final Jobs jobs;
  private final Principal owner;
  private final Function<List<String>, JobWork> work;
  private final Consumer<String> log;
  private final Clock clock;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param owner the administrator who owns the jobs
   * @param work creates the work for a command line
   * @param log receives messages for the administrator
   */
  public Scheduler(
      Jobs jobs,
      Principal owner,
      Function<List<String>, JobWork> work,
      Consumer<String> log,
      Clock clock) {
    this.jobs = jobs;
    this.owner = owner;
    this.work = work;
    this.log = log;
    this.clock = clock;
  }

  public static boolean isScheduled(Job job) {
    return job.key() != null && job.key().startsWith(KEY_PREFIX);
  }

  /** Activates a schedule. */
  public void follow(Schedule schedule) {
    Thread.ofVirtual().name(schedule.text()).start(() -> run(schedule));
  }

  /** Runs a task that is not shown as a job, once a minute. */
  public void everyMinute(Runnable task) {
    Thread.startVirtualThread(() -> {
      while (!awaitClose(MAX_WAIT_MILLIS)) {
        task.run();
      }
    });
  }

  private void run(Schedule schedule) {
    String keyPrefix = KEY_PREFIX + schedule.text() + " ";
    ZonedDateTime last = last(keyPrefix);
    while (true) {
      ZonedDateTime due = schedule.next(last);
      jobs.plan(schedule, due.toInstant());
      ZonedDateTime now = ZonedDateTime.now(clock);
      while (now.isBefore(due)) {
        // wait in short steps, because the clock may be adjusted
        if (awaitClose(Math.min(MAX_WAIT_MILLIS, Duration.between(now, due).toMillis() + 1))) {
          return;
        }
        now = ZonedDateTime.now(clock);
      }
      ZonedDateTime elsewhere = jobs.claim(schedule, now);
      if (elsewhere != null) {
        last = elsewhere;
        continue;
      }
      try {
        jobs.start(
            owner,
            schedule.kind(),
            "",
            keyPrefix + due.toInstant(),
            work.apply(schedule.command()));
      } catch (IOException e) {
        log.accept("cannot start '" + schedule.text() + "': " + e.getMessage());
      }
      last = now;
    }
  }

  /** Waits for this time or until closed; returns whether it was closed. */
  private boolean awaitClose(long millis) {
    try {
      return closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }

  private ZonedDateTime last(String keyPrefix) {
    ZonedDateTime now = ZonedDateTime.now(clock);
    try {
      for (Job job : jobs.list(owner)) {
        if (job.key() != null && job.key().startsWith(keyPrefix)) {
          return job.created().atZone(now.getZone());
        }
      }
    } catch (IOException e) {
      log.accept("cannot read the job history: " + e.getMessage());
    }
    return now;
  }

  /** Stops scheduling. Running jobs continue. */
  @Override
  public void close() {
    closed.countDown();
  }
}
