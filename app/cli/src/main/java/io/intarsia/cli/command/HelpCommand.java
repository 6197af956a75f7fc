package io.intarsia.cli.command;

import io.intarsia.command.Command;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Streams;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** {@code intarsia help}. */
public final class HelpCommand extends Command {
  private final Word<String> command =
      optionalParameter("COMMAND", ProgramCommands.ALL.names(), "Which; else all in short.");
  private final Intarsia program;

  HelpCommand(Intarsia program) {
    super("help", "Shows what a command does and which options it takes.");
    examples("intarsia help", "intarsia help checkin");
    withoutJson();
    this.program = program;
  }

  @Override
  public Integer call() throws IOException {
    program.refuseJson("help writes text");
    CommandLine whole = program.line();
    String name = command.orNull();
    CommandLine asked = name == null ? whole : whole.getSubcommands().get(name);
    if (asked == null) {
      throw program.wrongUsage(ProgramCommands.unknown(String.valueOf(name)));
    }
    print(asked, program.streams());
    return ExitStatus.DONE;
  }

  /** Prints the help of a command. */
  public static void print(CommandLine command, Streams streams) throws IOException {
    if (command.getParent() == null) {
      Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
      sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::list);
    }
    try (TextOutput text = new TextOutput(streams.out(), streams.outIsTerminal())) {
      text.print(command.getUsageMessage());
    }
  }
}
