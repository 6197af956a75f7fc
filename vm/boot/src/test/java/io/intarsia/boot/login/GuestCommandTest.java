package io.intarsia.boot.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.HostProgram.Outcome;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs commands on this host, as sshd would in a guest. */
class GuestCommandTest {
  private static final String SPECIAL_CHARACTERS =
      "a  'b' \"c\" \\\\ \\n \\' !! $HOME `id` * %s =x\n\t\\";

  @TempDir Path directory;

  private Outcome run(String shell, GuestCommand command) throws IOException {
    Path exports = Files.writeString(directory.resolve("exports"), command.exports());
    String script = LoginShell.command(command.script(exports.toString()));
    Outcome outcome = HostProgram.attempt(List.of("env", "SHELL=" + shell, shell, "-c", script));
    assertThat(exports).doesNotExist();
    return outcome;
  }

  @Test
  @Tag("root")
  @Needs(Privilege.OTHER_USERS)
  void passesVariablesToAnotherUserButNotInArguments() throws IOException {
    List<String> words = List.of("echo \"$TOKEN$INTARSIA_EXPORTS\"");
    GuestCommand command = new GuestCommand(words, null, "nobody", List.of("TOKEN=sesame"), null);
    assertThat(run("dash", command).output()).isEqualTo("sesame");
    assertThat(command.interruptibleScript("id", "exports")).doesNotContain("sesame");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "tcsh"})
  void passesArgumentsDirectoryAndVariablesUnchanged(String shell) throws IOException {
    Path inner = Files.createDirectory(directory.toRealPath().resolve(SPECIAL_CHARACTERS));
    List<String> words =
        List.of(
            "sh",
            "-c",
            "printf '[%s]' \"$PWD\" \"$shell\" \"$@\"; exit 7",
            "sh",
            SPECIAL_CHARACTERS,
            "");
    Outcome outcome =
        run(
            shell,
            new GuestCommand(
                words, inner.toString(), null, List.of("shell=" + SPECIAL_CHARACTERS), null));
    assertThat(outcome.output())
        .isEqualTo("[%s][%s][%s][]", inner, SPECIAL_CHARACTERS, SPECIAL_CHARACTERS);
    assertThat(outcome.status()).isEqualTo(7);
  }

  @Test
  void letsTheLoginShellInterpretASingleArgument() throws IOException {
    assertThat(run("tcsh", GuestCommand.of(List.of("@ sum = 2 + 3; echo $sum"))).output())
        .isEqualTo("5");
  }

  @Test
  @Tag("root")
  @Needs(Privilege.OTHER_USERS)
  void letsAnotherUserOpenItsPipesByName() throws IOException {
    List<String> words = List.of("cat /dev/stdin >/dev/stdout; echo error >/dev/stderr");
    String script = new GuestCommand(words, null, "nobody", List.of(), null).script(null);
    String pipes = "{ echo input | sh -c \"$0\" | cat; } 2>&1 | sort";
    assertThat(HostProgram.attempt(List.of("sh", "-c", pipes, script)).output())
        .isEqualTo("error\ninput");
  }

  @Test
  void runsNothingIfTheDirectoryOrUserIsMissing() throws IOException {
    List<String> words = List.of("echo ran");
    for (GuestCommand command :
        List.of(
            new GuestCommand(words, directory + "/missing", null, List.of(), null),
            new GuestCommand(words, null, "missing.test", List.of(), null))) {
      Outcome outcome = run("bash", command);
      assertThat(outcome.status()).isEqualTo(125);
      assertThat(outcome.output()).isEmpty();
      assertThat(outcome.errors()).contains("missing");
    }
  }
}
