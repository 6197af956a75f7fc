package io.intarsia.maintain.host;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * A host program that may be missing, take input or run long. An interrupt kills it.
 *
 * @param maxStatus the highest exit status that means success
 */
public record HostTool(String name, HostPackage provider, int maxStatus) {
  private static final Duration TIMEOUT = Duration.ofDays(1);
  private static final int SHOWN_LINES = 5;

  /** Ordinary users do not have the sbin directories in their path. */
  private static final String SCRIPT = "PATH=$PATH:/usr/sbin:/sbin LC_ALL=C exec \"$0\" \"$@\"";

  /** Throws {@link LibraryException} if it is not installed. */
  public void require() throws LibraryException {
    provider.require(name);
  }

  /** Returns the standard output; on failure, throws with the last lines that it printed. */
  public String run(String input, String... arguments) throws IOException {
    require();
    List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, name));
    command.addAll(List.of(arguments));
    HostProgram.Outcome outcome;
    try {
      outcome = HostProgram.await(Programs.start(new ProcessBuilder(command)), input, TIMEOUT);
    } catch (TimeoutException e) {
      throw new LibraryException(name + " timed out", e);
    }
    if (outcome.status() > maxStatus) {
      List<String> lines =
          (outcome.output() + "\n" + outcome.errors())
              .lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty())
              .toList();
      List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
      throw new LibraryException(name + " failed: " + String.join(" ", last));
    }
    return outcome.output();
  }
}
