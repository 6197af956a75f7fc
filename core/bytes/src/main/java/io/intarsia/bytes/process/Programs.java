package io.intarsia.bytes.process;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.List;

/**
 * Starts every child process, so that none is missing from the {@link DebugLog}. {@link
 * ProgramInput} and {@link ProgramOutput} connect its streams.
 */
public final class Programs {
  private Programs() {}

  /** Like {@link ProcessBuilder#start}. */
  public static Process start(ProcessBuilder builder) throws IOException {
    return DebugLog.isOn() ? startPipeline(List.of(builder)).getFirst() : builder.start();
  }

  /** Like {@link ProcessBuilder#startPipeline}. */
  public static List<Process> startPipeline(List<ProcessBuilder> builders) throws IOException {
    String log = DebugLog.path();
    if (log == null) {
      return ProcessBuilder.startPipeline(builders);
    }
    // A relative name would mean another file in another working directory.
    builders.forEach(each -> each.environment().replace(DebugLog.VARIABLE, log));
    long startNanos = System.nanoTime();
    try {
      List<Process> processes = ProcessBuilder.startPipeline(builders);
      for (int i = 0; i < processes.size(); i++) {
        ProgramLog.started(processes.get(i), builders.get(i).command(), startNanos);
      }
      return processes;
    } catch (IOException e) {
      ProgramLog.notStarted(builders.getFirst().command(), e);
      throw e;
    }
  }

  /** Kills a process and its descendants, without waiting for them or for their pipes. */
  public static void kill(Process process) {
    if (process.isAlive()) {
      DebugLog.event("killing process {}", process.pid());
      List<ProcessHandle> descendants = process.descendants().toList();
      process.toHandle().destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Logs the children whose exit has not been logged yet. Call it before this process exits. */
  public static void logRemaining() {
    if (DebugLog.isOn()) {
      ProgramLog.remaining();
    }
  }
}
