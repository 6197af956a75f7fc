package io.intarsia.cli.command.other;

import io.intarsia.command.table.CommandType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The content of a command's help, without layout. Both the terminal help and the man pages are
 * rendered from it.
 *
 * @param description paragraphs; the first is a one-line summary
 */
public record HelpPage(
    String synopsis,
    List<String> description,
    List<Entry> arguments,
    List<Entry> options,
    List<Entry> globalOptions,
    List<Example> examples) {

  public static final String EXIT_STATUS = "0 success, 1 failure, 2 usage error, 3 damage found.";

  public record Entry(String term, String text) {}

  /** A command line, with an explanation that may be empty. */
  public record Example(String command, String comment) {}

  /** Collects the help of a command or of the program itself. */
  public static HelpPage of(CommandSpec spec) {
    List<Entry> arguments = new ArrayList<>();
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      arguments.add(entry(parameter.paramLabel(), parameter));
    }
    List<Entry> options = new ArrayList<>();
    List<Entry> globalOptions = new ArrayList<>();
    for (OptionSpec option : spec.options()) {
      if (!option.hidden()) {
        String value = option.arity().max() == 0 ? "" : " " + label(option);
        (option.inherited() || spec.parent() == null ? globalOptions : options)
            .add(entry(String.join(", ", option.names()) + value, option));
      }
    }
    List<Example> examples = new ArrayList<>();
    for (String line : spec.usageMessage().footer()) {
      String[] parts = line.split(" +# ", 2);
      examples.add(new Example(parts[0], parts.length == 2 ? parts[1] : ""));
    }
    List<String> description = List.of(spec.usageMessage().description());
    return new HelpPage(synopsis(spec), description, arguments, options, globalOptions, examples);
  }

  /** Returns the name and the one-line summary of each command. */
  public static List<Entry> summaries(CommandLine program, List<CommandType> commands) {
    return commands.stream()
        .map(type -> Objects.requireNonNull(program.getSubcommands().get(type.word)))
        .map(CommandLine::getCommandSpec)
        .map(spec -> new Entry(spec.name(), spec.usageMessage().description()[0]))
        .toList();
  }

  /** Returns the definitions of the terms that occur in a help text. */
  public static List<Entry> terms(String text) throws IOException {
    return terms().stream()
        .filter(each -> text.matches("(?is).*" + each.term().replace(" ", "\\s+") + "s?\\b.*"))
        .toList();
  }

  static List<Entry> terms() throws IOException {
    try (var in = Objects.requireNonNull(HelpPage.class.getResourceAsStream("terms.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> new Entry(line.split(": ", 2)[0], line.split(": ", 2)[1]))
          .toList();
    }
  }

  private static Entry entry(String term, ArgSpec argument) {
    return new Entry(term, String.join(" ", argument.description()));
  }

  private static String label(ArgSpec argument) {
    return argument.paramLabel() + (argument.arity().isVariable() ? "..." : "");
  }

  private static String synopsis(CommandSpec spec) {
    List<String> words = new ArrayList<>(List.of(spec.qualifiedName(), "[OPTION...]"));
    String[] custom = spec.usageMessage().customSynopsis();
    if (custom.length > 0) {
      words.add(custom[0]);
    } else {
      for (PositionalParamSpec parameter : spec.positionalParameters()) {
        words.add(parameter.required() ? label(parameter) : "[" + label(parameter) + "]");
      }
    }
    return String.join(" ", words);
  }
}
