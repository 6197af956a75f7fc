package io.intarsia.server.job;

import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts jobs at their times, as long as it is open. One whose time passed while no server ran
 * starts with the next server.
 */
public final class Scheduler implements AutoCloseable {
  private static final long MOST_MILLIS = 60_000;
  private static final String MARK = "schedule ";

  private final Jobs jobs;
  private final Principal owner;
  private final Function<String, JobWork> work;
  private final Consumer<String> log;
  private final Clock clock;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param owner of the jobs, an administrator
   * @param work makes the work of a kind
   * @param log takes what the administrator should know
   */
  public Scheduler(
      Jobs jobs,
      Principal owner,
      Function<String, JobWork> work,
      Consumer<String> log,
      Clock clock) {
    this.jobs = jobs;
    this.owner = owner;
    this.work = work;
    this.log = log;
    this.clock = clock;
  }

  /** Whether a schedule has started a job. */
  public static boolean isScheduled(Job job) {
    return job.key() != null && job.key().startsWith(MARK);
  }

  /** Follows a schedule from now on. */
  public void follow(Schedule schedule) {
    Thread.ofVirtual().name(schedule.text()).start(() -> run(schedule));
  }

  private void run(Schedule schedule) {
    String mark = MARK + schedule.text() + " ";
    ZonedDateTime last = last(mark);
    while (true) {
      ZonedDateTime due = schedule.next(last);
      ZonedDateTime now = ZonedDateTime.now(clock);
      while (now.isBefore(due)) {
        // the clock may be set meanwhile, so that no wait is long
        if (waits(Math.min(MOST_MILLIS, Duration.between(now, due).toMillis() + 1))) {
          return;
        }
        now = ZonedDateTime.now(clock);
      }
      try {
        jobs.start(owner, schedule.kind(), "", mark + due.toInstant(), work.apply(schedule.kind()));
      } catch (IOException e) {
        log.accept("cannot start '" + schedule.text() + "': " + e.getMessage());
      }
      last = now;
    }
  }

  /** Waits so long, or until this is closed; returns whether it is. */
  private boolean waits(long millis) {
    try {
      return closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }

  private ZonedDateTime last(String mark) {
    ZonedDateTime now = ZonedDateTime.now(clock);
    try {
      for (Job job : jobs.list(owner)) {
        if (job.key() != null && job.key().startsWith(mark)) {
          return job.created().atZone(now.getZone());
        }
      }
    } catch (IOException e) {
      log.accept("cannot read the job history: " + e.getMessage());
    }
    return now;
  }

  /** Starts no more jobs. Those under way go on. */
  @Override
  public void close() {
    closed.countDown();
  }
}
