package io.intarsia.nightly.worker;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a worker has replied to one task. The job sends {@link #TASK}. The worker answers with
 * {@link #STARTED}, {@link #OUTCOME} and {@link #READY}, and with its log and progress in between.
 */
public final class WorkerReplies {
  public static final String TASK = "task";
  public static final String STARTED = "started";
  public static final String OUT = "out";
  public static final String ERR = "err";
  public static final String PROGRESS = "progress";
  public static final String OUTCOME = "outcome";

  /** Asks for the next task. A worker that wants to be replaced exits instead. */
  public static final String READY = "ready";

  private static final String PREFIX = "intarsia: ";

  private final Consumer<String> out;
  private final Consumer<String> err;
  private final Consumer<TaskProgress> progress;
  private volatile boolean hasStarted;
  private volatile @Nullable BackupOutcome outcome;
  private volatile boolean isReady;
  private volatile String lastError = "";

  public WorkerReplies(
      Consumer<String> out, Consumer<String> err, Consumer<TaskProgress> progress) {
    this.out = out;
    this.err = err;
    this.progress = progress;
  }

  /** Reads one message, and returns whether it is the last for this task. */
  public boolean receive(String kind, Wire wire) throws IOException {
    switch (kind) {
      case STARTED -> hasStarted = true;
      case OUT -> out.accept(String.valueOf(wire.value(String.class)));
      case ERR -> err.accept(String.valueOf(wire.value(String.class)));
      case PROGRESS ->
          progress.accept((TaskProgress) Objects.requireNonNull(wire.value(TaskProgress.class)));
      case OUTCOME -> outcome = (BackupOutcome) wire.value(BackupOutcome.class);
      case READY -> isReady = true;
      default -> {
        // The program may have been upgraded since the job began.
      }
    }
    return isReady;
  }

  /** Passes on a line of the worker's standard error. */
  public void standardError(String line) {
    err.accept(line);
    if (line.startsWith(PREFIX)) {
      lastError = line.substring(PREFIX.length());
    }
  }

  public @Nullable BackupOutcome outcome() {
    return outcome;
  }

  boolean hasStarted() {
    return hasStarted;
  }

  boolean isReady() {
    return isReady;
  }

  /** The message with which the worker has exited; empty if there was none. */
  String lastError() {
    return lastError;
  }
}
