package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.backup.NightlyStep;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs of the nightly job as text and as JSON. */
public final class NightlyRunReport {
  private NightlyRunReport() {}

  /** One line with the result of a run and the time of the next. */
  public static String headline(NightlyRun run) {
    return MessageLine.of(
        "nightly job on %s: run %s of %s %s%s"
            .formatted(
                run.where(),
                run.id(),
                Times.withZone(run.started()),
                run.summary(),
                run.next() == null ? "" : "; next run from " + Times.withZone(run.next())));
  }

  public static void list(TextOutput text, List<NightlyRun> runs) throws IOException {
    new Columns<NightlyRun>()
        .left("RUN", run -> MessageLine.of(run.id()))
        .left("HOST", run -> MessageLine.of(run.where()))
        .left("STARTED (UTC)", run -> Times.text(run.started()))
        .right("TIME", run -> Duration.between(run.started(), run.updated()).toMinutes() + " min")
        .left("STATE", run -> run.stateText())
        .left(
            "FAILED STEPS",
            run ->
                MessageLine.of(
                    run.problems().stream()
                        .map(NightlyStep::name)
                        .collect(Collectors.joining(", "))))
        .print(text, runs);
  }

  /** A run with its settings and logs. */
  public static void text(TextOutput text, NightlyRun run) throws IOException {
    text.line(headline(run)).line();
    settings(text, run.settings());
    for (NightlyStep step : run.steps()) {
      String result =
          "%s: %s (%s)%s"
              .formatted(
                  step.name(),
                  step.outcomeText(),
                  Durations.text(step.millis() / 1000.0),
                  step.message().isEmpty() ? "" : ": " + step.message());
      text.line().line(MessageLine.of(result));
      for (String line : step.log().lines().toList()) {
        text.line("  " + MessageLine.printable(line));
      }
    }
  }

  public static void settings(TextOutput text, List<Setting> settings) throws IOException {
    new Columns<Setting>()
        .left("SETTING", each -> MessageLine.of(each.name()))
        .left("VALUE", each -> MessageLine.of(each.value()))
        .left("SOURCE", each -> MessageLine.of(each.source()))
        .print(text, settings);
  }

  /// @param config the job's settings file; null if it was not recorded
  /// @param state `running`, `succeeded`, `incomplete`, `failed`, `stopped` or `killed`
  /// @param started when the run was first recorded
  /// @param updated when the run was last recorded
  /// @param next the earliest time of the next run; null without the systemd timer
  public record NightlyStateJson(
      String id,
      String host,
      @Nullable String config,
      String state,
      Instant started,
      Instant updated,
      @Nullable Instant next) {
    public static NightlyStateJson of(NightlyRun run) {
      return new NightlyStateJson(
          run.id(),
          run.host(),
          run.job().isEmpty() ? null : run.job(),
          run.stateText(),
          run.started(),
          run.updated(),
          run.next());
    }
  }

  public record NightlyRunJson(
      NightlyStateJson stateKeys, List<Setting> settings, List<NightlyStepJson> steps) {
    public static NightlyRunJson of(NightlyRun run) {
      return new NightlyRunJson(
          NightlyStateJson.of(run),
          run.settings(),
          run.steps().stream().map(NightlyStepJson::of).toList());
    }
  }

  /// @param name such as `verify`, `backup db` or `gc`
  /// @param uuid of the VM that the step backs up
  /// @param retention of the VM that the step backs up
  /// @param result `pending`, `running`, `ok`, `incomplete`, `skipped` or `failed`
  /// @param message why the step failed or was skipped, or its progress while it runs; may be empty
  /// @param log what it printed; a long log is shortened
  record NightlyStepJson(
      String name,
      @Nullable String uuid,
      @Nullable String retention,
      String result,
      double seconds,
      String message,
      String log) {
    static NightlyStepJson of(NightlyStep step) {
      return new NightlyStepJson(
          step.name(),
          step.vm(),
          step.retention(),
          step.outcomeText(),
          step.millis() / 1000.0,
          step.message(),
          step.log());
    }
  }
}
