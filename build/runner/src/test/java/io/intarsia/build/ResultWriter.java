package io.intarsia.build;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes the results of one class for {@code test-report.sh}: a line for each test, with its
 * outcome, name and reason, separated by tabs.
 */
final class ResultWriter implements TestExecutionListener {
  private final String className;
  private final Path missingPrograms;
  private final PrintStream results;
  private final PrintStream console;
  private @Nullable TestPlan plan;

  /** The stand-ins of {@code test-path.sh} record their calls in {@code missingPrograms}. */
  ResultWriter(String className, Path missingPrograms, PrintStream results, PrintStream console) {
    this.className = className;
    this.missingPrograms = missingPrograms;
    this.results = results;
    this.console = console;
  }

  @Override
  public void testPlanExecutionStarted(TestPlan started) {
    plan = started;
  }

  /** Each test of a skipped class counts. A parameterized one has no cases yet, and counts once. */
  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    Set<TestIdentifier> children = Objects.requireNonNull(plan).getChildren(test);
    if (children.isEmpty()) {
      write("skipped", test, reason);
    }
    children.forEach(child -> executionSkipped(child, reason));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String reason = result.getThrowable().map(Throwable::toString).orElse("");
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          write("passed", test, "");
        }
      }
      case ABORTED ->
          executionSkipped(test, reason.replaceFirst("^\\S*Exception: (Assumption failed: )?", ""));
      case FAILED -> failed(test, result, reason);
    }
  }

  private void failed(TestIdentifier test, TestExecutionResult result, String reason) {
    write("failed", test, reason);
    console.println("check: " + className + " " + test.getLegacyReportingName() + " FAILED");
    missingProgramsCalled().forEach(each -> console.println("check: its class called " + each));
    result.getThrowable().ifPresent(failure -> failure.printStackTrace(console));
  }

  private List<String> missingProgramsCalled() {
    try {
      return Files.readAllLines(missingPrograms).stream().distinct().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(String outcome, TestIdentifier test, String reason) {
    String name = className + " " + test.getLegacyReportingName();
    results.println(outcome + "\t" + oneLine(name) + "\t" + oneLine(reason));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
  }
}
