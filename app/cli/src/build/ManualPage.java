import io.intarsia.cli.ProgramCommands;
import io.intarsia.cli.command.other.HelpPage;
import io.intarsia.cli.command.other.HelpPage.Entry;
import io.intarsia.cli.command.other.HelpPage.Example;
import io.intarsia.command.Intarsia;
import io.intarsia.command.table.CommandGroup;
import io.intarsia.command.terminal.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/**
 * Generates intarsia(1) and a man page for each command from the built-in help: {@code java -cp
 * JARS ManualPage.java VERSION DIRECTORY}.
 */
final class ManualPage {
  private final StringBuilder roff = new StringBuilder();
  private final String name;
  private final HelpPage help;

  private ManualPage(String name, HelpPage help, String version) {
    this.name = name;
    this.help = help;
    line(".TH " + escape(name.toUpperCase(Locale.ROOT)) + " 1 \"\" \"Intarsia " + version + "\"");
    line(".nh\n.ad l"); // hyphenation would split options and paths
  }

  public static void main(String[] args) throws IOException {
    String version = args[0];
    Path directory = Path.of(args[1]);
    CommandLine program =
        ProgramCommands.ALL.line(new Intarsia(Streams.ofProcess()), new String[] {"help"});
    ManualPage overview =
        new ManualPage("intarsia", HelpPage.of(program.getCommandSpec()), version);
    overview.describeProgram(program);
    overview.write(directory);
    for (CommandLine command : program.getSubcommands().values()) {
      ManualPage page =
          new ManualPage(
              "intarsia-" + command.getCommandName(),
              HelpPage.of(command.getCommandSpec()),
              version);
      page.describeCommand();
      page.write(directory);
    }
  }

  private void describeProgram(CommandLine program) throws IOException {
    introduction("deduplicating store for virtual machine images");
    line(".SH COMMANDS\nEach command has its own page, such as\n.BR intarsia\\-checkin (1).");
    for (CommandGroup group : CommandGroup.values()) {
      entries(".SS " + group.heading(), HelpPage.summaries(program, group.commands()));
    }
    entries(".SH TERMS", HelpPage.terms(roff.toString().replace("\\-", "-")));
    entries(".SH GLOBAL OPTIONS", help.globalOptions());
    line(".SH EXIT STATUS\n" + HelpPage.EXIT_STATUS);
    examples();
    line(".SH SEE ALSO\nThe manual is installed in\n.IR /usr/share/doc/intarsia/docs .");
  }

  private void describeCommand() throws IOException {
    String summary = help.description().getFirst();
    introduction(
        Character.toLowerCase(summary.charAt(0)) + summary.substring(1, summary.length() - 1));
    entries(".SH ARGUMENTS", help.arguments());
    entries(".SH OPTIONS", help.options());
    entries(".SH TERMS", HelpPage.terms(roff.toString().replace("\\-", "-")));
    entries(".SH GLOBAL OPTIONS", help.globalOptions());
    examples();
    line(".SH SEE ALSO\n.BR intarsia (1)");
  }

  private void introduction(String summary) {
    line(".SH NAME\n" + escape(name) + " \\- " + escape(summary));
    line(".SH SYNOPSIS\n" + escape(help.synopsis()).replaceFirst("^[a-z ]+", "\\\\fB$0\\\\fR"));
    line(".SH DESCRIPTION");
    line(String.join("\n.PP\n", help.description().stream().map(ManualPage::escape).toList()));
  }

  private void entries(String heading, List<Entry> entries) {
    if (!entries.isEmpty()) {
      line(heading);
    }
    for (Entry entry : entries) {
      line(".TP\n.B " + escape(entry.term()) + "\n" + escape(entry.text()));
    }
  }

  private void examples() {
    line(".SH EXAMPLES");
    for (Example example : help.examples()) {
      String comment = example.comment().isEmpty() ? "" : "# " + escape(example.comment()) + "\n";
      line(".nf\n" + comment + escape(example.command()) + "\n.fi\n.sp");
    }
  }

  private void line(String text) {
    roff.append(text).append('\n');
  }

  private void write(Path directory) throws IOException {
    Files.writeString(directory.resolve(name + ".1"), roff);
  }

  /** Escapes text so that roff prints it literally. */
  private static String escape(String text) {
    String escaped = text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
    return escaped.startsWith(".") ? "\\&" + escaped : escaped;
  }
}
