package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupOutcome.Kind;
import io.intarsia.backup.policy.BackupRecorder;
import io.intarsia.backup.policy.BackupRunner;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.library.progress.Progress;
import io.intarsia.nightly.process.BackupHooks;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Consumer;

/**
 * Backs up one VM between its hooks, and records the outcome.
 *
 * @param log receives a line for each disk before it is read
 * @param requiresVm whether a VM that no longer exists counts as a failure
 */
record HookedBackup(
    BackupRunner runner,
    BackupHooks hooks,
    Progress progress,
    Consumer<String> log,
    AcceptedGaps accepted,
    boolean requiresVm) {

  /** An interrupted backup is recorded before this throws. */
  BackupOutcome run(BackupTask task) throws InterruptedIOException {
    long start = System.nanoTime();
    BackupOutcome outcome = withHooks(task);
    outcome = outcome.withGaps(accepted.mark(outcome.gaps()));
    boolean isInterrupted = Thread.interrupted();
    try {
      BackupRecorder.record(runner.library(), outcome, (System.nanoTime() - start) / 1_000_000);
    } catch (IOException e) {
      outcome = BackupRecorder.notRecorded(outcome, e);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    return outcome;
  }

  /** The post-command runs however the backup ends. */
  private BackupOutcome withHooks(BackupTask task) {
    BackupOutcome outcome = BackupOutcome.failed(task.vm(), runner.hostname(), "aborted");
    try {
      outcome = runner.run(task, () -> hooks.before(task.vm()), progress, log);
      if (outcome.kind() == Kind.GONE && requiresVm) {
        outcome = outcome.withError("the VM no longer exists");
      }
    } finally {
      outcome = afterBackup(outcome);
    }
    return outcome;
  }

  private BackupOutcome afterBackup(BackupOutcome outcome) {
    try {
      hooks.after(outcome.vm(), outcome.kind());
      return outcome;
    } catch (IOException e) {
      return outcome.withError(String.valueOf(e.getMessage()));
    }
  }
}
