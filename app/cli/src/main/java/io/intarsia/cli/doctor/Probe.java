package io.intarsia.cli.doctor;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A check that runs in its own thread, so that a dead mount or daemon cannot block the others. */
final class Probe {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

  private final FutureTask<Finding> task;
  private final Thread thread;
  private final Duration timeout;
  private final long startNanos = System.nanoTime();

  Probe(Callable<Finding> check, Duration timeout) {
    this.task = new FutureTask<>(check);
    this.timeout = timeout;
    this.thread = Thread.ofPlatform().daemon().name("doctor").start(task);
  }

  /** Waits for the result. An exception or a timeout is a failure of the check. */
  Finding await() throws InterruptedIOException {
    try {
      return task.get(timeout.toNanos() - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return Finding.failed(
          "no answer within " + timeout.toSeconds() + " s",
          "look for a hung daemon, mount or server; on a slow host, raise --timeout");
    } catch (ExecutionException e) {
      DebugLog.failed("a check of the host", e);
      return Finding.failed(message(e.getCause() == null ? e : e.getCause()), null);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Whether the check has returned a finding of its own. */
  boolean hasAnswered() {
    return task.state() == Future.State.SUCCESS;
  }

  /** Interrupts a check that is still running, which ends its child processes. */
  void stop() {
    task.cancel(true);
    boolean interrupted = Thread.interrupted();
    try {
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  static String message(Throwable e) {
    if (e instanceof IOException || e instanceof UncheckedIOException) {
      return Failure.of(e).message();
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  /** Runs a program that must succeed, and returns its output. The probe's deadline applies. */
  static String output(String... words) throws IOException {
    try {
      HostProgram.Outcome outcome =
          HostProgram.await(
              Programs.start(HostProgram.untranslated(List.of(words))), "", Duration.ofDays(1));
      if (outcome.status() != 0) {
        throw new LibraryException(
            words[0] + " exited with status " + outcome.status() + ": " + outcome.errorSummary());
      }
      return outcome.output().strip();
    } catch (TimeoutException e) {
      throw new LibraryException(words[0] + " timed out", e);
    }
  }
}
