package io.intarsia.nightly;

import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.StoredRun;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A job's last runs as its host remembers them, including those that never reached the store.
 * Specified in docs/internals/formats/nightly.md.
 */
public record HostRuns(NightlySettings settings) {
  private static final int MAX_FAILURES = 20;

  /** Adds a run, or updates it. */
  void remember(NightlyRun run) throws IOException {
    List<NightlyRun> runs = new ArrayList<>(List.of(summary(run)));
    remembered().read().stream()
        .filter(each -> !each.id().equals(run.id()))
        .limit(RememberedRuns.MAX_RUNS - 1)
        .forEach(runs::add);
    new HostState(settings)
        .write(remembered().suffix(), List.of(Objects.requireNonNull(StoredRun.LIST.encode(runs))));
  }

  /** The last run, if it was interrupted before it recorded its end. The caller holds the lock. */
  public @Nullable NightlyRun unfinished() {
    return remembered().read().stream()
        .limit(1)
        .filter(run -> run.state() == NightlyRun.State.RUNNING)
        .findFirst()
        .orElse(null);
  }

  private static NightlyRun summary(NightlyRun run) {
    List<NightlyStep> failures =
        run.problems().stream()
            .sorted(Comparator.comparing(step -> step.vm() != null))
            .limit(MAX_FAILURES)
            .map(step ->
                new NightlyStep(
                    step.name(),
                    step.vm(),
                    null,
                    step.outcome(),
                    step.millis(),
                    step.message(),
                    ""))
            .toList();
    var job = List.of(new NightlyRun.Setting(NightlyRun.JOB_SETTING, run.job(), ""));
    return new NightlyRun(
        run.id(),
        run.host(),
        run.process(),
        run.started(),
        run.updated(),
        run.state(),
        run.next(),
        job,
        failures);
  }

  public RememberedRuns remembered() {
    return new RememberedRuns(settings.environment(), settings.store().location(), settings.job());
  }
}
