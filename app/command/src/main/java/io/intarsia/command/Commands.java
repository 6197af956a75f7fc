package io.intarsia.command;

import io.intarsia.library.Libraries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine;

/**
 * Commands by name, in the order of the manual page. Only the one that a command line names is
 * made, which halves the time that a start takes; all are where help or completion asks for them.
 */
public final class Commands {
  private final Map<String, Function<Intarsia, Command>> makers = new LinkedHashMap<>();

  /** Adds a command. */
  public Commands with(String name, Function<Intarsia, Command> maker) {
    makers.put(name, maker);
    return this;
  }

  /** Adds some of other commands. */
  public Commands with(Commands others, String... names) {
    for (String name : names) {
      makers.put(name, Objects.requireNonNull(others.makers.get(name)));
    }
    return this;
  }

  public List<String> names() {
    return List.copyOf(makers.keySet());
  }

  /** The command line with the command that the words name, or with all. */
  public CommandLine line(Intarsia program, String[] args) {
    String name = name(args);
    Function<Intarsia, Command> one =
        name.equals("help") || name.equals("completion") ? null : makers.get(name);
    if (one != null) {
      Libraries.prepare(name.equals("checkin") || name.equals("commit"));
    }
    CommandLine line = new CommandLine(program.spec());
    program.runBy(line);
    if (one != null) {
      one.apply(program).joinTo(line);
    } else if (args.length != 1 || !args[0].equals("--version")) {
      makers.values().forEach(maker -> maker.apply(program).joinTo(line));
    }
    return line;
  }

  /** The first word that is no option, or "". */
  private static String name(String[] args) {
    for (int i = 0; i < args.length; i++) {
      if (args[i].equals("--store") || args[i].equals("--key-file")) {
        i++;
      } else if (!args[i].startsWith("-")) {
        return args[i];
      }
    }
    return "";
  }
}
