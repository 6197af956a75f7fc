package io.intarsia.command.table;

import io.intarsia.command.Command;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.ServerContext;
import io.intarsia.command.terminal.Streams;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.protocol.RemoteDamageException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Runs commands on behalf of the server, which returns their {@code --json} output. */
public final class CommandDocuments {
  private static final Commands COMMANDS = CommandType::create;

  private CommandDocuments() {}

  /**
   * Runs a command.
   *
   * @param context the library and input to use; not closed
   * @param command the arguments, without {@code --json}
   * @throws IOException if the command fails
   */
  public static void write(ServerContext context, List<String> command, OutputStream out)
      throws IOException {
    List<String> words = new ArrayList<>(normalizeFlags(command));
    if (!command.getFirst().equals("cat") && !command.getFirst().equals("extract")) {
      words.addFirst(Command.JSON);
    }
    Intarsia program = new Intarsia(Streams.silent(out, Map.of()), context);
    String[] args = words.toArray(String[]::new);
    CommandLine line = COMMANDS.line(program, args);
    line.setExpandAtFiles(false); // a request must never name a file on the server
    try {
      line.parseArgs(args);
      int status = ((Command) program.running().getCommandSpec().userObject()).call();
      if (status == ExitStatus.DAMAGE_FOUND) {
        throw new RemoteDamageException(
            "damaged files were omitted; run 'intarsia verify' to list them");
      }
    } catch (ParameterException e) {
      Throwable cause = e.getCause() instanceof TypeConversionException value ? value : e;
      throw new MalformedMessageException(String.valueOf(cause.getMessage()));
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Converts {@code --flag=true} and {@code --flag=false} from a URL into plain flags. */
  private static List<String> normalizeFlags(List<String> command) {
    List<String> words = new ArrayList<>();
    boolean acceptsOptions = true;
    for (String word : command) {
      acceptsOptions &= !word.equals("--");
      int value = acceptsOptions && word.startsWith("-") ? word.indexOf('=') : -1;
      boolean isFlag =
          value > 0
              && help(command.getFirst()).isFlag(word.substring(0, value).replaceFirst("^--?", ""));
      if (!isFlag) {
        words.add(word);
      } else if (!word.endsWith("=false")) {
        words.add(word.endsWith("=true") ? word.substring(0, value) : word);
      }
    }
    return words;
  }

  public static CommandHelp help(String command) {
    Intarsia program = new Intarsia(Streams.silent(OutputStream.nullOutputStream(), Map.of()));
    CommandLine line = COMMANDS.line(program, new String[] {command});
    CommandSpec spec =
        Objects.requireNonNull(line.getSubcommands().get(command), command).getCommandSpec();
    List<CommandHelp.Option> options = new ArrayList<>();
    for (OptionSpec option : spec.options()) {
      String name = option.longestName().replaceFirst("^--?", "");
      options.add(new CommandHelp.Option(name, text(option), option.arity().max() == 0));
    }
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      String name = parameter.paramLabel().toLowerCase(Locale.ROOT).replaceFirst("[^a-z].*", "");
      options.add(new CommandHelp.Option(name, text(parameter), false));
    }
    return new CommandHelp(spec.usageMessage().description()[0], options);
  }

  private static String text(ArgSpec argument) {
    return String.join(" ", argument.description());
  }
}
