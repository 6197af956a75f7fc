package io.intarsia.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.terminal.Streams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The text of commands in a library with more images than a line or a screen can hold. */
@Tag("slow")
class LargeLibraryTest {
  private static final List<String> IMAGES =
      IntStream.range(10, 62).mapToObj(i -> "image" + i).toList();

  private static final String FILES =
      """
      system old 12; system new 13; seq 100000 | tee old/data >new/data; ext4 old; ext4 new
      put scanner '#!/bin/sh' 'exec grep -l ID=debian "$@"'; chmod +x scanner
      put osv/DSA-1.json '{"id":"DSA-1","affected":[{"package":{"ecosystem":"Debian:12","name":"openssl"},
        "ranges":[{"type":"ECOSYSTEM","events":[{"introduced":"0"},{"fixed":"13"}]}]}]}'
      """;

  @TempDir static Path home = Path.of("");

  @BeforeAll
  static void createLibrary() throws IOException {
    DiskScript.run(home, FILES);
    String old = home.resolve("old.fs").toString();
    Run.good(home, "checkin", old, "base");
    IMAGES.forEach(image -> Run.good(home, "checkin", old, image, "--derived-from=base@1"));
    Run.good(home, "checkin", home.resolve("new.fs").toString(), "base");
    DiskScript.run(home, "cp -a .intarsia damaged; rm $(ls -S damaged/packs/*/*.pack | head -1)");
  }

  private static Run run(boolean isTerminal, String command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Streams streams =
        new Streams(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            isTerminal,
            false,
            Map.of("HOME", home.toString()));
    int status = Invocation.run(command.replace("~", home.toString()).split(" ", -1), streams);
    return new Run(status, out.toByteArray(), err.toString(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "search --package openssl",
        "search --package openssl --quiet",
        "scan --all --advisories ~/osv",
        "verify --store ~/damaged"
      })
  void aLongListIsShortenedOnlyOnATerminal(String command) {
    Run text = run(true, command);
    assertThat(text.text()).containsPattern("image10@1.* and \\d+ more");
    assertThat((text.text() + text.err()).lines()).allMatch(line -> line.length() <= 200);
    assertThat(text.err()).containsOnlyOnce("long lists were shortened");

    for (Run whole : List.of(run(false, command), run(true, command + " --json"))) {
      assertThat(whole.text()).contains(IMAGES);
      assertThat(whole.text() + whole.err()).doesNotContainPattern("and \\d+ more|shortened");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "outdated, and 2 more rows",
    "stats, (3 more)",
    "similarity, and 3 more rows",
    "similarity image10, and 2 more rows",
    "search data --default-only, and 3 more rows for /data",
    "scan --all --default-only --with ~/scanner, and 3 more rows for /etc/os-release",
    "verify --store ~/damaged, and 3 more rows for /data"
  })
  void rowsAreOmittedOnlyOnATerminal(String command, String summary) {
    Run terminal = run(true, command);
    assertThat(terminal.text()).contains(summary);
    assertThat(IMAGES).anyMatch(image -> !terminal.text().contains(image));
    assertThat(terminal.err()).containsOnlyOnce("some rows were omitted");

    Run piped = run(false, command);
    assertThat(piped.text()).contains(IMAGES).doesNotContain(summary);
    assertThat(piped.err()).doesNotContain("omitted");
  }

  @Test
  void aWarningNamesACommandThatListsTheImagesThatNeedABase() {
    String command = "provenance image10 --json";
    assertThat(run(false, "remove base@1 --dry-run").err())
        .contains("image14 and 47 more (see 'intarsia " + command + "')");
    assertThat(run(false, command).text()).contains(IMAGES);
  }
}
