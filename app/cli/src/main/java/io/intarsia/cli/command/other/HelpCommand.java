package io.intarsia.cli.command.other;

import io.intarsia.cli.terminal.TerminalWidth;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Streams;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.reference.NearestName;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

public final class HelpCommand extends Subcommand {
  private final Argument<String> subject =
      optionalParameter(
          "COMMAND|TOPIC",
          Stream.concat(CommandType.words().stream(), topics().stream()).toList(),
          "The command or topic to describe. Default: list the everyday commands and the topics.");

  private final Argument<Boolean> all =
      flag("--all", "List all commands, terms and global options.");

  public HelpCommand(Intarsia program) {
    super(program, "Show help for a command or topic, or list all commands.");
    examples("intarsia help checkin", "intarsia help vms", "intarsia help --all");
    withoutJson();
  }

  private static List<String> topics() {
    return ProgramHelp.topics().stream().map(HelpPage.Entry::term).toList();
  }

  @Override
  public Integer call() throws IOException {
    program.refuseJson("help prints text");
    refuseIf(all.get() && !subject.isAbsent(), "--all cannot be used with a command or topic");
    CommandLine root = program.line();
    HelpLayout layout = new HelpLayout(TerminalWidth.of(program.streams()));
    if (all.get()) {
      new ProgramHelp(root, layout).everything();
    } else if (subject.isAbsent()) {
      new ProgramHelp(root, layout).overview();
    } else if (topics().contains(subject.get())) {
      new ProgramHelp(root, layout).topic(subject.get());
    } else {
      CommandLine requested = root.getSubcommands().get(subject.get());
      if (requested == null) {
        throw program.wrongUsage(unknown(subject.get()));
      }
      describe(requested, layout);
    }
    print(layout, program.streams());
    return ExitStatus.DONE;
  }

  private static String unknown(String word) {
    String topic = NearestName.of(word, topics());
    return topic == null
            || !CommandSynonyms.commands(word).isEmpty()
            || NearestName.of(word, CommandType.words()) != null
        ? unknownCommand(word)
        : "unknown topic '" + word + "'; did you mean '" + topic + "'?";
  }

  /** Returns the error message for an unknown command, with a suggestion if there is one. */
  public static String unknownCommand(String word) {
    List<String> synonyms = CommandSynonyms.commands(word);
    if (synonyms.isEmpty() && topics().contains(word)) {
      return "'" + word + "' is a topic, not a command; run 'intarsia help " + word + "'";
    }
    return "unknown command '"
        + word
        + "'"
        + (synonyms.isEmpty()
            ? NearestName.question(word, CommandType.words())
            : "; use 'intarsia " + String.join("' or 'intarsia ", synonyms) + "' instead");
  }

  /** Prints the help of a command, or the overview of the program. */
  public static void print(CommandLine command, Streams streams) throws IOException {
    HelpLayout layout = new HelpLayout(TerminalWidth.of(streams));
    if (command.getParent() == null) {
      new ProgramHelp(command, layout).overview();
    } else {
      describe(command, layout);
    }
    print(layout, streams);
  }

  private static void describe(CommandLine command, HelpLayout layout) throws IOException {
    HelpPage page = HelpPage.of(command.getCommandSpec());
    layout.usage(page.synopsis());
    page.description().forEach(layout::paragraph);
    layout.table("Arguments", page.arguments());
    layout.table("Options", page.options());
    layout.table("Terms", HelpPage.terms(layout.toString()));
    layout.table("Global options", page.globalOptions());
    layout.examples("Examples", page.examples());
  }

  private static void print(HelpLayout layout, Streams streams) throws IOException {
    try (TextOutput text = new TextOutput(streams.out(), streams.outIsTerminal())) {
      text.print(layout.toString());
    }
  }
}
