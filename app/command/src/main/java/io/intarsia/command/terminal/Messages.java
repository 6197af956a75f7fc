package io.intarsia.command.terminal;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.progress.Progress;
import java.io.PrintStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows the progress and the warnings of a command, and keeps the warnings for its JSON output. */
public final class Messages implements Progress {
  /** Bounds the memory of a server, which produces warnings for as long as it runs. */
  private static final int MAX_KEPT = 1000;

  private final Progress steps;
  private final Progress lines;
  private final Set<String> warnings = new LinkedHashSet<>();
  private volatile RateLimit limit = RateLimit.NONE;
  private volatile long startNanos = System.nanoTime();

  private Messages(Progress steps, Progress lines) {
    this.steps = steps;
    this.lines = lines;
  }

  /** Sends both progress and messages to {@code display}. */
  public static Messages to(Progress display) {
    return new Messages(display, display);
  }

  /** Prints messages, but no progress. */
  public static Messages withoutProgress(PrintStream log) {
    return new Messages(Progress.none(), new ProgressLines(log));
  }

  /** Throttles the operation that reports its progress here. */
  public void limit(RateLimit rate) {
    limit = rate;
  }

  @Override
  public void begin(String what, long totalBytes) {
    if (DebugLog.isOn()) {
      // The description may contain an address or the name of a guest's file.
      DebugLog.event("task started (from {})", DebugLog.callers());
      startNanos = System.nanoTime();
    }
    steps.begin(what, totalBytes);
  }

  @Override
  public void advance(long bytes) {
    limit.acquire(bytes);
    steps.advance(bytes);
  }

  @Override
  public void end() {
    DebugLog.event("task ended after {}", DebugLog.since(startNanos));
    steps.end();
  }

  @Override
  public void note(String text) {
    synchronized (warnings) {
      if (warnings.size() < MAX_KEPT) {
        warnings.add(text);
      }
    }
    lines.note(MessageLine.safe(text));
  }

  /** Prints a message that is not a warning. */
  public void inform(String text) {
    if (lines instanceof ProgressJson json) {
      json.inform(text);
    } else {
      lines.note(MessageLine.safe(text));
    }
  }

  /** Names the VM that the following steps belong to. Only JSON lines show it. */
  public void vm(@Nullable String name) {
    if (steps instanceof ProgressJson json) {
      json.vm(name);
    }
  }

  /**
   * Reports a step that another process runs. Only JSON lines show it.
   *
   * @param totalBytes -1 if unknown
   */
  public void relay(@Nullable String vm, String step, long doneBytes, long totalBytes) {
    if (steps instanceof ProgressJson json) {
      json.report(vm, step, doneBytes, totalBytes);
    }
  }

  /** The distinct warnings so far, oldest first. */
  public List<String> warnings() {
    synchronized (warnings) {
      return List.copyOf(warnings);
    }
  }

  /** Removes the progress bar of work that failed, to make way for the error message. */
  public void clear() {
    if (steps instanceof ProgressBar bar) {
      bar.end();
    }
  }
}
