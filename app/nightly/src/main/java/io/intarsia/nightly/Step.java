package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.nightly.worker.TaskProgress;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A step of the running job, with its log. Thread-safe. */
final class Step {
  private static final String PREFIX = "intarsia: ";

  @FunctionalInterface
  interface Work {
    void run(Step step) throws IOException;
  }

  private final String name;
  private final @Nullable Vm vm;
  private final @Nullable String retention;
  private final JobOutput output;
  private final StringBuilder log = new StringBuilder();
  private final List<Gap> gaps = new ArrayList<>();
  private Outcome outcome = Outcome.PENDING;
  private String message = "";
  private String lastError = "";
  private String progress = "";
  private int status = ExitStatus.DONE;
  private long startNanos;
  private long millis;

  Step(String name, @Nullable Vm vm, @Nullable String retention, JobOutput output) {
    this.name = name;
    this.vm = vm;
    this.retention = retention;
    this.output = output;
  }

  /** Does the work. Whatever goes wrong fails this step only. Returns whether it went well. */
  boolean run(Work work) {
    synchronized (this) {
      outcome = Outcome.RUNNING;
      startNanos = System.nanoTime();
    }
    // The rest of the name may be a destination.
    DebugLog.Name logged =
        DebugLog.name(name.split(" ", 2)[0] + (vm == null ? "" : " " + vm.name()));
    DebugLog.event("step {} started", logged);
    progress(new TaskProgress(name, 0, -1));
    try {
      work.run(this);
    } catch (IOException e) {
      DebugLog.failed("a step of the nightly job", e);
      fail(Failure.of(e).message());
    } catch (RuntimeException e) {
      DebugLog.failed("a step of the nightly job", e);
      fail(Failure.internalError(e));
    }
    synchronized (this) {
      millis = elapsedMillis();
      outcome = outcome == Outcome.RUNNING ? Outcome.OK : outcome;
      DebugLog.event("step {}: {} after {} ms", logged, outcome, millis);
      return outcome != Outcome.FAILED;
    }
  }

  private long elapsedMillis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  /** Passes on a line that a command printed to standard output. */
  void out(String line) {
    output.out().accept(line);
    append(line);
  }

  /** Passes on a line that a command printed to standard error. */
  void err(String line) {
    output.err().accept(line);
    append(line);
    synchronized (this) {
      lastError = line.startsWith(PREFIX) ? line.substring(PREFIX.length()) : lastError;
    }
  }

  void progress(TaskProgress now) {
    output.progress().accept(vm == null ? null : vm.name(), now);
    synchronized (this) {
      progress = now.text();
    }
  }

  void note(String text) {
    err(PREFIX + MessageLine.safe(text));
  }

  private synchronized void append(String line) {
    log.append(line).append('\n');
    if (log.length() > 2 * NightlyStep.MAX_LOG_LENGTH) {
      String kept = NightlyStep.shortened(log.toString(), NightlyStep.MAX_LOG_LENGTH);
      log.replace(0, log.length(), kept);
    }
  }

  /** Prints the reason, and fails the step. */
  void fail(String why) {
    note((vm == null ? name : vm.name()) + ": " + why);
    failQuietly(why, ExitStatus.FAILED);
  }

  /** Fails the step for a reason that has been printed. */
  synchronized void failQuietly(String why, int exitStatus) {
    message = outcome == Outcome.FAILED ? message + "; " + why : why;
    outcome = Outcome.FAILED;
    status = Math.max(status, exitStatus); // no later failure hides damage
  }

  /** Makes the step incomplete, unless it has failed or the gaps are accepted. */
  synchronized void addGaps(List<Gap> found) {
    gaps.addAll(found);
    List<Gap> open = found.stream().filter(gap -> !gap.accepted()).toList();
    open.forEach(gap -> append(PREFIX + MessageLine.safe(gap.text())));
    if (!open.isEmpty() && outcome != Outcome.FAILED) {
      outcome = Outcome.OK;
      message = open.stream().map(Gap::text).collect(Collectors.joining("; "));
    }
  }

  synchronized List<Gap> gaps() {
    return List.copyOf(gaps);
  }

  synchronized void skip(String why) {
    outcome = Outcome.SKIPPED;
    message = why;
  }

  /** The last message of a command since the previous call; empty if there was none. */
  synchronized String takeLastError() {
    String text = lastError;
    lastError = "";
    return text;
  }

  synchronized Outcome outcome() {
    return outcome;
  }

  synchronized String message() {
    return outcome == Outcome.RUNNING ? progress : message;
  }

  /** The exit status that this step calls for. */
  synchronized int status() {
    return status;
  }

  synchronized NightlyStep snapshot(UnaryOperator<String> withoutSecrets) {
    return new NightlyStep(
        name,
        vm == null ? null : vm.uuid(),
        retention,
        outcome,
        outcome == Outcome.RUNNING ? elapsedMillis() : millis,
        withoutSecrets.apply(message()),
        withoutSecrets.apply(log.toString()));
  }
}
