package io.intarsia.build;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks with stub parts that {@code ./check --full} resumes and reports correctly. */
@Tag("slow")
class FullCheckTest {
  private static final Path SOURCES = Path.of("../..");
  private static final String BUILD = "build/";

  @TempDir Path tree = Path.of("");

  /** The exit status and output of a run, and the lines that its parts wrote to {@code ran}. */
  private record Result(int status, String output, List<String> ran) {}

  @BeforeEach
  void copyDriver() throws IOException {
    Files.createDirectories(tree.resolve(BUILD + "full"));
    Files.copy(SOURCES.resolve("check"), tree.resolve("check"), COPY_ATTRIBUTES);
    for (String name :
        List.of(
            "toolchain",
            "prerequisites",
            "environment",
            "full/run",
            "full/sources",
            "full/needs")) {
      String script = BUILD + name + ".sh";
      Files.copy(SOURCES.resolve(script), tree.resolve(script), COPY_ATTRIBUTES);
    }
    write(BUILD + "packages.txt", "");
    write("pom.xml", "<module>core/low</module>\n<module>core/high</module>\n");
    write("source", "1");
  }

  @Test
  void continuesAfterAFailureAndRepeatsOnlyWhatHasNotPassed() throws Exception {
    parts(
        """
        part a/broken '' source 'echo broken >>ran; cat fixed; true'
        part a/good '' source 'echo good >>ran'
        part tool '' source 'echo tool >>ran; [ -e fixed ] || exit 77'
        """);
    Result first = check();
    assertThat(first.status()).isEqualTo(1);
    assertThat(first.ran()).containsExactly("broken", "good", "tool");
    assertThat(first.output()).contains("1 passed, 0 passed earlier, 2 failed, 0 skipped");
    assertThat(tree.resolve("target/full/a/broken/log")).content().contains("cat: fixed");
    assertThat(check("--list").output()).containsPattern("a/broken +FAILED");

    write("fixed", "");
    assertThat(check("a").ran()).containsExactly("broken");
    Result last = check();
    assertThat(last.status()).isZero();
    assertThat(last.ran()).containsExactly("tool");
    assertThat(check("--again", "*/good").ran()).containsExactly("good");
    assertThat(check("a/typo").status()).isEqualTo(2);
  }

  @Test
  void aSkipIsNeitherAFailureNorAPass() throws Exception {
    parts("part daemon installed:./daemon source 'echo daemon >>ran'");
    Result skipped = check();
    assertThat(skipped.status()).isZero();
    assertThat(skipped.ran()).isEmpty();
    assertThat(skipped.output()).contains("daemon skipped: needs ./daemon");

    Files.copy(tree.resolve("check"), tree.resolve("daemon"), COPY_ATTRIBUTES);
    assertThat(check().ran()).containsExactly("daemon");
  }

  @Test
  void repeatsOnlyThePartsWhoseCodeHasChanged() throws Exception {
    write(".mvn/jvm.config", "");
    write(BUILD + "test-jvm.options", "");
    write(BUILD + "testing/pom.xml", "");
    write("app/cli/src/launch/compiler.options", "");
    write("core/low/pom.xml", "<artifactId>intarsia-low</artifactId>");
    write("core/high/pom.xml", "<dependency><artifactId>intarsia-low</artifactId></dependency>");
    write("core/low/src/test/LowTest.java", "");
    write("core/high/src/test/HighTest.java", "");
    parts("for each in low high; do part $each '' tests:core/$each \"echo $each >>ran\"; done");
    assertThat(check().ran()).containsExactly("low", "high");

    assertThat(ranAfterChanging("README.md")).isEmpty();
    assertThat(ranAfterChanging("core/high/src/main/High.java")).containsExactly("high");
    assertThat(ranAfterChanging("core/low/src/test/LowTest.java")).containsExactly("low");
    assertThat(ranAfterChanging("core/low/src/main/Low.java")).containsExactly("low", "high");
  }

  @Test
  void recordsNoPassIfTheSourcesChangeDuringAPart() throws Exception {
    parts("part edits '' source 'echo more >>source'");
    assertThat(check().status()).isEqualTo(1);
    write("source", "1");
    assertThat(check("--list").output()).contains("its sources changed while it ran");
  }

  @Test
  void keepsProgressAcrossAnInterruption() throws Exception {
    parts(
        """
        step() {
          echo step >>"$progress"
          cp "$progress" ran
          kill -TERM $$
          false
        }
        part steps '' source step
        part later '' source 'echo later >>ran'
        """);
    Result first = check();
    assertThat(first.status()).isEqualTo(130);
    assertThat(first.ran()).hasSize(1);
    assertThat(check("--list").output()).containsPattern("steps +unfinished");

    assertThat(check().ran()).containsExactly("step", "step");
    assertThat(ranAfterChanging("source")).containsExactly("step");
  }

  @Test
  void everyInteropScriptIsUsed() throws IOException {
    List<Path> files = new ArrayList<>(List.of(SOURCES.resolve(BUILD + "full/parts.sh")));
    try (Stream<Path> entries = Files.list(SOURCES.resolve("interop"))) {
      for (Path entry : entries.filter(each -> !each.endsWith("target")).toList()) {
        try (Stream<Path> found = Files.walk(entry)) {
          found
              .filter(file -> file.toString().matches(".*\\.(sh|py|java)|.*/suites/.*"))
              .forEach(files::add);
        }
      }
    }
    // The part "default" runs this script.
    var code = new StringBuilder(Files.readString(SOURCES.resolve(BUILD + "complete.sh")));
    for (Path file : files) {
      code.append(Files.readString(file).replaceAll("(?m)^ *#.*", ""));
    }
    assertThat(files.stream().skip(1).map(file -> file.getFileName().toString()))
        .filteredOn(name -> name.endsWith(".sh"))
        .isNotEmpty()
        .filteredOn(name -> code.indexOf("/" + name) < 0 && code.indexOf(" " + name) < 0)
        .as("scripts that no part of ./check --full reaches")
        .isEmpty();
  }

  private void parts(String table) throws IOException {
    write(BUILD + "full/parts.sh", table);
  }

  private List<String> ranAfterChanging(String file) throws Exception {
    write(file, "changed");
    return check().ran();
  }

  private void write(String name, String content) throws IOException {
    Path file = tree.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private Result check(String... arguments) throws Exception {
    write("ran", "");
    List<String> command = new ArrayList<>(List.of(tree.resolve("check").toString(), "--full"));
    command.addAll(List.of(arguments));
    Path output = tree.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("TMPDIR", tree.toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return new Result(
        process.exitValue(), Files.readString(output), Files.readAllLines(tree.resolve("ran")));
  }
}
