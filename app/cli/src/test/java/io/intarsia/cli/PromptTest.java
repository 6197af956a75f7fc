package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The prompts and questions of commands, on a terminal from script(1). */
@Tag("slow")
class PromptTest {
  @TempDir Path home;

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void promptsWithoutEchoAndRestoresTheTerminal() throws IOException {
    Path key = Files.writeString(home.resolve("key"), "correct hörse");
    Run.good(home, "init", "--encrypt", "--key-file", key.toString());

    assertThat(answer("correct hörse\n")).contains("[]", " echo ").doesNotContain("correct");
    assertThat(answer("\003")).contains("interrupted", " echo ");
  }

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void convertsFromTheLocaleAndOffersThePassphraseToASecondStore() throws IOException {
    String key = Files.writeString(home.resolve("key"), "grüße").toString();
    for (String store : List.of("a", "b")) {
      Run.good(home, "--store", home + "/" + store, "init", "--encrypt", "--key-file", key);
    }
    // Few hosts have such a locale installed.
    Files.writeString(home.resolve("locale"), "#!/bin/sh\necho ${LC_ALL#*.}\n");
    String command =
        "chmod +x locale; PATH=$PWD:$PATH INTARSIA_USER_LC_ALL=de_DE.ISO-8859-1"
            + " \"$JAVA\" io.intarsia.cli.Main --store a push --all ./b; echo status $?";
    assertThat(answer(command, "grüße\nwrong\n".getBytes(StandardCharsets.ISO_8859_1)))
        .contains("status 0")
        .doesNotContain("Passphrase");
  }

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void checkoutAsksOnlyBeforeReplacingDataThatIsNotStored() throws IOException {
    Path old = Files.writeString(home.resolve("old.raw"), "a".repeat(4096));
    Run.good(home, "checkin", old.toString(), "web");
    Run.good(home, "checkout", "web", home + "/old.qcow2");
    Run.good(home, "checkin", Files.writeString(old, "b".repeat(4096)).toString(), "web");
    Path only = Files.writeString(home.resolve("only.raw"), "c".repeat(4096));
    String checkout = "\"$JAVA\" io.intarsia.cli.Main --store .intarsia checkout web ";
    String command =
        checkout + "old.qcow2; echo stored $?; " + checkout + "only.raw; echo status $?";

    assertThat(answer(command, "stored 0", "\n".getBytes(StandardCharsets.UTF_8)))
        .contains("only.raw holds data that may not be stored", "status 1");
    assertThat(only).hasContent("c".repeat(4096));
    assertThat(Files.readAllBytes(home.resolve("old.qcow2"))).startsWith('Q', 'F', 'I');

    answer(checkout + "only.raw", "[y/N]", "y\n".getBytes(StandardCharsets.UTF_8));
    assertThat(only).hasSameBinaryContentAs(old);
  }

  /** Returns what the terminal shows after the prompt, followed by its settings. */
  private String answer(String typed) throws IOException {
    return answer(
        "trap : INT; env --default-signal \"$JAVA\" io.intarsia.cli.Main --store .intarsia --json"
            + " list | cat; stty -a",
        typed.getBytes(StandardCharsets.UTF_8));
  }

  private String answer(String command, byte[] typed) throws IOException {
    return answer(command, "store: ", typed);
  }

  private String answer(String command, String prompt, byte[] typed) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("script", "-qc", command, "/dev/null");
    builder.environment().put("SHELL", "/bin/sh");
    builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = builder.directory(home.toFile()).redirectErrorStream(true).start();
    try (Reader screen = process.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder shown = new StringBuilder();
      while (shown.indexOf(prompt) < 0) {
        int next = screen.read();
        assertThat(next).as("%s", shown).isNotNegative();
        shown.append((char) next);
      }
      process.getOutputStream().write(typed);
      process.getOutputStream().flush();
      return screen.readAllAsString();
    } finally {
      HostProgram.kill(process);
    }
  }
}
