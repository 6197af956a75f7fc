package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verbosity and time formats of human-readable output. */
class OutputTest {
  @TempDir Path home;
  private String disk = "";
  private String out = "";

  @BeforeEach
  void createImage() throws IOException {
    disk = Files.writeString(home.resolve("disk.raw"), "x".repeat(10_240)).toString();
    out = home.resolve("out.raw").toString();
    Run.good(home, "checkin", disk, "web");
  }

  private Run atTerminal(String... words) {
    return Run.in(Map.of("HOME", home.toString()), true, words);
  }

  @Test
  void quietSuppressesProgressAndSummaries() {
    for (List<String> words :
        List.of(
            List.of("-q", "checkin", disk, "web"),
            List.of("checkout", "web", out, "--quiet"),
            List.of("-q", "clone", "web", "vm"),
            List.of("-q", "remove", "web@2"),
            List.of("-q", "gc"),
            List.of("-q", "verify"))) {
      Run run = atTerminal(words.toArray(String[]::new));
      assertThat(run.status()).isZero();
      assertThat(run.text() + run.err()).as("%s", words).isEmpty();
    }
  }

  @Test
  void quietKeepsResultsWarningsAndErrors() throws IOException {
    assertThat(Run.good(home, "-q", "list").text()).contains("web");
    assertThat(Run.good(home, "-q", "remove", "web@1", "--dry-run").text()).contains("would");
    assertThat(Run.json(home, "-q", "checkin", disk, "web").get("version").asInt()).isEqualTo(2);
    Run.good(home, "checkin", Files.writeString(home.resolve("odd"), "x").toString(), "odd");
    assertThat(Run.good(home, "-q", "checkout", "odd", out + ".vdi").err()).contains("padded");
    assertThat(Run.at(home, "-q", "checkout", "none", out).err()).contains("no image");
    String key = Files.write(home.resolve("key"), new byte[32]).toString();
    assertThat(Run.good(home, "-q", "--store", out, "--key-file", key, "init", "--encrypt").text())
        .contains("recovery key");
  }

  @Test
  void progressNeedsATerminalOrVerbose() {
    assertThat(atTerminal("checkout", "web", out).err()).contains("\r");
    assertThat(Run.good(home, "checkout", "web", out).err()).isEmpty();
    assertThat(Run.good(home, "-v", "checkout", "web", out).err())
        .contains("using store " + home, "checking out web@1: 10 KiB in ")
        .doesNotContain("\r");
  }

  @Test
  void verbosityFlagsDoNotConsumeOtherArguments() {
    Run.good(home, "checkin", disk, "web", "--message", "-very old");
    Run.good(home, "checkin", disk, "web", "--message=-q");
    assertThat(Run.good(home, "versions", "web").text()).contains("-very old\n", "-q\n");
    Run edit = Run.at(home, "edit", "web", "grep", "-v", "x", "etc/motd");
    assertThat(edit.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(edit.err()).contains("put '--' before");
  }

  @Test
  void timesHaveMinutesAndAlignInOneColumn() {
    Run.good(home, "checkin", disk, "a-longer-name", "--derived-from", "web");
    Run.good(home, "checkin", disk, "web");
    Run.good(home, "remove", "web@2");
    for (String words :
        List.of("list", "list --removed", "versions web", "show web", "log", "provenance web")) {
      String text = Run.good(home, words.split(" ")).text();
      assertThat(text).as(words).doesNotContainPattern("\\dT\\d|:\\d\\d:");
      assertThat(
              text.lines()
                  .map(line -> line.replaceFirst("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d", "\0"))
                  .map(line -> line.indexOf('\0'))
                  .filter(column -> column >= 0)
                  .distinct())
          .as(text)
          .hasSize(1);
    }
  }
}
