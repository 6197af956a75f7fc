package io.intarsia.command.terminal;

import io.intarsia.library.progress.Progress;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Prints progress and messages as one JSON object per line, for {@code --progress json}. */
public final class ProgressJson implements Progress {
  private static final long PERIOD_NANOS = 1_000_000_000L;

  private final PrintStream log;
  private final LongSupplier nanoTime;
  private final Map<String, Printed> lastByVm = new HashMap<>();
  private @Nullable String vm;
  private @Nullable String step;
  private long doneBytes;
  private long totalBytes;

  private record Printed(String step, long nanos) {}

  private record Step(
      String type, @Nullable String vm, String step, long doneBytes, @Nullable Long totalBytes) {}

  private record Message(String type, String message, Optional<Boolean> summary) {}

  public ProgressJson(PrintStream log) {
    this(log, System::nanoTime);
  }

  ProgressJson(PrintStream log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
  }

  synchronized void vm(@Nullable String name) {
    end();
    vm = name;
  }

  @Override
  public synchronized void begin(String what, long totalBytes) {
    end();
    this.step = what;
    this.doneBytes = 0;
    this.totalBytes = totalBytes;
    progress(vm, what, 0, totalBytes);
  }

  @Override
  public synchronized void advance(long bytes) {
    doneBytes += bytes;
    if (step != null) {
      report(vm, step, doneBytes, totalBytes);
    }
  }

  @Override
  public synchronized void end() {
    if (step != null) {
      progress(vm, step, doneBytes, totalBytes);
    }
    step = null;
  }

  /** Prints a line unless this step of this VM had one within the last second. */
  synchronized void report(@Nullable String vm, String step, long doneBytes, long totalBytes) {
    Printed last = lastByVm.get(vm == null ? "" : vm);
    if (last == null
        || !last.step().equals(step)
        || nanoTime.getAsLong() - last.nanos() >= PERIOD_NANOS) {
      progress(vm, step, doneBytes, totalBytes);
    }
  }

  private void progress(@Nullable String vm, String step, long doneBytes, long totalBytes) {
    lastByVm.put(vm == null ? "" : vm, new Printed(step, nanoTime.getAsLong()));
    print(
        new Step(
            "progress",
            vm,
            MessageLine.safe(step),
            totalBytes < 0 ? doneBytes : Math.min(doneBytes, totalBytes),
            totalBytes < 0 ? null : totalBytes));
  }

  @Override
  public void note(String text) {
    message("warning", text);
  }

  void inform(String text) {
    message("info", text);
  }

  /** Prints why the command failed. */
  public void error(String text) {
    message("error", text);
  }

  /** Prints an error that only repeats the failures in earlier warnings. */
  public void errorSummary(String text) {
    print(new Message("error", MessageLine.safe(text), Optional.of(true)));
  }

  private void message(String type, String text) {
    print(new Message(type, MessageLine.safe(text), Optional.empty()));
  }

  /** A single write, so that the output of other threads cannot split the line. */
  private void print(Record line) {
    log.writeBytes(JsonOutput.line(line).getBytes(StandardCharsets.UTF_8));
    log.flush();
  }
}
