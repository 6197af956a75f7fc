package io.intarsia.command.table;

import io.intarsia.command.Command;
import io.intarsia.command.Intarsia;
import io.intarsia.library.Libraries;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The commands that a program offers. Only the command named on the command line is instantiated,
 * which halves the start-up time. Help and completion instantiate all of them.
 */
public interface Commands {
  /** Returns null if the command is not offered. */
  @Nullable Command create(CommandType type, Intarsia program);

  /** Builds a parser for the command named in the arguments, or for all commands. */
  default CommandLine line(Intarsia program, String[] args) {
    List<CommandType> types = List.of();
    if (args.length != 1 || !args[0].equals("--version")) {
      int index = indexOfCommand(program, List.of(args));
      CommandType named = index < args.length ? CommandType.named(args[index]) : null;
      if (named == null || named == CommandType.HELP || named == CommandType.COMPLETION) {
        types = List.of(CommandType.values());
      } else {
        Libraries.prepare(named.profile == JvmProfile.IMPORT);
        types = List.of(named);
      }
    }
    CommandLine line = new CommandLine(program.spec());
    program.runBy(line);
    for (CommandType type : types) {
      Command command = create(type, program);
      if (command != null) {
        command.addTo(line, type.word, type.stores);
      }
    }
    return line;
  }

  /** Skips the global options and their values. The result may be past the last argument. */
  static int indexOfCommand(Intarsia program, List<String> args) {
    int index = 0;
    while (index < args.size() && args.get(index).startsWith("-")) {
      OptionSpec option = program.spec().optionsMap().get(args.get(index));
      index += option == null ? 1 : 1 + option.arity().min();
    }
    return index;
  }
}
