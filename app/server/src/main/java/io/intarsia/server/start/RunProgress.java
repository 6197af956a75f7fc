package io.intarsia.server.start;

import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The progress of a nightly job that is running, or of a partial run: {@code nightly VM}. */
public record RunProgress(NightlyRun run, boolean isPartial) {
  private static final long REFRESH_SECONDS = 15;
  private static final Pattern PERCENT = Pattern.compile("(100|\\d{1,2})%");

  /** Selects the runs in progress, and makes the page refresh itself if there are any. */
  static List<RunProgress> watch(Visit visit, List<NightlyRun> runs, List<NightlyRun> partial) {
    List<RunProgress> running =
        Stream.concat(
                runs.stream().map(run -> new RunProgress(run, false)),
                partial.stream().map(run -> new RunProgress(run, true)))
            .filter(each -> each.run.state() == NightlyRun.State.RUNNING)
            .toList();
    if (!running.isEmpty()) {
      visit.response().getHeaders().put("Refresh", REFRESH_SECONDS);
    }
    return running;
  }

  static List<NightlyRun> partialRuns(Visit visit) throws IOException {
    return visit.library().backups().partialRuns();
  }

  public List<NightlyStep> runningSteps() {
    return run.steps().stream().filter(step -> step.outcome() == Outcome.RUNNING).toList();
  }

  public long waitingVms() {
    return run.steps().stream()
        .filter(step -> step.vm() != null && step.outcome() == Outcome.PENDING)
        .count();
  }

  /** The percentage with which a running step's message starts, or null. */
  public static @Nullable String percent(NightlyStep step) {
    Matcher start = PERCENT.matcher(step.message());
    return step.outcome() == Outcome.RUNNING && start.lookingAt() ? start.group(1) : null;
  }
}
