package io.intarsia.command;

import io.intarsia.library.Libraries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine;

/**
 * A table of commands by name. Only the command named on the command line is instantiated, which
 * halves the start-up time. Help and completion instantiate all of them.
 */
public final class Commands {
  private final Map<String, Function<Intarsia, Command>> factories = new LinkedHashMap<>();

  public Commands with(String name, Function<Intarsia, Command> factory) {
    factories.put(name, factory);
    return this;
  }

  public Commands with(Commands others, String... names) {
    for (String name : names) {
      factories.put(name, Objects.requireNonNull(others.factories.get(name)));
    }
    return this;
  }

  /** Adds those of the other commands that this table does not have yet. */
  public Commands withRemaining(Commands others) {
    others.factories.forEach(factories::putIfAbsent);
    return this;
  }

  public List<String> names() {
    return List.copyOf(factories.keySet());
  }

  /** Builds a parser for the command named in the arguments, or for all commands. */
  public CommandLine line(Intarsia program, String[] args) {
    String name = name(args);
    Function<Intarsia, Command> selected =
        name.equals("help") || name.equals("completion") ? null : factories.get(name);
    if (selected != null) {
      Libraries.prepare(name.equals("checkin") || name.equals("commit"));
    }
    CommandLine line = new CommandLine(program.spec());
    program.runBy(line);
    if (selected != null) {
      selected.apply(program).addTo(line);
    } else if (args.length != 1 || !args[0].equals("--version")) {
      factories.values().forEach(factory -> factory.apply(program).addTo(line));
    }
    return line;
  }

  /** Returns the first argument that is not an option, or "". */
  private static String name(String[] args) {
    for (int i = 0; i < args.length; i++) {
      if (List.of("--store", "--key-file", "--progress").contains(args[i])) {
        i++;
      } else if (!args[i].startsWith("-")) {
        return args[i];
      }
    }
    return "";
  }
}
