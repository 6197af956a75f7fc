package io.intarsia.command;

import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Messages;
import io.intarsia.command.terminal.ProgressBar;
import io.intarsia.command.terminal.ProgressJson;
import io.intarsia.command.terminal.ProgressLines;
import io.intarsia.command.terminal.ProgressTicks;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.Streams;
import io.intarsia.command.terminal.TextOutput;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Routes a command's progress, warnings and results according to the global options. */
public final class CommandOutput {
  private final Intarsia program;
  private final Streams streams;
  private final @Nullable ServerContext context;
  private @Nullable Messages messages;
  private @Nullable Shortening shortening;

  CommandOutput(Intarsia program, @Nullable ServerContext context) {
    this.program = program;
    this.streams = program.streams();
    this.context = context;
  }

  /** Receives the progress and the warnings of a long operation. */
  public synchronized Messages progress() {
    if (messages == null) {
      messages = newMessages();
    }
    return messages;
  }

  /** Removes the progress bar of work that failed. */
  void endProgress() {
    progress().clear();
  }

  private Messages newMessages() {
    if (context != null && context.progress() != null) {
      return Messages.to(context.progress());
    }
    if (program.hasJsonProgress()) {
      return Messages.to(new ProgressJson(streams.err()));
    }
    if (program.isVerbose()) {
      return Messages.to(new ProgressLines(streams.err()));
    }
    if (program.isNightlyStep()) {
      return Messages.to(new ProgressTicks(streams.err()));
    }
    return streams.errIsTerminal() && !program.isQuiet()
        ? Messages.to(new ProgressBar(streams.err()))
        : Messages.withoutProgress(streams.err());
  }

  /** The JSON document on standard output. If it is an object, it ends with the warnings. */
  public JsonOutput jsonOutput() {
    return new JsonOutput(streams.out(), this::warnings, program.gaps()::all);
  }

  List<String> warnings() {
    return progress().warnings();
  }

  /** The output for results, which is never suppressed. */
  TextOutput text() {
    return new TextOutput(streams.out(), streams.outIsTerminal(), shortening());
  }

  /** The output for success messages: standard output, or discarded with {@code -q}. */
  public TextOutput report() {
    return program.isQuiet() ? new TextOutput(OutputStream.nullOutputStream(), false) : text();
  }

  /**
   * Shortens long lists on a terminal, unless the user has asked for JSON or cannot repeat the
   * command.
   */
  public synchronized Shortening shortening() {
    if (shortening == null) {
      shortening =
          !streams.outIsTerminal()
                  || program.json()
                  || program.isRunByServer()
                  || program.isNightlyStep()
              ? Shortening.none()
              : Shortening.forTerminal();
    }
    return shortening;
  }

  /** Says how to see what the command has left out. */
  public void noteShortening() {
    shortening().warnings().forEach(this::note);
  }

  /** Prints an informational message, unless {@code -q} is given. */
  public void hint(String message) {
    if (!program.isQuiet()) {
      progress().inform(message);
    }
  }

  /** Prints a warning, even with {@code -q}, and adds it to the JSON document. */
  public void note(String message) {
    progress().note(message);
  }

  /** Passes a result to the job that runs this command, if there is one. */
  public void reportToJob(JobResult result) {
    if (context != null && context.progress() != null) {
      result.reportTo(context.progress());
    }
  }
}
