package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs automatic commits in the background, and repeats each until it succeeds. Thread-safe. */
final class CommitJobs {
  /** A large commit must not delay the other VMs, and each one takes buffers. */
  private static final int MAX_RUNNING = 3;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final LibraryServices library;
  private final LiveImages images;
  private final LiveDirectory directory;
  private final Consumer<String> warnings;
  private final Semaphore slots = new Semaphore(MAX_RUNNING, true);
  private final Set<Job> jobs = new HashSet<>();
  private volatile boolean isClosed;

  private final class Job {
    final Set<Long> ids;
    final boolean isOneVm;
    final PrivateCommit commit = images.newPrivateCommit();
    final long dueNanos;
    boolean isRunning;
    long pauseNanos;
    long retryNanos;

    Job(Set<Long> ids, boolean isOneVm, long dueNanos) {
      this.dueNanos = dueNanos;
      this.ids = Set.copyOf(ids);
      this.isOneVm = isOneVm;
    }
  }

  CommitJobs(LibraryServices library, LiveImages images, Consumer<String> warnings) {
    this.library = library;
    this.images = images;
    this.directory = new LiveDirectory(library.directory());
    this.warnings = warnings;
  }

  /**
   * Starts a commit, unless an earlier one of these live images has yet to succeed.
   *
   * @param isOneVm false if they may be committed separately after a failure
   */
  synchronized boolean tryStart(Set<Long> ids, boolean isOneVm) {
    if (!jobs.stream().allMatch(job -> Collections.disjoint(job.ids, ids))) {
      return false;
    }
    Job job = new Job(ids, isOneVm, System.nanoTime());
    jobs.add(job);
    start(job);
    return true;
  }

  synchronized boolean has(long id) {
    return jobs.stream().anyMatch(job -> job.ids.contains(id));
  }

  /** The age of the oldest commit that has yet to succeed. */
  synchronized Duration delay() {
    long now = System.nanoTime();
    return Duration.ofNanos(jobs.stream().mapToLong(job -> now - job.dueNanos).max().orElse(0));
  }

  synchronized void retryDue(long nowNanos) {
    jobs.stream()
        .filter(job -> !job.isRunning && nowNanos - job.retryNanos >= 0)
        .forEach(this::start);
  }

  void retryNow() {
    retryDue(System.nanoTime() + MAX_PAUSE.toNanos());
  }

  /** Waits until no commit is running. Never interrupts one, which would close its disk's files. */
  synchronized void await(long deadlineNanos) throws InterruptedException {
    while (jobs.stream().anyMatch(job -> job.isRunning) && deadlineNanos - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
    }
  }

  /** Abandons the remaining commits. Their writes stay in the overlays. */
  void close() {
    isClosed = true;
  }

  private void start(Job job) {
    job.isRunning = true;
    Thread.ofPlatform().daemon().name("auto-commit").start(() -> run(job));
  }

  private void run(Job job) {
    boolean isDone = false;
    List<LiveRecord> records = List.of();
    slots.acquireUninterruptibly();
    try {
      records = isClosed ? List.of() : toCommit(job.ids);
      job.commit.run(records);
      isDone = true;
    } catch (IOException | RuntimeException e) {
      DebugLog.retry("an automatic commit failed", e);
      if (job.pauseNanos == 0 && !isClosed && !(e instanceof LiveInUseException)) {
        warnings.accept(
            "cannot commit %s automatically, and will keep trying: %s"
                .formatted(names(records), e.getMessage() == null ? e : e.getMessage()));
      }
    } finally {
      slots.release();
      finish(job, isDone);
    }
  }

  private static String names(List<LiveRecord> records) {
    return records.isEmpty()
        ? "a live image"
        : records.stream().map(live -> "'" + live.name() + "'").collect(Collectors.joining(", "));
  }

  /** Omits those that are gone, temporary, closed without writes, or open in another process. */
  private List<LiveRecord> toCommit(Set<Long> ids) throws IOException {
    Set<Long> wanted = new HashSet<>();
    images.inUse().forEach(image -> wanted.add(image.live().id()));
    wanted.retainAll(ids);
    for (long id : ids) {
      if (!wanted.contains(id)
          && LiveDirectory.hasWrites(directory.of(id))
          && !LiveLock.isTakenByOther(directory.of(id))) {
        wanted.add(id);
      }
    }
    List<LiveRecord> records = new ArrayList<>();
    for (LiveRecord live :
        wanted.isEmpty() ? List.<LiveRecord>of() : library.liveRecords().list()) {
      if (wanted.contains(live.id()) && live.isHere() && !directory.isTemporary(live)) {
        records.add(live);
      }
    }
    return records;
  }

  private synchronized void finish(Job job, boolean isDone) {
    jobs.remove(job);
    if (!isDone) {
      List<Job> next =
          job.isOneVm
              ? List.of(job)
              : job.ids.stream().map(id -> new Job(Set.of(id), true, job.dueNanos)).toList();
      long pauseNanos = Math.clamp(2 * job.pauseNanos, FIRST_PAUSE.toNanos(), MAX_PAUSE.toNanos());
      for (Job retry : next) {
        retry.isRunning = false;
        retry.pauseNanos = pauseNanos;
        retry.retryNanos = System.nanoTime() + pauseNanos;
        jobs.add(retry);
      }
    }
    notifyAll();
  }
}
