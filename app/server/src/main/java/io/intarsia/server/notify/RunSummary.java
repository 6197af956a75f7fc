package io.intarsia.server.notify;

import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import java.util.List;

/**
 * The text of a message about a run of the nightly job. It leaves out the logs.
 *
 * @param warnings those of the run's VMs
 */
public record RunSummary(NightlyRun run, List<String> warnings) {
  String title() {
    String result = run.state().isFailure() ? "failed" : "succeeded";
    String job = run.isDefaultJob() ? "" : " (" + run.job() + ")";
    return MessageLine.of("Intarsia: The nightly backup on " + run.host() + " " + result + job);
  }

  /** Failures come first, because chat services cut long messages off. */
  String text() {
    StringBuilder text = new StringBuilder(MessageLine.of("The job " + run.summary()) + "\n");
    section(text, "Failed", steps(Outcome.FAILED));
    section(text, "Warnings", warnings);
    section(text, "Skipped", steps(Outcome.SKIPPED));
    section(text, "Succeeded", steps(Outcome.OK));
    return text + "\nFor the logs, see 'intarsia backups --runs' or the journal.\n";
  }

  private List<String> steps(Outcome outcome) {
    return run.steps().stream()
        .filter(step -> step.outcome() == outcome)
        .map(step ->
            step.message().isEmpty()
                ? step.name() + " in " + Durations.text(step.millis() / 1000.0)
                : step.name() + ": " + step.message())
        .toList();
  }

  private static void section(StringBuilder text, String heading, List<String> items) {
    if (!items.isEmpty()) {
      text.append('\n').append(heading).append(":\n");
      items.forEach(item -> text.append("- ").append(MessageLine.of(item)).append('\n'));
    }
  }

  void json(JsonOutput json) {
    json.object("run")
        .put("id", run.id())
        .put("host", run.host())
        .put("state", BackupCheck.text(run.state()))
        .put("failed", run.failures().stream().map(NightlyStep::name).toList())
        .endObject();
  }
}
