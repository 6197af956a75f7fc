package io.intarsia.cli.command.other;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.ProgramCommands;
import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.checkout.CheckOutRequest;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import tools.jackson.databind.JsonNode;

/** Help and usage errors, which need no store. */
@Tag("slow")
class UsageTest {
  private static final List<String> COMMANDS = CommandType.words();

  private static final List<String> WITHOUT_JSON =
      List.of(
          "cat",
          "sbom",
          "run",
          "shell",
          "exec",
          "copy",
          "start",
          "stop",
          "mount",
          "umount",
          "put",
          "login",
          "logout",
          "serve-ssh",
          "demo",
          "completion",
          "help");

  @TempDir Path home;

  @Test
  void everyCommandHasHelpWithExamples() {
    for (String command : COMMANDS) {
      Run help = Run.good(home, command, "--help");
      assertThat(help.text())
          .contains("Usage: intarsia", command, "Examples:", "--store")
          .containsPattern("\n  (sudo )?intarsia ")
          .doesNotContain("%%");
      assertThat(help.text().contains("--json"))
          .as(command)
          .isEqualTo(!WITHOUT_JSON.contains(command));
      assertThat(Run.good(home, "help", command).text()).isEqualTo(help.text());
    }
  }

  @ParameterizedTest
  @CsvSource({"64, 64", "'', 80", "wide, 80", "120, 120"})
  void helpFillsTheWidthAndBreaksOnlyAtSpaces(String columns, int width) {
    for (String command : List.of("help --all", "help checkin", "help search", "help mount")) {
      String help = help(columns, command);
      assertThat(help.lines().mapToInt(String::length).max().orElseThrow())
          .as(command)
          .isBetween(width - 10, width);
      assertThat(words(help)).isEqualTo(words(help("999", command)));
    }
  }

  @Test
  void wrappedExamplesCanBePastedIntoAShell() {
    assertThat(help("60", "help checkin"))
        .contains("--derived-from debian@2 \\\n      --message \"with nginx\"\n");
  }

  @Test
  void helpDefinesOnlyTheTermsThatItUses() {
    assertThat(help("999", "help discard"))
        .contains("Terms:\n  live image  A writable copy-on-write disk")
        .doesNotContain("default version");
    assertThat(help("999", "help logout")).doesNotContain("Terms:");
  }

  private static String help(String columns, String command) {
    return Run.in(Map.of("COLUMNS", columns), false, command.split(" ")).text();
  }

  /** Omits the markers that wrapping adds to examples. */
  private static List<String> words(String help) {
    return List.of(help.split("[\\s#\\\\]+"));
  }

