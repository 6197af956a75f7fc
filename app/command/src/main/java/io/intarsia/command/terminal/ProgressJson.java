package io.intarsia.command.terminal;

import io.intarsia.library.progress.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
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
        "progress",
        json ->
            json.put("vm", vm)
                .put("step", MessageLine.safe(step))
                .put("doneBytes", totalBytes < 0 ? doneBytes : Math.min(doneBytes, totalBytes))
                .putOptional("totalBytes", totalBytes < 0 ? null : totalBytes));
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
    print("error", json -> json.put("message", MessageLine.safe(text)).put("summary", true));
  }

  private void message(String type, String text) {
    print(type, json -> json.put("message", MessageLine.safe(text)));
  }

  /** A single write, so that the output of other threads cannot split the line. */
  private void print(String type, Consumer<JsonOutput> keys) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (JsonOutput json = new JsonOutput(line)) {
      keys.accept(json.object().put("type", type));
      json.endObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    log.writeBytes(line.toByteArray());
    log.flush();
  }
}
