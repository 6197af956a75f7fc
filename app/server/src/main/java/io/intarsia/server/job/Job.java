package io.intarsia.server.job;

import io.intarsia.remote.protocol.Failure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Long work, as it is at a moment.
 *
 * @param id begins with the time when it was asked for
 * @param kind the command that it is, such as {@code gc}
 * @param object what it works on, such as the name of an image; empty for the whole store
 * @param owner user who asked for it
 * @param key what the owner named the wish, so that the same one is no second job; null for none
 * @param created when it was asked for
 * @param started when its work began, or null
 * @param finished when that ended, or null
 * @param step what is being done, for people, or null
 * @param doneBytes of the step
 * @param totalBytes of the step; -1 if that is not known
 * @param error why it failed, or null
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
    @Nullable Failure error) {

  /** How far a job is. */
  public enum State {
    /** It waits until the server has memory for it. */
    CREATED,
    STARTED,
    /** It has a result or an error. */
    FINISHED
  }

  /** Whether nothing more happens. */
  public boolean isFinished() {
    return state == State.FINISHED;
  }

  /** The same job once its work has begun. */
  Job begun() {
    return with(State.STARTED, Instant.now(), null, null, 0, -1, null);
  }

  /** The same job at a step of its work. */
  Job at(@Nullable String newStep, long done, long total) {
    return with(state, started, finished, newStep, done, total, error);
  }

  /**
   * The same job when it is over.
   *
   * @param time null if nobody knows
   * @param why it failed, or null
   */
  Job ended(@Nullable Instant time, @Nullable Failure why) {
    return with(State.FINISHED, started, time, null, doneBytes, totalBytes, why);
  }

  private Job with(
      State newState,
      @Nullable Instant begin,
      @Nullable Instant end,
      @Nullable String newStep,
      long done,
      long total,
      @Nullable Failure why) {
    return new Job(
        id, kind, object, owner, key, newState, created, begin, end, newStep, done, total, why);
  }
}
