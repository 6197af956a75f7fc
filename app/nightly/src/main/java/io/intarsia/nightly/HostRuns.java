package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.StoredRun;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A job's last runs as its host remembers them, including those that never reached the store.
 * Specified in docs/internals/formats/nightly.md.
 */
public record HostRuns(NightlySettings settings) {
  private static final int MAX_RUNS = 14;
  private static final int MAX_FAILURES = 20;

  /** Adds a run, or updates it. */
  void remember(NightlyRun run) throws IOException {
    List<NightlyRun> runs = new ArrayList<>(List.of(summary(run)));
    read().stream()
        .filter(each -> !each.id().equals(run.id()))
        .limit(MAX_RUNS - 1)
        .forEach(runs::add);
    new HostState(settings)
        .write(suffix(), List.of(Objects.requireNonNull(StoredRun.LIST.encode(runs))));
  }

  private static NightlyRun summary(NightlyRun run) {
    List<NightlyStep> failures =
        run.failures().stream()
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

  /**
   * The runs, newest first.
   *
   * @param stored the job's latest run in the store, which also has the steps that did not fail
   */
  public List<NightlyRun> with(@Nullable NightlyRun stored) {
    List<NightlyRun> runs = new ArrayList<>(read());
    runs.replaceAll(NightlyRun::checkedOnThisHost);
    if (stored == null) {
      return runs;
    }
    int index = runs.stream().map(NightlyRun::id).toList().indexOf(stored.id());
    if (index < 0) {
      runs.add(
          (int) runs.stream().takeWhile(run -> !run.started().isBefore(stored.started())).count(),
          stored);
    } else if (List.of(stored.state(), NightlyRun.State.KILLED).contains(runs.get(index).state())) {
      runs.remove(index);
      // A run that is still going on comes before one that it has locked out.
      runs.add(stored.state() == NightlyRun.State.RUNNING ? 0 : index, stored);
    }
    return runs.stream().limit(MAX_RUNS).toList();
  }

  private List<NightlyRun> read() {
    try {
      List<String> lines = new HostState(settings).read(suffix());
      return StoredRun.LIST.decode(suffix(), lines.isEmpty() ? null : lines.getFirst());
    } catch (IOException e) {
      DebugLog.ignored("cannot read the host's record of the runs", e);
      return List.of(); // the next run replaces it
    }
  }

  private String suffix() {
    return "." + UUID.nameUUIDFromBytes(settings.job().getBytes(StandardCharsets.UTF_8)) + ".runs";
  }
}
