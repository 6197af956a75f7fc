package io.intarsia.cli.command.other;

import io.intarsia.cli.command.other.HelpPage.Entry;
import io.intarsia.command.BuildInfo;
import io.intarsia.command.table.CommandGroup;
import io.intarsia.command.table.CommandType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/**
 * The help on the program as a whole: an overview that fits a screen, its topics, or everything.
 */
record ProgramHelp(CommandLine program, HelpLayout layout) {
  private static final String OPTIONS = "options";
  private static final String TERMS = "terms";
  private static final String DETAILS = "Run 'intarsia help COMMAND' for details on a command.";

  /** Their names differ from those of all commands. */
  static List<Entry> topics() {
    List<Entry> topics = new ArrayList<>();
    for (CommandGroup group : CommandGroup.values()) {
      topics.add(new Entry(group.topic(), group.heading()));
    }
    topics.add(new Entry(OPTIONS, "Global options, such as --store, and exit statuses"));
    topics.add(new Entry(TERMS, "The terms that the help uses"));
    return topics;
  }

  void overview() {
    HelpPage page = HelpPage.of(program.getCommandSpec());
    layout.usage(page.synopsis());
    layout.paragraph(page.description().getFirst());
    layout.examples("To download Debian and open a shell in it", firstSteps(page));
    layout.table(
        "Everyday commands", HelpPage.summaries(program, CommandType.EVERYDAY), nameWidth());
    layout.table("Topics", topics(), nameWidth());
    layout.paragraph("For more, run 'intarsia help COMMAND', 'help TOPIC' or 'help --all'.");
  }

  private static List<HelpPage.Example> firstSteps(HelpPage page) {
    return page.examples().stream()
        .limit(2)
        .map(example -> new HelpPage.Example(example.command(), ""))
        .toList();
  }

  void topic(String name) throws IOException {
    if (name.equals(OPTIONS)) {
      layout.table("Global options", HelpPage.of(program.getCommandSpec()).globalOptions());
      layout.paragraph("Exit status: " + HelpPage.EXIT_STATUS);
    } else if (name.equals(TERMS)) {
      layout.table("Terms", HelpPage.terms());
    }
    for (CommandGroup group : CommandGroup.values()) {
      if (group.topic().equals(name)) {
        layout.table(group.heading(), HelpPage.summaries(program, group.commands()), nameWidth());
        layout.table("Terms", HelpPage.terms(layout.toString()));
        layout.paragraph(DETAILS + " " + manual());
      }
    }
  }

  void everything() throws IOException {
    HelpPage page = HelpPage.of(program.getCommandSpec());
    layout.usage(page.synopsis());
    page.description().forEach(layout::paragraph);
    for (CommandGroup group : CommandGroup.values()) {
      layout.table(group.heading(), HelpPage.summaries(program, group.commands()), nameWidth());
    }
    topic(TERMS);
    topic(OPTIONS);
    layout.examples("Examples", page.examples());
    layout.paragraph(DETAILS + " " + manual());
  }

  private static int nameWidth() {
    return CommandType.words().stream().mapToInt(String::length).max().orElse(0);
  }

  private static String manual() {
    Path documents = BuildInfo.documents();
    return documents == null
        ? "The manual is in the docs directory of the source tree."
        : "The manual starts at " + documents.resolve("docs/README.md");
  }
}
