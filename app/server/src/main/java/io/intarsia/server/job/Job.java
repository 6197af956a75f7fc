package io.intarsia.server.job;

import io.intarsia.command.CommandRuns;
import io.intarsia.command.report.JobResult;
import io.intarsia.remote.protocol.Failure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a background job.
 *
 * @param id starts with the time of the request
 * @param kind the command, such as {@code gc}
 * @param object its target, such as an image name; empty for the whole store
 * @param owner the user who requested it
 * @param key the owner's idempotency key, or null
 * @param created when it was requested
 * @param started when it started, or null
 * @param finished when it finished, or null
 * @param step describes the current step, or null
 * @param doneBytes the step's progress
 * @param totalBytes the step's total; -1 if unknown
 * @param error why it failed, or null
 * @param result what it achieved or found, or null
 */
public record Job(
    String id,
    String kind,
    String object,
    String owner,
    @Nullable String key,
    State state,
    Instant created,
    @Nullable Instant started,
    @Nullable Instant finished,
    @Nullable String step,
    long doneBytes,
    long totalBytes,
    @Nullable Failure error,
    @Nullable JobResult result) {
  private static final String COMMAND_LINE = "command line";

  public enum State {
    /** Waiting for memory. */
    CREATED,
    STARTED,
    /** It has a result or an error. */
    FINISHED
  }

  /** A job that has not started. */
  static Job of(
      Instant time, int unique, String kind, String object, String owner, @Nullable String key) {
    String id = RunningJob.time(time) + "-" + kind + "-" + Integer.toHexString(unique);
    return new Job(
        id, kind, object, owner, key, State.CREATED, time, null, null, null, 0, -1, null, null);
  }

  static Job of(CommandRuns.Run run) {
    Instant start = run.started();
    return of(start, start.hashCode(), run.kind(), run.object(), run.user(), COMMAND_LINE)
        .with(State.FINISHED, start, run.finished(), null, 0, -1, run.error(), run.result());
  }

  public boolean isFromCommandLine() {
    return COMMAND_LINE.equals(key);
  }

  public boolean isFinished() {
    return state == State.FINISHED;
  }

  Job begun() {
    return with(State.STARTED, Instant.now(), null, null, 0, -1, null, null);
  }

  Job at(@Nullable String newStep, long done, long total) {
    return with(state, started, finished, newStep, done, total, error, result);
  }

  /**
   * Returns a finished copy.
   *
   * @param time null if unknown
   * @param why the failure, or null
   */
  Job ended(@Nullable Instant time, @Nullable Failure why, @Nullable JobResult achieved) {
    return with(State.FINISHED, started, time, null, doneBytes, totalBytes, why, achieved);
  }

  private Job with(
      State newState,
      @Nullable Instant begin,
      @Nullable Instant end,
      @Nullable String newStep,
      long done,
      long total,
      @Nullable Failure why,
      @Nullable JobResult achieved) {
    return new Job(
        id, kind, object, owner, key, newState, created, begin, end, newStep, done, total, why,
        achieved);
  }
}
