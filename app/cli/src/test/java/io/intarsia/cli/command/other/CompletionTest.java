package io.intarsia.cli.command.other;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shell completion. */
class CompletionTest {
  @TempDir static Path home;

  @BeforeAll
  static void createImages() throws IOException {
    String disk = Files.write(home.resolve("disk.raw"), new byte[10_240]).toString();
    for (String name : List.of("web", "web", "db")) {
      Run.good(home, "checkin", disk, name);
    }
    Run.good(home, "clone", "web", "vm1");
    String key = Files.write(home.resolve("my key"), new byte[32]).toString();
    String encrypted = home.resolve("sealed").toString();
    Run.good(home, "--store", encrypted, "--key-file", key, "init", "--encrypt");
    Run.good(home, "--store", encrypted, "--key-file", key, "checkin", disk, "secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          check                          | words checkin checkout
          --json -q vers                 | words versions
          list --js                      | words --json
          cat --js                       | words
          checkout web out --format vmd  | words vmdk vmdk-stream
          checkin f web --drop=sw        | words swap
          checkin --upstream rock        | words rocky-10 rocky-9
          "checkin --upstream arch "     | words db web
          config gc.sl                   | words gc.slack
          help remo                      | words remove
          rebuild ind                    | words index
          default web new                | words newest
          "checkin "                     | files
          "checkin --message x f "       | words db web
          "checkout web "                | files
          "list --store "                | files
          checkout w                     | words web
          show web@                      | words web@1 web@2
          versions web@                  | words
          checkin f x --derived-from d   | words db
          ls w                           | words web:/
          ls web:/none/                  | words
          compare web d                  | words db
          "commit "                      | words vm1
          commit ./                      | files
          nbd live/                      | words live/vm1
          push w                         | files web
          edit web -- w                  | files
          user remove w                  | words
          "--store ~/none show "         | words
          "--store ~/sealed show "       | words
          show --store=$HOME/sealed --key-file ~/'my key' s | words secret
          """)
  void completesTheLastWord(String line, String expected) {
    assertThat(String.join(" ", complete(line))).isEqualTo(expected);
  }

  @Test
  @Tag("daemon")
  void completesTheNamesOfVms() {
    assertThat(complete("backup --connect test:///default ")).containsExactly("words", "test");
  }

  @Test
  void doesNotRunTheKeyCommand() {
    complete("--store ~/sealed show ");
    assertThat(home.resolve("asked")).doesNotExist();
  }

  @Test
  @Timeout(30)
  void timesOutOnAnUnresponsiveServer() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertThat(complete("--store http://127.0.0.1:" + silent.getLocalPort() + " show ", "1"))
          .containsExactly("words");
    }
  }

  /** Bash replaces only the text after the last word-break character, such as '='. */
  @Test
  void bashScriptCompletesWithoutEvaluatingTheLine() throws Exception {
    Path script = Files.write(home.resolve("script"), Run.good(home, "completion", "bash").out());
    Path program = home.resolve("intarsia");
    Files.writeString(program, "#!/bin/sh\nexec \"$JAVA\" io.intarsia.cli.Main \"$@\"\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    ProcessBuilder bash =
        new ProcessBuilder(
            "bash",
            "-c",
            "source \"$0\"; COMP_LINE=$1; COMP_POINT=${#1}; _complete_intarsia '~/intarsia' vmd;"
                + " echo \"${COMPREPLY[@]}\"",
            script.toString(),
            "~/intarsia checkout web \"$(touch ~/ran)\" --format=vmd");
    bash.environment().remove("INTARSIA_STORE");
    bash.environment().put("HOME", home.toString());
    bash.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    bash.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = bash.redirectErrorStream(true).start();
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo("vmdk vmdk-stream\n");
    assertThat(home.resolve("ran")).doesNotExist();
  }

  private static List<String> complete(String line) {
    return complete(line, "600");
  }

  private static List<String> complete(String line, String seconds) {
    Map<String, String> environment =
        Map.of(
            "HOME",
            home.toString(),
            "INTARSIA_KEY_COMMAND",
            "touch '" + home.resolve("asked") + "'",
            "INTARSIA_COMPLETE_SECONDS",
            seconds,
            "INTARSIA_COMPLETE",
            "intarsia " + line);
    Run run = Run.in(environment, false, "completion", "bash");
    assertThat(run.err()).isEmpty();
    return run.text().lines().toList();
  }
}
