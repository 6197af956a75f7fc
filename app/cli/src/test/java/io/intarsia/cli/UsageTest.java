package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.command.ProgramCommands;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import tools.jackson.databind.JsonNode;

/** What the command line itself answers, without a store. */
class UsageTest {
  private static final List<String> COMMANDS =
      List.of(
          "init",
          "checkin",
          "checkout",
          "deploy",
          "cache",
          "list",
          "versions",
          "show",
          "digest",
          "ls",
          "cat",
          "extract",
          "mount",
          "umount",
          "compare",
          "similarity",
          "search",
          "packages",
          "sbom",
          "scan",
          "inventory",
          "clone",
          "live",
          "commit",
          "edit",
          "put",
          "discard",
          "resize",
          "takeover",
          "nbd",
          "restore",
          "serve",
          "node",
          "nodes",
          "login",
          "logout",
          "provenance",
          "log",
          "describe",
          "label",
          "access",
          "user",
          "token",
          "default",
          "rename",
          "remove",
          "lock",
          "unlock",
          "reindex",
          "config",
          "stats",
          "gc",
          "optimize",
          "verify",
          "repair",
          "heal",
          "rebuild",
          "key",
          "picture",
          "demo",
          "completion",
          "help");

  private static final List<String> WITHOUT_JSON =
      List.of(
          "cat", "sbom", "mount", "umount", "put", "login", "logout", "demo", "completion", "help");

  @TempDir Path home;

  @Test
  void everyCommandHasHelpWithExamples() {
    for (String command : COMMANDS) {
      Run help = Run.good(home, command, "--help");
      assertThat(help.text())
          .contains("Usage: intarsia", command, "Examples:", "  intarsia ", "--store")
          .doesNotContain("%%");
      assertThat(help.text().contains("--json"))
          .as(command)
          .isEqualTo(!WITHOUT_JSON.contains(command));
      assertThat(Run.good(home, "help", command).text()).isEqualTo(help.text());
    }
  }

  /** What is wrapped cannot be copied. */
  @Test
  void examplesStandOnOneLineEach() {
    for (String command : COMMANDS) {
      String help = Run.good(home, "help", command).text();
      assertThat(help.substring(help.indexOf("Examples:")).lines().skip(1))
          .as(command)
          .allMatch(line -> line.startsWith("  "));
    }
  }

  @Test
  void wordsAreDescribedInWholeSentences() {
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
      for (ArgSpec word : command.getCommandSpec().args()) {
        assertThat(word.description())
            .as(command.getCommandName() + " " + word.paramLabel())
            .isNotEmpty()
            .allMatch(line -> line.endsWith("."));
      }
    }
  }

  @Test
  void helpListsEveryCommandInOneGroup() {
    String help = Run.good(home, "--help").text();
    assertThat(help).isEqualTo(Run.good(home, "help").text());
    String groups = help.substring(help.indexOf("Common commands:"), help.indexOf("Examples:"));
    assertThat(
            groups
                .lines()
                .filter(line -> line.matches("  \\S.*"))
                .map(line -> line.split(" +", 3)[1]))
        .as("the commands in CommandGroup")
        .startsWith("checkin", "checkout", "list")
        .containsExactlyInAnyOrderElementsOf(ProgramCommands.ALL.names());
  }

  @Test
  void helpSaysNothingBesides() {
    PrintStream before = System.err;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      Run.good(home, "help");
      for (String command : COMMANDS) {
        assertThat(Run.good(home, "help", command).err()).isEmpty();
      }
    } finally {
      System.setErr(before);
    }
    assertThat(said.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(Run.good(home, "help", "optimize").text()).contains("30 % more");
  }

  @Test
  void theVersionNamesTheCommit() {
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
  void whatHasNoJsonRefusesIt(String words) {
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).contains(" writes ", ", not JSON: leave out --json").hasLineCount(1);
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "chekin a b, there is no command 'chekin'; did you mean 'checkin'?",
        "lst, there is no command 'lst'; did you mean 'list'?",
        "diff a b, there is no command 'diff'; 'intarsia compare' does that",
        "rm -f a, there is no command 'rm'; 'intarsia remove' does that",
        "reflog, there is no command 'reflog'; 'intarsia versions' does that",
        "ls-files a, there is no command 'ls-files'; 'intarsia ls' does that",
        "help import, there is no command 'import'; 'intarsia checkin' does that",
        "help verfy, there is no command 'verfy'; did you mean 'verify'?",
        "nonsense, there is no command 'nonsense' (see",
        "verify --smaple 5%, there is no option '--smaple'; did you mean '--sample'?",
        "--jsn list, there is no option '--jsn'; did you mean '--json'?",
        "list --nonsense=1, there is no option '--nonsense' (see",
        "config gc.atuo, there is no setting 'gc.atuo'; did you mean 'gc.auto'?",
        "list extra, 'extra' is one word too many",
      })
  void mistypedWordsAreAnsweredWithTheNearest(String words, String answer) {
    assertThat(Run.at(home, words.split(" ")).err()).startsWith("intarsia: " + answer);
  }

  @Test
  void numbersThatAreNoneAreRefusedInPlainWords() {
    assertThat(Run.at(home, "default", "debian", "x").err())
        .contains("'x' is no number of a version")
        .contains("'intarsia versions NAME' lists them");
    assertThat(Run.at(home, "key", "remove", "x").err()).contains("'x' is no ID of a key");
  }

  @Test
  void formatsThatAreNoneAreAnsweredWithThoseThatAre() {
    assertThat(Run.at(home, "checkin", "f", "a", "--format", "foo").err())
        .contains("'foo' cannot be read", "raw, qcow2, vmdk, vdi, vhd, vhdx, ova, ovf, gzip, xz");
    assertThat(Run.at(home, "checkout", "a", "f", "--format", "foo").err())
        .contains("'foo' cannot be written", String.join(", ", CheckOutRequest.formats()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "list --nonsense",
        "list extra",
        "checkin onlyfile",
        "checkin f a/b",
        "checkin f .hidden",
        "checkin f name --free-space some",
        "show a@0",
        "show a@x",
        "ls a",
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
  void wrongUsageIsOneLineAndStatus2(String words) {
    Run run = Run.at(home, words.isEmpty() ? new String[0] : words.split(" "));
    assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).startsWith("intarsia: ").endsWith("\n").hasLineCount(1);
    assertThat(run.out()).isEmpty();
  }
}
