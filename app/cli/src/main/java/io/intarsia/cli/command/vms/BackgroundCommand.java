package io.intarsia.cli.command.vms;

import io.intarsia.bytes.process.Programs;
import io.intarsia.command.Intarsia;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.nightly.process.Launcher;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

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
    // The process does not inherit the descriptors of a shell's <(...).
    String descriptors = "$1/proc/" + ProcessHandle.current().pid() + "/fd/";
    for (String word : program.line().getParseResult().originalArgs()) {
      command.add(word.replaceFirst("^(--[a-z-]+=|)/dev/fd/", descriptors));
    }
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectOutput(Redirect.PIPE);
    builder.environment().putAll(program.streams().environment());
    builder.environment().put(VARIABLE, "1");
    Process process = Programs.start(builder);
    FutureTask<byte[]> reading = new FutureTask<>(process.getInputStream()::readAllBytes);
    Thread.ofPlatform().daemon().start(reading);
    try {
      byte[] output = reading.get();
      program.streams().out().write(output);
      program.streams().out().flush();
      return output.length > 0 ? 0 : process.waitFor();
    } catch (ExecutionException e) {
      throw new IOException("cannot read the output of the background process", e);
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Leaves the terminal. The command must have printed its result, which signals success. */
  public static void detach() throws IOException {
    ServerProcess.detach();
  }
}
