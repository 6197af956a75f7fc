package io.intarsia.build;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes the results of one class for {@code test-report.sh}: a line for each test, with its
 * outcome, name and reason, separated by tabs.
 *
 * <p>Once the class has called a program that is not installed, a failure counts as a skip. The
 * stand-ins of {@code test-path.sh} record such calls.
 */
record ResultWriter(
    String className, Path missingPrograms, PrintStream results, PrintStream console)
    implements TestExecutionListener {

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    write("skipped", test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String reason = result.getThrowable().map(Throwable::toString).orElse("");
    if (result.getStatus() == Status.SUCCESSFUL) {
      if (test.isTest()) {
        write("passed", test, "");
      }
    } else if (result.getStatus() == Status.ABORTED) {
      write("skipped", test, reason.replaceFirst("^\\S*Exception: (Assumption failed: )?", ""));
    } else {
      failed(test, result, reason);
    }
  }

  private void failed(TestIdentifier test, TestExecutionResult result, String reason) {
    List<String> missing = missingProgramsCalled();
    // A program that packages.txt does not declare is no reason for a skip.
    for (String program : missing) {
      if (program.contains("which is not installed")) {
        write("skipped", test, "needs " + program);
        return;
      }
    }
    write("failed", test, reason);
    console.println("check: " + className + " " + test.getLegacyReportingName() + " FAILED");
    missing.forEach(program -> console.println("check: the test needed " + program));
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
