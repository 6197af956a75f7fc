package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Commits a node's live images without adding versions: a VM's disks together, when its oldest
 * uncommitted write reaches an age, and when it has left. While nothing is due, this sends no
 * request to the store. Thread-safe.
 */
public final class AutoCommits implements AutoCloseable {
  private static final Duration POLL = Duration.ofSeconds(1);

  /** How long the commits of VMs that have shut down may delay the node's end. */
  private static final Duration SHUTDOWN_WAIT = Duration.ofMinutes(10);

  /** The same, if other VMs are waiting for the node to restart. */
  private static final Duration RESTART_WAIT = Duration.ofSeconds(3);

  private final CommitSchedule schedule;
  private final CommitJobs jobs;
  private final Duration interval;
  private final CountDownLatch stopping = new CountDownLatch(1);

  private AutoCommits(CommitSchedule schedule, CommitJobs jobs, Duration interval) {
    this.interval = interval;
    this.schedule = schedule;
    this.jobs = jobs;
  }

  /**
   * Starts committing, beginning with the closed live images on this host.
   *
   * @param vms the names of the live images that each connected VM has open
   */
  public static AutoCommits start(
      LibraryServices library,
      LiveImages images,
      Duration interval,
      Supplier<Collection<Set<String>>> vms,
      Consumer<String> warnings) {
    CommitJobs jobs = new CommitJobs(library, images, warnings);
    LiveDirectory directory = new LiveDirectory(library.directory());
    AutoCommits commits =
        new AutoCommits(new CommitSchedule(images, directory, jobs, interval, vms), jobs, interval);
    Thread.ofPlatform()
        .daemon()
        .name("auto-commits")
        .start(() -> Waits.untilInterrupted(commits::run));
    return commits;
  }

  /** What the node reports to its cluster. */
  public StoreNode.Commits state() {
    return new StoreNode.Commits(interval, jobs.delay());
  }

  private void run() throws InterruptedException {
    do {
      poll();
    } while (!stopping.await(POLL.toMillis(), TimeUnit.MILLISECONDS));
  }

  private synchronized void poll() {
    try {
      if (stopping.getCount() > 0) {
        schedule.observe();
        schedule.startDue(System.nanoTime());
      }
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot look for live images to commit", e);
    }
  }

  /**
   * Notes which VMs are still connected. Call this before disconnecting them; otherwise {@link
   * #close} relies on the last poll.
   */
  public synchronized void stopping() {
    if (stopping.getCount() > 0) {
      stopping.countDown();
      schedule.observe();
    }
  }

  /** Commits the VMs that had shut down. What remains is committed after the next start. */
  @Override
  public synchronized void close() {
    stopping.countDown();
    Duration patience = schedule.hasConnected() ? RESTART_WAIT : SHUTDOWN_WAIT;
    long deadline = System.nanoTime() + patience.toNanos();
    jobs.retryNow();
    Waits.untilInterrupted(() -> {
      schedule.startLeft();
      jobs.await(deadline);
      schedule.startLeft(); // those whose previous commit was still running
      jobs.await(deadline);
    });
    jobs.close();
  }
}
