package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.Command;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.terminal.Streams;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The declarations agree with the commands' classes and with the manual. */
class CommandTypeTest {
  private static final Path ROOT = Path.of("../..");

  /** Later commands are in the changelog instead. */
  private static final String RELEASED =
      """
      access backup backups cache cat checkin checkout clone commit compare completion config copy
      default demo deploy describe digest discard doctor edit exec expire extract gc heal help
      init inventory key label list live lock log login logout ls mirror mount nbd nightly node
      nodes notify optimize outdated packages picture protect provenance publish pull push put
      rebase rebuild refresh reindex remove rename repair resize restore run sbom scan search
      serve serve-ssh shell show similarity start stats stop takeover test-boot token umount
      undelete unlock unprotect unpublish upstreams user verify versions where
      """;

  private static final Collection<CommandLine> COMMANDS = parser("help").getSubcommands().values();

  static CommandLine parser(String line) {
    Streams silent = Streams.silent(OutputStream.nullOutputStream(), Map.of());
    return ProgramCommands.ALL.line(new Intarsia(silent), line.split(" "));
  }

  @Test
  void everyCommandClassIsDeclared() throws Exception {
    List<String> names =
        CompiledClass.all().stream()
            .map(CompiledClass::name)
            .filter(name -> name.matches("io\\.intarsia\\.(cli\\.)?command\\.[\\w.]*Command"))
            .toList();
    assertThat(names).isNotEmpty();
    for (String name : names) {
      Class<?> type = Class.forName(name);
      assertThat(!Subcommand.class.isAssignableFrom(type) || isCreated(type))
          .as("%s is declared in CommandType", name)
          .isTrue();
    }
  }

  @Test
  void commandsAreInThePackageOfTheirHelpTopic() {
    for (CommandLine command : COMMANDS) {
      CommandType type = Objects.requireNonNull(CommandType.named(command.getCommandName()));
      assertThat(command.getCommandSpec().userObject().getClass().getPackageName())
          .as(type.word)
          .endsWith(".command." + type.group.topic().replace("-", ""));
    }
  }

  private static boolean isCreated(Class<?> type) {
    return COMMANDS.stream().anyMatch(it -> type.isInstance(it.getCommandSpec().userObject()));
  }

  @Test
  void writingOptionsExist() {
    for (CommandLine command : COMMANDS) {
      CommandType type = Objects.requireNonNull(CommandType.named(command.getCommandName()));
      if (type.stores.writingOption() != null) {
        assertThat(command.getCommandSpec().optionsMap()).containsKey(type.stores.writingOption());
      }
    }
  }

  /** {@link JsonDocumentsTest} in turn requires a run of each command in the table. */
  @Test
  void theJsonReferenceCoversEveryCommand() throws IOException {
    String reference = read("docs/reference/json.md");
    List<String> withDocument = quoted(between(reference, "### Commands", "\n## "));
    List<String> without = quoted(between(reference, "- `cat` still", "\n"));
    for (CommandLine command : COMMANDS) {
      boolean isHidden = command.getCommandSpec().findOption(Command.JSON).hidden();
      assertThat(isHidden ? without : withDocument)
          .as("json.md")
          .contains(command.getCommandName());
    }
  }

  @Test
  void theGuideListsTheCommandsThatCannotUseAServer() throws IOException {
    assertThat(quoted(between(read("docs/guides/remote.md"), "These commands need direct", ". ")))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(CommandType.values())
                .filter(type -> !type.stores.server())
                .map(type -> type.word)
                .toList());
  }

  @Test
  void releasedCommandsRemainAndNewOnesAreAnnounced() throws IOException {
    List<String> released = List.of(RELEASED.split("\\s+"));
    List<String> announced = quoted(read("CHANGELOG.md"));
    assertThat(CommandType.words())
        .containsAll(released)
        .allMatch(word -> released.contains(word) || announced.contains(word), "in CHANGELOG.md");
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  private static String between(String text, String start, String end) {
    int index = text.indexOf(start);
    return text.substring(index, text.indexOf(end, index));
  }

  /** The first word of each code span. */
  private static List<String> quoted(String markdown) {
    return Pattern.compile("`(?:intarsia )?([a-z][a-z-]*)[ `]")
        .matcher(markdown)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
