package io.intarsia.library.host;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs other programs and collects their output. */
public final class HostProgram {
  private static final int MAX_ERROR_LINES = 5;

  private HostProgram() {}

  /** A program's exit status, standard output and standard error. */
  public record Outcome(int status, String output, String errors) {
    /** The program's error output on one line; for messages only. */
    public String errorSummary() {
      return (errors.isBlank() ? output : errors)
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .limit(MAX_ERROR_LINES)
          .collect(Collectors.joining(" "));
    }
  }

  /** Makes a program print English, like the messages that quote it. */
  public static ProcessBuilder untranslated(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().remove("LANGUAGE"); // it takes precedence over LC_ALL
    return builder;
  }

  /** Whether a program is installed. */
  public static boolean exists(String name) {
    String path = System.getenv("PATH") + ":/usr/sbin:/sbin";
    return Stream.of(path.split(":", -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
  }

  /**
   * Runs a program to completion, even if the thread is interrupted, so that cleanup can use it.
   * The output is stripped.
   */
  public static Outcome attempt(List<String> command) throws IOException {
    Process process;
    try {
      process = Programs.start(untranslated(command));
    } catch (IOException e) {
      throw new LibraryException(
          "the required program '"
              + command.getFirst()
              + "' could not be started; check that it is installed",
          e);
    }
    process.getOutputStream().close();
    FutureTask<String> errors = read(() -> ProgramOutput.errors(process));
    String output = ProgramOutput.text(process);
    return new Outcome(process.onExit().join().exitValue(), output.strip(), finish(errors).strip());
  }

  /** Waits for a text even if interrupted, and keeps the interrupt status. */
  private static String finish(FutureTask<String> text) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return text.get();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      throw unreadable(e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Like {@link #attempt}, but returns only standard output, and throws if the program fails. */
  public static String run(List<String> command) throws IOException {
    Outcome outcome = attempt(command);
    if (outcome.status() != 0) {
      throw new LibraryException(
          outcome.errorSummary().isEmpty()
              ? command.getFirst() + " failed"
              : outcome.errorSummary());
    }
    return outcome.output();
  }

  /** Sends input to a process and waits for it to exit. A timeout or an interrupt kills it. */
  public static Outcome await(Process process, String input, Duration timeout)
      throws IOException, TimeoutException {
    try {
      FutureTask<String> output = read(() -> ProgramOutput.text(process));
      FutureTask<String> errors = read(() -> ProgramOutput.errors(process));
      Thread.ofPlatform().daemon().start(() -> write(process, input));
      if (!process.waitFor(timeout)) {
        DebugLog.event("process {} timed out after {}", process.pid(), timeout);
        throw new TimeoutException();
      }
      // A child that it has left running may hold the pipes open.
      return new Outcome(
          process.exitValue(),
          output.get(timeout.toNanos(), TimeUnit.NANOSECONDS),
          errors.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException e) {
      throw unreadable(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      kill(process);
    }
  }

  /** Kills a process and its descendants, without waiting for them or for their pipes. */
  public static void kill(Process process) {
    Programs.kill(process);
  }

  private static IOException unreadable(ExecutionException e) {
    return e.getCause() instanceof ProgramOutput.TooLongException tooLong
        ? tooLong
        : new IOException("cannot read the output of a child process", e);
  }

  private static void write(Process process, String input) {
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // It has already exited; its standard error says why.
    }
  }

  private static FutureTask<String> read(Callable<String> output) {
    FutureTask<String> text = new FutureTask<>(output);
    Thread.ofPlatform().daemon().start(text);
    return text;
  }
}
