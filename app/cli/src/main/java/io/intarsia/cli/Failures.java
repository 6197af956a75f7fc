package io.intarsia.cli;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.bytes.work.Budget;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.ProgressJson;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.ParameterException;
import tools.jackson.core.exc.JacksonIOException;

/** Turns an exception into a one-line message and an exit status. */
final class Failures {
  private static final String TRACE = "INTARSIA_TRACE";

  private Failures() {}

  /** Prints the error to {@code err} and returns the exit status. */
  static int report(Exception e, Intarsia program) {
    if (e instanceof ParameterException wrongUsage) {
      throw wrongUsage;
    }
    if (e instanceof JacksonIOException && e.getCause() instanceof IOException cause) {
      return report(cause, program);
    }
    if (e instanceof StandardOutput.Failure failure && failure.isBrokenPipe()) {
      return ExitStatus.FAILED;
    }
    return print(e, program);
  }

  static int print(Throwable e, Intarsia program) {
    DebugLog.failed("the command", e);
    Streams streams = program.streams();
    String message = Interruption.isInProgress() ? "interrupted" : MessageLine.safe(message(e));
    if (program.hasJsonProgress()) {
      new ProgressJson(streams.err()).error(message);
    } else {
      streams.err().println("intarsia: " + message);
    }
    if (streams.environment().containsKey(TRACE)) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      streams.err().print(Passwords.hidden(trace.toString()));
    }
    return Failure.of(e).kind() == Failure.Kind.DAMAGED
        ? ExitStatus.DAMAGE_FOUND
        : ExitStatus.FAILED;
  }

  private static String outOfMemory(Throwable e) {
    return ("out of memory: %s (the heap is limited to %d MiB); raise the memory limit of the container or service,"
            + " or set a larger heap, as in JAVA_TOOL_OPTIONS=-Xmx%dg")
        .formatted(e.getMessage(), Budget.maxHeap() >> 20, (Budget.maxHeap() >> 30) + 2);
  }

  private static String message(Throwable e) {
    return switch (e) {
      case AccessDeniedException denied ->
          Failure.of(denied).message()
              + StoreOwner.remedy(Path.of(String.valueOf(denied.getFile())));
      case FileSystemException other -> Failure.of(other).message();
      case InvalidPathException path ->
          "the file name '" + MessageLine.printable(path.getInput()) + "' is not valid UTF-8";
      case OutOfMemoryError _ -> outOfMemory(e);
      // The JVM throws this on an I/O error in a memory-mapped file: an index segment, or a
      // scratch file, for which a copy-on-write file system reserves no space.
      case InternalError _ ->
          "cannot access a memory-mapped file; check the free space in $TMPDIR or /var/tmp, then run 'intarsia verify' to check the store's index for damage";
      case UncheckedIOException unchecked -> message(Objects.requireNonNull(unchecked.getCause()));
      case IOException io when io.getMessage() != null -> io.getMessage();
      default -> Failure.internalError(e);
    };
  }
}
