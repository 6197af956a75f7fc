package io.intarsia.cli;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.Programs;
import io.intarsia.cli.command.DebugSetting;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cli.command.SwappedArguments;
import io.intarsia.cli.command.images.UpstreamHint;
import io.intarsia.cli.command.other.HelpCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.reference.NearestName;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses and runs one command line. */
final class Invocation {
  private Invocation() {}

  /**
   * Runs a command and returns its exit status. Any failure is reported as one line on {@code err}.
   */
  static int run(String[] args, Streams streams) {
    long startNanos = System.nanoTime();
    DebugSetting.apply(streams.environment(), streams.err());
    int status = execute(args, streams);
    Programs.logRemaining();
    DebugLog.event("command ended with status {} after {}", status, DebugLog.since(startNanos));
    return status;
  }

  private static int execute(String[] args, Streams streams) {
    StoreLocator locator = new StoreLocator();
    Intarsia program = new Intarsia(streams, locator);
    try {
      CommandLine line = commandLine(args, program);
      return line.execute(args);
    } catch (Error e) {
      // Out of memory or stack overflow: report it in one line, like any other failure.
      return Failures.print(e, program);
    } finally {
      locator.closeClusters();
    }
  }

  private static CommandLine commandLine(String[] args, Intarsia program) {
    Streams streams = program.streams();
    CommandLine line = ProgramCommands.ALL.line(program, args);
    line.setErr(writer(streams.err()));
    line.setExpandAtFiles(false);
    line.setAllowSubcommandsAsOptionParameters(true); // as in --key-file key
    line.registerConverter(Path.class, text -> Converters.parsed(() -> FileArguments.path(text)));
    line.setExecutionStrategy(new Execution(program));
    line.setParameterExceptionHandler((e, words) -> wrongUsage(e, streams));
    line.setExecutionExceptionHandler((e, command, parsed) ->
        Failures.report(
            SwappedArguments.addTo(new UpstreamHint(program).addTo(e), command), program));
    line.setExitCodeExceptionMapper(e -> ExitStatus.FAILED);
    return line;
  }

  private static PrintWriter writer(OutputStream out) {
    return new PrintWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), true);
  }

  private static int wrongUsage(ParameterException e, Streams streams) {
    CommandLine command = e.getCommandLine();
    streams
        .err()
        .println(
            "intarsia: "
                + MessageLine.safe(reason(e))
                + " (see '"
                + command.getCommandSpec().qualifiedName()
                + " --help')");
    return ExitStatus.WRONG_USAGE;
  }

  private static @Nullable String reason(ParameterException e) {
    if (e.getCause() instanceof TypeConversionException) {
      List<String> before = e.getCommandLine().getUnmatchedArguments();
      if (!before.isEmpty()) {
        return unknown(before.getFirst(), e.getCommandLine()); // this may just be its value
      }
      ArgSpec argument = e.getArgSpec();
      return argument != null && argument.type().isEnum()
          ? "invalid value '%s': expected one of %s"
              .formatted(e.getValue(), String.join(", ", argument.completionCandidates()))
          : e.getCause().getMessage() + SwappedArguments.hint(e);
    }
    if (e instanceof UnmatchedArgumentException unmatched) {
      return unknown(unmatched.getUnmatched().getFirst(), e.getCommandLine());
    }
    if (e instanceof MissingParameterException missing) {
      ArgSpec first = missing.getMissing().getFirst();
      if (first instanceof OptionSpec option) {
        return option.longestName() + " requires a value: " + option.paramLabel();
      }
      String[] synopsis = e.getCommandLine().getCommandSpec().usageMessage().customSynopsis();
      return synopsis.length > 0
          ? "missing argument: expected " + synopsis[0]
          : "missing argument " + first.paramLabel();
    }
    if (e instanceof OverwrittenOptionException twice
        && twice.getOverwritten() instanceof OptionSpec option) {
      return option.longestName() + " can be given only once";
    }
    return e.getMessage();
  }

  /** Describes the first unrecognized argument. Later ones may just be its values. */
  private static String unknown(String word, CommandLine command) {
    if (word.startsWith("-")) {
      String name = word.split("=", 2)[0];
      // Any short option is one edit away from any other, so only a wrong case is worth a hint.
      List<String> candidates =
          command.getCommandSpec().optionsMap().keySet().stream()
              .filter(each -> each.startsWith("--") || each.equalsIgnoreCase(name))
              .toList();
      String nearest = NearestName.question(name, candidates);
      boolean takesCommand =
          command.getCommandSpec().positionalParameters().stream()
              .anyMatch(each -> each.paramLabel().equals("COMMAND..."));
      return "unknown option '"
          + name
          + "'"
          + (takesCommand && nearest.isEmpty()
              ? "; if it belongs to the command to run, put '--' before that command"
              : nearest);
    }
    return command.getParent() == null
        ? HelpCommand.unknownCommand(word)
        : "unexpected argument '" + word + "'";
  }
}
