package io.intarsia.cli;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.cli.command.other.HelpCommand;
import io.intarsia.command.BuildInfo;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.ThreadLimit;
import io.intarsia.command.table.CommandType;
import io.intarsia.library.reference.NameBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Executes a parsed command line: runs the command, or prints the help or version. Picocli could
 * print those itself, but it ignores write errors.
 */
record Execution(Intarsia program) implements IExecutionStrategy {
  /** The heap in a container of about 220 MB, where the JVM's other memory no longer fits. */
  private static final long MIN_HEAP_BYTES = 110L << 20;

  @Override
  public int execute(ParseResult parsed) {
    if (DebugLog.isOn()) {
      DebugLog.event("command started: {}", names(parsed));
    }
    try {
      if (parsed.originalArgs().isEmpty()) {
        HelpCommand.print(program.line(), program.streams());
        return ExitStatus.WRONG_USAGE;
      }
      for (CommandLine each : parsed.asCommandLineList()) {
        if (each.isUsageHelpRequested()) {
          program.refuseJson("--help prints text");
          HelpCommand.print(each, program.streams());
          return ExitStatus.DONE;
        }
        if (each.isVersionHelpRequested()) {
          BuildInfo.read().print(program);
          return ExitStatus.DONE;
        }
      }
      requireUtf8Commands(parsed);
      Budget.limitThreads(ThreadLimit.of(program.streams().environment()));
    } catch (IOException | JacksonIOException e) {
      throw new ExecutionException(program.line(), String.valueOf(e.getMessage()), e);
    }
    if (parsed.hasSubcommand()) {
      SoftHeapLimit.setFloor(CommandType.running(program).profile);
    }
    if (Budget.maxHeap() < MIN_HEAP_BYTES) {
      // The kernel would kill the process without a message.
      program.note("too little memory; commands that read or write disks need at least 256 MB");
    }
    try (CacheReport _ = new CacheReport(program)) {
      int status = program.gaps().finish(new RunLast().execute(parsed));
      program.output().noteShortening();
      return status;
    }
  }

  /** The command and its options as the program defines them, without anything that was typed. */
  private static List<DebugLog.Name> names(ParseResult parsed) {
    List<DebugLog.Name> names = new ArrayList<>();
    for (ParseResult each = parsed; each != null; each = each.subcommand()) {
      names.add(DebugLog.name(each.commandSpec().name()));
      each.matchedOptions().forEach(option -> names.add(DebugLog.name(option.longestName())));
    }
    return names;
  }

  /** The JVM passes invalid UTF-8 to a program as '?', which a shell takes for a wildcard. */
  private void requireUtf8Commands(ParseResult parsed) {
    for (ParseResult each = parsed; each != null; each = each.subcommand()) {
      for (ArgSpec argument : each.matchedArgs()) {
        if (argument.paramLabel().contains("COMMAND")
            && argument.originalStringValues().stream().anyMatch(NameBytes::hasEscapes)) {
          throw program.wrongUsage(
              "the command is not valid UTF-8; let its shell produce such bytes, as in \"$(printf"
                  + " '\\351')\"");
        }
      }
    }
  }
}
