import io.intarsia.cli.command.ProgramCommands;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Streams;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Prints the manual page, made from the help of each command: {@code java -cp JARS ManualPage.java
 * VERSION}.
 */
final class ManualPage {
  private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  private ManualPage() {}

  public static void main(String[] args) {
    CommandLine program =
        ProgramCommands.ALL.line(new Intarsia(Streams.ofProcess()), new String[] {"help"});
    CommandSpec spec = program.getCommandSpec();
    OUT.println(".TH INTARSIA 1 \"\" \"Intarsia " + args[0] + "\" \"User Commands\"");
    OUT.println(".SH NAME\nintarsia \\- a library for virtual\\-machine images");
    OUT.println(
        ".SH SYNOPSIS\n.B intarsia\n[\\fIOPTION\\fR...] \\fICOMMAND\\fR [\\fIARGUMENT\\fR...]");
    OUT.println(".SH DESCRIPTION");
    paragraphs(spec.usageMessage().description());
    examples(spec);
    OUT.println(".SH OPTIONS\nEvery command takes these options.");
    spec.options().forEach(ManualPage::option);
    OUT.println(".SH COMMANDS");
    program.getSubcommands().values().forEach(ManualPage::command);
  }

  private static void command(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    List<OptionSpec> options =
        spec.options().stream().filter(option -> !option.inherited() && !option.hidden()).toList();
    StringBuilder synopsis = new StringBuilder("intarsia " + spec.name());
    if (!options.isEmpty()) {
      synopsis.append(" [OPTION...]");
    }
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      String label = parameter.paramLabel() + (parameter.arity().isVariable() ? "..." : "");
      synopsis.append(parameter.required() ? " " + label : " [" + label + "]");
    }
    OUT.println(".SS \"" + roff(synopsis.toString()).replace("\"", "\\(dq") + "\"");
    paragraphs(spec.usageMessage().description());
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      entry(parameter.paramLabel(), parameter.description());
    }
    options.forEach(ManualPage::option);
    examples(spec);
  }

  private static void option(OptionSpec option) {
    String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
    entry(String.join(", ", option.names()) + value, option.description());
  }

  private static void entry(String term, String... description) {
    OUT.println(".TP\n.B " + roff(term));
    for (String line : description) {
      OUT.println(roff(line.replace("%%", "%")));
    }
  }

  private static void paragraphs(String... lines) {
    for (String line : lines) {
      OUT.println(".PP\n" + roff(line.replace("%%", "%")));
    }
  }

  private static void examples(CommandSpec spec) {
    String[] footer = spec.usageMessage().footer();
    if (footer.length > 0) {
      OUT.println(".PP\nExamples:\n.PP\n.nf");
      for (String line : footer) {
        OUT.println(roff(line.replace("%%", "%")));
      }
      OUT.println(".fi");
    }
  }

  /** Text of which nothing is a request of roff. */
  private static String roff(String text) {
    String escaped = text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
    return escaped.startsWith(".") ? "\\&" + escaped : escaped;
  }
}
