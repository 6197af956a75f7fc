package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.backup.NightlyStep;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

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

  public static void settings(JsonOutput json, List<Setting> settings) {
    json.array(
        "settings",
        settings,
        (out, each) ->
            out.object()
                .put("name", each.name())
                .put("value", each.value())
                .put("source", each.source())
                .endObject());
  }

  /** The keys of a run, without its settings and steps. */
  public static JsonOutput summary(JsonOutput json, NightlyRun run) {
    return json.put("id", run.id())
        .put("host", run.host())
        .put("config", run.job().isEmpty() ? null : run.job())
        .put("state", run.stateText())
        .put("started", run.started().toString())
        .put("updated", run.updated().toString())
        .put("next", run.next() == null ? null : run.next().toString());
  }

  public static void json(JsonOutput json, NightlyRun run) {
    settings(summary(json.object(), run), run.settings());
    json.array("steps");
    for (NightlyStep step : run.steps()) {
      json.object()
          .put("name", step.name())
          .put("uuid", step.vm())
          .put("retention", step.retention())
          .put("result", step.outcomeText())
          .putSeconds("seconds", step.millis() / 1000.0)
          .put("message", step.message())
          .put("log", step.log())
          .endObject();
    }
    json.endArray().endObject();
  }
}
