package io.intarsia.nightly.worker;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.ExitStatus;
import io.intarsia.nightly.process.WorkerProcess;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one process for as many backups as it can, so that they share its start and its compiled
 * code. If the process hangs, dies or retires, the next backup starts another.
 */
public final class SupervisedWorker implements BackupWorker {
  private static final String NAME = "'intarsia backup'";

  private final List<String> command;
  private final Map<String, String> environment;
  private final Duration timeout;
  private final String host;
  private @Nullable WorkerProcess process;
  private volatile WorkerReplies replies = new WorkerReplies(_ -> {}, _ -> {}, _ -> {});

  /**
   * @param timeout the longest time without progress
   * @param host the name for the outcomes that the process cannot report itself
   */
  public SupervisedWorker(
      List<String> command, Map<String, String> environment, Duration timeout, String host) {
    this.command = command;
    this.environment = environment;
    this.timeout = timeout;
    this.host = host;
  }

  @Override
  public BackupOutcome backUp(
      BackupTask task, Consumer<String> out, Consumer<String> err, Consumer<TaskProgress> progress)
      throws IOException {
    replies = new WorkerReplies(out, err, progress);
    if (process != null) {
      BackupOutcome outcome = run(process, task);
      // A process that died or hung while it was idle must not cost this VM its backup.
      if (replies.hasStarted() || Thread.currentThread().isInterrupted()) {
        return outcome;
      }
      replies = new WorkerReplies(out, err, progress);
    }
    return run(start(), task);
  }

  private BackupOutcome run(WorkerProcess worker, BackupTask task) {
    process = null;
    int status = ExitStatus.DONE;
    try {
      worker.request(WorkerReplies.TASK, task, timeout);
      if (replies.isReady()) {
        process = worker;
      } else {
        status = worker.finish(timeout);
      }
    } catch (IOException e) {
      DebugLog.failed("the backup worker", e);
      return failed(task, Failure.of(e).message());
    }
    BackupOutcome outcome = replies.outcome();
    if (outcome != null && status == ExitStatus.DONE) {
      return outcome;
    }
    BackupOutcome failed = failed(task, whyExited(status));
    return status == ExitStatus.DAMAGE_FOUND ? failed.withDamageFound() : failed;
  }

  private WorkerProcess start() throws IOException {
    return new WorkerProcess(
        NAME,
        command,
        environment,
        (kind, wire) -> replies.receive(kind, wire),
        line -> replies.standardError(line));
  }

  private String whyExited(int status) {
    if (status > 128) {
      return NAME + " was ended by signal " + (status - 128);
    }
    return replies.lastError().isEmpty()
        ? NAME + " exited with status " + status
        : replies.lastError();
  }

  /** A backup that was stored before the process failed is kept in the outcome. */
  private BackupOutcome failed(BackupTask task, String why) {
    BackupOutcome sent = replies.outcome();
    if (sent != null && sent.result() != null) {
      return sent.withError(why);
    }
    BackupOutcome failed = BackupOutcome.failed(task.vm(), host, why);
    return sent != null && sent.foundDamage() ? failed.withDamageFound() : failed;
  }

  @Override
  public void close() {
    try {
      if (process != null) {
        process.finish(timeout);
      }
    } catch (IOException e) {
      DebugLog.ignored("the worker did not exit cleanly", e);
      // It has been killed, and its backups are complete.
    }
    process = null;
  }
}
