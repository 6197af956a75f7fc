package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

final class HostProgram {
  private HostProgram() {}

  /** The exit status and the combined output, without the final newline. */
  record Outcome(int status, String said) {}

  static boolean exists(String name) {
    String path = System.getenv("PATH") + ":/usr/sbin:/sbin";
    return Stream.of(path.split(":", -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
  }

  /** Runs a program to its end. */
  static Outcome attempt(List<String> words) throws IOException {
    Process process;
    try {
      process = new ProcessBuilder(words).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new LibraryException(
          "the required program '"
              + words.getFirst()
              + "' could not be started; check that it is installed",
          e);
    }
    try {
      process.getOutputStream().close();
      String said =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return new Outcome(process.waitFor(), said);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(words.getFirst() + " was interrupted");
    }
  }

  /** Runs a program; on failure throws {@link LibraryException} with its first line of output. */
  static String run(List<String> words) throws IOException {
    Outcome outcome = attempt(words);
    if (outcome.status() != 0) {
      throw new LibraryException(
          outcome.said().lines().findFirst().orElse(words.getFirst() + " failed"));
    }
    return outcome.said();
  }
}
