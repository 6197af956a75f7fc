package io.intarsia.library.backup;

import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.List;

/**
 * A run of the nightly job updates the mirror before it ends, so the mirror always has that run as
 * running. In a mirror, that does not mean that it was killed.
 */
public final class MirroredRuns {
  private MirroredRuns() {}

  /** Ends such runs in a store that has just been restored from a mirror. */
  public static void finish(Workspace workspace) throws IOException {
    try {
      new NightlyFiles(workspace).changeLatest(MirroredRuns::finished);
    } catch (DamagedException e) {
      // Verification reports it.
    }
  }

  /** Gives a run that had reached its mirror step the result of the steps before that. */
  static NightlyRun finished(NightlyRun run) {
    List<NightlyStep> open = run.steps().stream().filter(step -> !step.hasEnded()).toList();
    if (run.state() != State.RUNNING
        || open.isEmpty()
        || !open.stream().allMatch(step -> step.name().matches("mirror( .*)?"))) {
      return run;
    }
    return run.ended(
        run.failures().isEmpty() ? State.SUCCEEDED : State.FAILED,
        run.steps().stream().map(step -> step.hasEnded() ? step : unknown(step)).toList());
  }

  private static NightlyStep unknown(NightlyStep step) {
    String why = "the mirror was written before this step ended, and does not have its result";
    return new NightlyStep(
        step.name(), null, null, Outcome.SKIPPED, step.millis(), why, step.log());
  }
}
