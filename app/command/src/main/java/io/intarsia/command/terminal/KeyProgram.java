package io.intarsia.command.terminal;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A shell command that prints a key.
 *
 * @param variable the environment variable that holds the command
 */
record KeyProgram(String variable, String command) {
  /**
   * Returns the output.
   *
   * @param mayPrompt whether it gets standard input, provided that this is a terminal
   */
  byte[] run(boolean mayPrompt, Duration timeout) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", command).redirectError(ProcessBuilder.Redirect.INHERIT);
    Process process =
        Programs.start(mayPrompt ? ProgramInput.ifTerminal(builder) : ProgramInput.none(builder));
    FutureTask<byte[]> output =
        new FutureTask<>(() -> {
          byte[] bytes = ProgramOutput.bytes(process, Secret.MAX_LENGTH);
          process.waitFor();
          return bytes;
        });
    Thread.ofPlatform().daemon().start(output);
    try {
      byte[] bytes = output.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      if (process.exitValue() != 0) {
        throw new KeyException(this + " exited with status " + process.exitValue());
      }
      return bytes;
    } catch (ExecutionException e) {
      throw new KeyException(
          e.getCause() instanceof ProgramOutput.TooLongException
              ? this + " printed too much; a key can have at most " + Secret.MAX_LENGTH + " bytes"
              : "cannot read the output of " + this,
          e);
    } catch (TimeoutException e) {
      throw new KeyException(this + " did not finish within " + timeout.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the key");
    } finally {
      Programs.kill(process);
    }
  }

  /** Omits the command, which may contain the key. */
  @Override
  public String toString() {
    return "the command in $" + variable;
  }
}
