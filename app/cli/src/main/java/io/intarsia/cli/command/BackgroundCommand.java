package io.intarsia.cli.command;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.work.Waits;
import io.intarsia.command.Intarsia;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.nightly.process.Launcher;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Repeats the current command in a process that outlives this one. Until that process calls {@link
 * #detach}, it uses the terminal as usual: it can prompt for a key, and Ctrl-C stops it.
 */
public final class BackgroundCommand {
  private static final String VARIABLE = "INTARSIA_IN_BACKGROUND";

  private BackgroundCommand() {}

  public static boolean isThisProcess(Intarsia program) {
    return program.streams().environment().containsKey(VARIABLE);
  }

  /** Waits until the process has detached or failed, prints its output, and returns a status. */
  public static int start(Intarsia program) throws IOException {
    List<String> command = new ArrayList<>(Launcher.words());
    command.addAll(program.line().getParseResult().originalArgs());
    return start(program, command, true);
  }

  /** Call it before the key is obtained, so that a pipe or a prompt is left to the new process. */
  public static int start(Intarsia program, List<String> command, boolean prints)
      throws IOException {
    // The process does not inherit the descriptors of a shell's <(...).
    String descriptors = "$1/proc/" + ProcessHandle.current().pid() + "/fd/";
    ProcessBuilder builder =
        new ProcessBuilder(
            command.stream()
                .map(word -> word.replaceFirst("^(--[a-z-]+=|)/(dev|proc/self)/fd/", descriptors))
                .toList());
    builder.environment().putAll(program.streams().environment());
    builder.environment().put(VARIABLE, "1");
    Process process =
        Programs.start(ProgramInput.inherited(builder).redirectError(Redirect.INHERIT));
    FutureTask<String> reading = new FutureTask<>(() -> ProgramOutput.text(process));
    Thread.ofPlatform().daemon().start(reading);
    try {
      String output = reading.get();
      if (prints) {
        program.streams().out().write(output.getBytes(StandardCharsets.UTF_8));
        program.streams().out().flush();
      }
      return output.isEmpty() ? process.waitFor() : 0;
    } catch (ExecutionException e) {
      throw new IOException("cannot read the output of the background process", e);
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Writes to the system log why a detached process ends, since it may have no standard error. */
  public static void logFailure(String message) {
    ProcessBuilder logger =
        new ProcessBuilder("logger", "-t", "intarsia", "-p", "daemon.err", "--", message);
    try {
      Process process = Programs.start(ProgramInput.none(logger));
      Waits.await("logger", () -> process.waitFor(5, TimeUnit.SECONDS));
    } catch (IOException e) {
      DebugLog.ignored("cannot write to the system log", e);
    }
  }

  /** Leaves the terminal. The command must have printed its result, which signals success. */
  public static void detach() throws IOException {
    ServerProcess.detach();
  }
}
