package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupRunner;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Streams;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.nightly.worker.ProcessSize;
import io.intarsia.nightly.worker.TaskProgress;
import io.intarsia.nightly.worker.WorkerReplies;
import io.intarsia.remote.protocol.Wire;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code backup --worker}: runs the tasks that the nightly job sends to standard input. */
final class WorkerLoop implements Progress {
  private static final long MAX_TASK_BYTES = 1 << 20;
  private static final long REPORT_NANOS = 1_000_000_000L;

  private final BackupRunner runner;
  private final Progress fallback;
  private final Supplier<@Nullable GcResult> gcIfDue;
  private final Wire job;
  private String what = "";
  private long doneBytes;
  private long totalBytes = -1;
  private long reportedNanos = System.nanoTime();

  /**
   * @param fallback receives the messages that cannot be sent to the job
   */
  WorkerLoop(
      BackupRunner runner,
      Streams streams,
      Progress fallback,
      Supplier<@Nullable GcResult> gcIfDue) {
    this.runner = runner;
    this.fallback = fallback;
    this.gcIfDue = gcIfDue;
    this.job = new Wire(streams.in(), streams.out(), MAX_TASK_BYTES);
  }

  /**
   * Returns at the end of the input, after a signal, or when this process should be replaced. A
   * failure may have left a broken connection or a busy thread, which must not affect the next VM.
   */
  void run() throws IOException {
    while (WorkerReplies.TASK.equals(job.next()) && !Thread.currentThread().isInterrupted()) {
      BackupTask task = (BackupTask) Objects.requireNonNull(job.value(BackupTask.class));
      send(WorkerReplies.STARTED, true);
      boolean hasFailed = backUp(task).kind() == BackupOutcome.Kind.FAILED;
      if (hasFailed || Thread.currentThread().isInterrupted() || ProcessSize.hasGrown()) {
        return;
      }
      send(WorkerReplies.READY, true);
    }
  }

  private BackupOutcome backUp(BackupTask task) throws IOException {
    BackupOutcome outcome = runner.run(task, () -> {}, this, this::log);
    if (!runner.library().damages().isEmpty()) {
      outcome = outcome.withDamageFound();
    }
    send(WorkerReplies.OUTCOME, outcome);
    GcResult gc = outcome.removed().isEmpty() ? null : gcIfDue.get();
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(report, false)) {
      BackupReport.text(text, outcome);
      if (gc != null) {
        GcReport.text(text, gc);
      }
    }
    for (String line : report.toString(StandardCharsets.UTF_8).lines().toList()) {
      send(WorkerReplies.OUT, line);
    }
    return outcome;
  }

  private void send(String kind, Object value) throws IOException {
    job.send(kind, value);
    job.flush();
  }

  @Override
  public synchronized void begin(String what, long totalBytes) {
    this.what = what;
    this.totalBytes = totalBytes;
    doneBytes = 0;
    report();
  }

  @Override
  public synchronized void advance(long bytes) {
    doneBytes += bytes;
    if (bytes > 0 && System.nanoTime() - reportedNanos > REPORT_NANOS) {
      report();
    }
  }

  @Override
  public synchronized void end() {
    report();
  }

  /** Each report also tells the job that this process is not hung. */
  private void report() {
    reportedNanos = System.nanoTime();
    try {
      send(WorkerReplies.PROGRESS, new TaskProgress(what, doneBytes, totalBytes));
    } catch (IOException e) {
      // The job has died, and its watchdog ends this process.
    }
  }

  private void log(String text) {
    try {
      send(WorkerReplies.OUT, MessageLine.safe(text));
    } catch (IOException e) {
      fallback.note(text);
    }
  }

  /** On standard error, a line could arrive after the job has turned to the next VM. */
  @Override
  public void note(String text) {
    try {
      send(WorkerReplies.ERR, "intarsia: " + MessageLine.safe(text));
    } catch (IOException e) {
      fallback.note(text);
    }
  }
}