  /** U+DCE9 stands for the byte 0xE9, which would reach the guest as the wildcard '?'. */
  @ParameterizedTest
  @CsvSource({
    "exec dev -- rm",
    "run debian -- rm",
    "edit debian -- rm",
    "backup vm --pre-command",
    "copy dev:file"
  })
  void invalidUtf8IsNotPassedToOtherPrograms(String words) {
    Run run = Run.at(home, (words + " caf\uDCE9").split(" "));
    assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).contains("not valid UTF-8");
  }

  @Test
  void listsTheCommonCommandsWithoutArguments() {
    Run run = Run.at(home);
    assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.text())
        .contains("  checkin ", "  checkout ", "'help --all'")
        .doesNotContain("takeover");
  }

  @Test
  void everyArgumentDescriptionEndsWithAPeriod() {
    Streams nowhere =
        new Streams(
            InputStream.nullInputStream(),
            new StandardOutput(OutputStream.nullOutputStream()),
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            false,
            false,
            Map.of());
    CommandLine all = ProgramCommands.ALL.line(new Intarsia(nowhere), new String[] {"help"});
    for (CommandLine command : all.getSubcommands().values()) {
      for (ArgSpec argument : command.getCommandSpec().args()) {
        assertThat(argument.description())
            .as(command.getCommandName() + " " + argument.paramLabel())
            .isNotEmpty()
            .allMatch(line -> line.endsWith("."));
      }
    }
  }

  @Test
  void helpListsEveryCommandInOneGroup() {
    String help = Run.good(home, "help", "--all").text();
    assertThat(names(help.substring(0, help.indexOf("Terms:"))))
        .containsExactlyInAnyOrderElementsOf(CommandType.words());
    assertThat(help)
        .contains("'edit --as'", "--store", "Exit status:")
        .doesNotContain("library for");
  }

  @Test
  void theOverviewFitsAScreen() {
    String help = Run.good(home, "--help").text();
    assertThat(help).isEqualTo(Run.good(home, "help").text());
    assertThat(help.lines()).hasSizeLessThanOrEqualTo(40).allMatch(line -> line.length() <= 80);
    assertThat(help)
        .contains("  intarsia checkin --upstream debian-13\n  intarsia run debian-13\n");
  }

  @Test
  void helpTopicsCoverEveryCommand() {
    String help = Run.good(home, "--help").text();
    List<String> topics = names(help.substring(help.indexOf("Topics:")));
    assertThat(topics).doesNotContainAnyElementsOf(CommandType.words());
    assertThat(topics.stream().flatMap(topic -> names(help("80", "help " + topic)).stream()))
        .containsAll(CommandType.words())
        .contains("--json", "chunk");
    assertThat(names(help("80", "help vms"))).contains("run").doesNotContain("takeover");
  }

  /** The first column of the tables in a help text. */
  private static List<String> names(String help) {
    return help.lines()
        .filter(line -> line.matches("  \\S.*"))
        .map(line -> line.split(" +", 3)[1])
        .toList();
  }

  @Test
  void helpWritesNothingToStandardError() {
    PrintStream before = System.err;
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
    try {
      Run.good(home, "help");
      for (String command : COMMANDS) {
        assertThat(Run.good(home, "help", command).err()).isEmpty();
      }
    } finally {
      System.setErr(before);
    }
    assertThat(stderr.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(Run.good(home, "help", "optimize").text()).contains("30%");
  }

  @Test
  void versionIncludesTheCommit() {
    String text = Run.good(home, "--version").text();
    assertThat(text).matches("intarsia \\S+ \\(.+\\)\n");
    JsonNode json = Run.json(home, "--version");
    assertThat(json.get("name").asString()).isEqualTo("intarsia");
    assertThat(text).contains(json.get("version").asString(), json.get("commit").asString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--json demo",
        "--json help",
        "help list --json",
        "--json completion bash",
        "--json --help",
        "--json list --help"
      })
  void rejectsJsonWhereItIsUnsupported(String words) {
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).contains(" prints ", ", not JSON; omit --json").hasLineCount(1);
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "chekin a b, unknown command 'chekin'; did you mean 'checkin'?",
        "lst, unknown command 'lst'; did you mean 'list'?",
        "diff a b, unknown command 'diff'; use 'intarsia compare' instead",
        "rm -f a, unknown command 'rm'; use 'intarsia remove' instead",
        "status, unknown command 'status'; use 'intarsia backups' or 'intarsia stats' instead",
        "reflog, unknown command 'reflog'; use 'intarsia versions' instead",
        "ls-files a, unknown command 'ls-files'; use 'intarsia ls' instead",
        "help import, unknown command 'import'; use 'intarsia checkin' instead",
        "help verfy, unknown command 'verfy'; did you mean 'verify'?",
        "nonsense, unknown command 'nonsense' (see",
        "verify --smaple 5%, unknown option '--smaple'; did you mean '--sample'?",
        "--jsn list, unknown option '--jsn'; did you mean '--json'?",
        "list -x, unknown option '-x' (see",
        "list --nonsense=1, unknown option '--nonsense' (see",
        "config gc.atuo, unknown setting 'gc.atuo'; did you mean 'gc.auto'?",
        "list extra, unexpected argument 'extra'",
        "help srvers, unknown topic 'srvers'; did you mean 'servers'?",
        "vms, 'vms' is a topic",
        "help --all list, --all cannot be used",
        "checkin f, missing argument NAME",
        "mount, missing argument: expected [NAME[@V][:PART]] DIR",
        "list --label, --label requires a value",
        "verify --sample 1 --sample 2, --sample can be given only once",
        "rebuild x, invalid value 'x': expected one of index",
      })
  void explainsMistypedArgumentsAndSuggestsCorrections(String words, String message) {
    assertThat(Run.at(home, words.split(" ")).err()).startsWith("intarsia: " + message);
  }

  @Test
  void invalidNumbersAreExplained() {
    assertThat(Run.at(home, "default", "debian", "x").err())
        .contains("invalid version 'x'")
        .contains("run 'intarsia versions NAME'");
    assertThat(Run.at(home, "key", "remove", "x").err())
        .contains("invalid value 'x': expected a key ID");
  }

  @Test
  void invalidFormatsListTheValidOnes() {
    assertThat(Run.at(home, "checkin", "f", "a", "--format", "foo").err())
        .contains(
            "invalid input format 'foo'", "raw, qcow2, vmdk, vdi, vhd, vhdx, ova, ovf, gzip, xz");
    assertThat(Run.at(home, "checkout", "a", "f", "--format", "foo").err())
        .contains("invalid output format 'foo'", String.join(", ", CheckOutRequest.formats()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--json",
        "nonsense",
        "list --nonsense",
        "list extra",
        "checkin onlyfile",
        "checkin f a/b",
        "checkin f .hidden",
        "checkin f name --free-space some",
        "show a@0",
        "show a@x",
        "ls a:etc",
        "cat a@1",
        "compare a b:/etc",
        "compare a:etc b:/etc",
        "compare a:/etc b:/etc --packages",
        "compare a b --patch --stat",
        "compare a b --patch --json",
        "similarity a --by system",
        "search",
        "search x --sha256 123",
        "remove a@1 --keep-last 2",
        "remove a --keep-last 0",
        "remove a --all --keep-daily 1",
        "remove a@latest --all",
        "reindex",
        "reindex a --all",
        "rebuild nothing",
        "verify --sample 0",
        "verify --quick --sample 5%",
        "init --chunk-size many",
        "default a one",
        "default a 0",
        "default a",
        "default a@1 2",
        "lock a@1",
        "key remove one",
        "checkin f a --format foo",
        "checkout a f --format foo",
        "checkout a f --disk one",
        "checkout a f --compress zstd",
        "checkout a f --format vmdk --compress zlib",
        "checkout a f --backing b",
        "checkout a f --format qcow2 --backing-file b.raw",
        "checkout a - --format qcow2",
        "--json checkout a -",
        "digest a --disk one",
        "init --compression-level x",
        "picture sense p.png",
        "picture sense p.png --key k --samples 30",
        "picture solve s --key k",
        "picture solve s answer",
        "picture recover s --key k",
        "picture recover s --key k -o p.gif",
        "picture keygen k -o k",
        "help nonsense",
        "completion fish",
        "--store",
      })
  void usageErrorsPrintOneLineAndExitWith2(String words) {
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).startsWith("intarsia: ").endsWith("\n").hasLineCount(1);
    assertThat(run.out()).isEmpty();
  }
}
