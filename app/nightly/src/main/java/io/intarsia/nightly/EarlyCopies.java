package io.intarsia.nightly;

import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.workspace.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends the finished backups off-site while a slow one is still running, because that one may use
 * up the job's time.
 *
 * @param copies the steps that push and mirror, by name
 * @param limit the job's time limit
 */
record EarlyCopies(Map<String, Step.Work> copies, Duration limit, RunRecorder recorder) {
  /** Returns when the backups and any copy in progress have ended. */
  void during(Runnable backups) {
    CountDownLatch ended = new CountDownLatch(1);
    try (ExecutorService thread = Threads.start("early-copies", 1)) {
      thread.execute(() -> copyUntil(ended));
      try {
        backups.run();
      } finally {
        ended.countDown();
      }
    }
  }

  /** Begins after a quarter of the time limit, and then looks for new backups twelve more times. */
  private void copyUntil(CountDownLatch ended) {
    long copied = 0;
    long waitMillis = limit.toMillis() / 4;
    try {
      while (!ended.await(waitMillis, TimeUnit.MILLISECONDS)) {
        long finished = finishedBackups();
        if (finished > copied) {
          copied = finished;
          copies.forEach((name, work) -> {
            if (ended.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
              recorder.add("early " + name).run(work);
            }
          });
        }
        waitMillis = limit.toMillis() / 16;
      }
    } catch (InterruptedException e) {
      // The job is stopping.
    }
  }

  /** A backup that has found damage counts as failed, although it is stored. */
  private long finishedBackups() {
    return recorder.snapshot().steps().stream()
        .filter(step -> step.vm() != null)
        .filter(step -> step.outcome() == Outcome.OK || step.outcome() == Outcome.FAILED)
        .count();
  }
}
