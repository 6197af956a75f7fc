package io.intarsia.command.notify;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import java.util.ArrayList;
import java.util.List;

/**
 * The text of a message about a run of the nightly job.
 *
 * @param warnings those of the run's VMs
 * @param isRecorded whether the store has the run
 */
public record RunSummary(NightlyRun run, List<String> warnings, boolean isRecorded) {
  private static final int MAX_LOG_LINES = 10;

  String title() {
    String result =
        switch (run.state()) {
          case RUNNING, SUCCEEDED -> run.isIncomplete() ? "was incomplete" : "succeeded";

          case STOPPED -> "was stopped";
          case FAILED, KILLED -> "failed";
        };
    String job = run.isDefaultJob() ? "" : " (" + run.job() + ")";
    return MessageLine.of("Intarsia: The nightly backup on " + run.host() + " " + result + job);
  }

  /** Failures come first, because chat services cut long messages off. */
  String text() {
    StringBuilder text = new StringBuilder(MessageLine.of("The job " + run.summary()) + "\n");
    section(text, "Failed", steps("failed"));
    section(text, "Incomplete", steps("incomplete"));
    section(text, "Warnings", warnings);
    section(text, "Skipped", steps("skipped"));
    section(text, "Succeeded", steps("ok"));
    return text
        + (isRecorded
            ? "\nFor the full logs, run this as the job's user:\n  " + command() + "\n"
            : "\nThe store has no record of this run. For the full logs, see the journal.\n");
  }

  private String command() {
    List<String> words = new ArrayList<>(List.of("intarsia"));
    for (String option : List.of("store", "key-file")) {
      if (!run.setting(option).isEmpty()) {
        words.addAll(List.of("--" + option, run.setting(option)));
      }
    }
    words.addAll(List.of("backups", "--run", run.id()));
    return ShellQuoting.of(words);
  }

  /** The last lines that each failed or incomplete step has printed, apart from its own message. */
  String logs() {
    StringBuilder text = new StringBuilder();
    for (NightlyStep step : run.problems()) {
      List<String> lines =
          step.log().lines().filter(line -> !line.endsWith(step.message())).toList();
      if (!lines.isEmpty()) {
        text.append("\nLast output of ").append(MessageLine.of(step.name())).append(":\n");
        lines.stream()
            .skip(Math.max(0, lines.size() - MAX_LOG_LINES))
            .forEach(line -> text.append("  ").append(MessageLine.printable(line)).append('\n'));
      }
    }
    return text.toString();
  }

  private List<String> steps(String outcome) {
    return run.steps().stream()
        .filter(step -> step.outcomeText().equals(outcome))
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

  record Outline(String id, String host, String state, List<String> failed) {}

  Outline outline() {
    return new Outline(
        run.id(),
        run.host(),
        run.stateText(),
        run.problems().stream().map(NightlyStep::name).toList());
  }
}
