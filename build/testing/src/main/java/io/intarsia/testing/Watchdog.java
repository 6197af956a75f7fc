package io.intarsia.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Ends the JVM if no test starts or finishes for somewhat longer than JUnit's default timeout.
 * JUnit only interrupts, and does not limit constructors, initializers, argument sources or dynamic
 * tests. Its other mode, a separate thread for each method, would leave a hung test running beside
 * the later ones, and break those that hold a lock from one method to the next.
 */
public final class Watchdog implements TestExecutionListener {
  static final String TIMEOUT = "junit.jupiter.execution.timeout.default";

  /** After this exit status, {@code junit.sh} runs the remaining classes in a new JVM. */
  static final int HUNG = 76;

  private static final String MODE = "junit.jupiter.execution.timeout.mode";
  private static final String END = "";

  /** The time that an interrupted test gets to clean up. */
  private static final Duration GRACE = Duration.ofMinutes(2);

  private volatile BlockingQueue<String> events = new LinkedBlockingQueue<>();

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    BlockingQueue<String> watched = new LinkedBlockingQueue<>();
    events = watched;
    ConfigurationParameters settings = plan.getConfigurationParameters();
    if (isEnabled(settings.get(MODE).orElse("enabled"))) {
      Duration timeout =
          Duration.parse("PT" + settings.get(TIMEOUT).orElseThrow().replace(" ", ""));
      Duration limit = timeout.plus(timeout.compareTo(GRACE) < 0 ? timeout : GRACE);
      Thread.ofPlatform().daemon().name("test-watchdog").start(() -> watch(watched, limit));
    }
  }

  private static boolean isEnabled(String mode) {
    return mode.equals("disabled_on_debug")
        ? ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .noneMatch(option -> option.matches("(-agentlib:|-Xrun)jdwp.*"))
        : mode.equals("enabled");
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    events.add("the start of " + test.getUniqueId());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    events.add("the end of " + test.getUniqueId());
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    events.add(END);
  }

  private static void watch(BlockingQueue<String> events, Duration limit) {
    String last = "the start of the tests";
    while (!last.equals(END)) {
      try {
        String next = events.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null) {
          halt(
              "no test has started or ended for %d s, since %s".formatted(limit.toSeconds(), last));
          return;
        }
        last = next;
      } catch (InterruptedException _) {
        // Only the end of the tests ends the watch.
      }
    }
  }

  private static void halt(String reason) {
    // A test may have replaced System.err, or hold its lock.
    PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
    Thread.getAllStackTraces()
        .forEach((thread, frames) -> {
          err.println(thread);
          for (StackTraceElement frame : frames) {
            err.println("\tat " + frame);
          }
        });
    err.println("Ending the JVM, because " + reason);
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(HUNG);
  }
}
