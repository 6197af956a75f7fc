package io.intarsia.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the nested classes in another JVM, as {@code junit.sh} does. */
@Tag("slow")
class TestRunnerTest {
  @TempDir Path work = Path.of("");

  static class LacksAProgram {
    @Test
    void fails() throws IOException {
      Files.writeString(
          Path.of(System.getenv("MISSING_PROGRAMS")), "xz, which is not installed (package xz)\n");
      fail("wrong result");
    }
  }

  static class LacksAPrerequisite {
    @BeforeAll
    static void prepare() {
      abort("needs a tape drive");
    }

    @Test
    void first() {}

    @Test
    void second() {}
  }

  static class Waits {
    @Test
    void waits() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  static class IgnoresInterrupts {
    @Test
    void hangs() {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  static class HangsInItsConstructor {
    HangsInItsConstructor() throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @Test
    void neverStarts() {}
  }

  @Test
  void reportsFailuresAndCountsEachSkippedTest() throws Exception {
    assertThat(run("30m", LacksAProgram.class, LacksAPrerequisite.class)).isZero();

    Process report = start(new ProcessBuilder("../../build/test-report.sh", work.toString()));
    assertThat(report.waitFor()).isOne();
    assertThat(work.resolve("output"))
        .content()
        .contains("its class called xz", "0 passed, 1 failed, 2 skipped")
        .contains("needs a tape drive (2)", "LacksAPrerequisite (2)");
    assertThat(work.resolve("reports/" + LacksAProgram.class.getName() + "/TEST-junit-jupiter.xml"))
        .content()
        .contains("failures=\"1\"", "wrong result");
  }

  @Test
  void interruptsATestThatWaits() throws Exception {
    // If the machine is too slow, the watchdog comes first.
    run("3s", Waits.class);

    assertThat(work.resolve("output"))
        .content()
        .containsAnyOf("waits() timed out after 3 seconds", "Ending the JVM");
  }

  @ParameterizedTest
  @ValueSource(classes = {IgnoresInterrupts.class, HangsInItsConstructor.class})
  void endsTheJvmIfAnInterruptDoesNotHelp(Class<?> hung) throws Exception {
    assertThat(run("1s", hung)).as("the status that junit.sh expects").isEqualTo(76);

    Process report = start(new ProcessBuilder("../../build/test-report.sh", work.toString()));
    assertThat(report.waitFor()).isOne();
    assertThat(work.resolve("output"))
        .content()
        .contains("Ending the JVM", hung.getName() + ": it did not finish");
  }

  private int run(String timeout, Class<?>... classes) throws Exception {
    Path queue = Files.createDirectory(work.resolve("modules"));
    Files.write(queue.resolve("queue"), Stream.of(classes).map(Class::getName).toList());
    ProcessBuilder runner =
        new ProcessBuilder(
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djunit.jupiter.execution.timeout.default=" + timeout,
                TestRunner.class.getName(),
                queue.toString(),
                "1"));
    runner.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    runner.environment().put("MISSING_PROGRAMS", work.resolve("missing").toString());
    Process process = start(runner);
    try {
      return process.waitFor();
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(ProcessBuilder builder) throws IOException {
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(work.resolve("output").toFile()))
        .start();
  }
}
