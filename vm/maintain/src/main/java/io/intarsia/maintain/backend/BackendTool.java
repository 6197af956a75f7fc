package io.intarsia.maintain.backend;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.CapturedStreams;
import io.intarsia.maintain.agent.LastLines;
import io.intarsia.maintain.agent.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A program from the host's packages that reads an image's data, and therefore runs in the back
 * end.
 *
 * @param maxStatus the highest exit status that means success
 */
public record BackendTool(String name, HostPackage provider, int maxStatus) {
  private static final Duration TIMEOUT = Duration.ofDays(1);
  private static final int SHOWN_LINES = 5;

  /** Throws {@link LibraryException} if it is not installed. */
  public void require() throws LibraryException {
    provider.require(name);
  }

  /** Returns the standard output; on failure, throws with the last lines that it printed. */
  public String run(Backend backend, String input, String... arguments) throws IOException {
    return run(backend, input, List.of(name), arguments);
  }

  /** Like {@code run}, for a shell script that calls this program. */
  public String runScript(Backend backend, String script, String... arguments) throws IOException {
    return run(backend, "", List.of("sh", "-c", script, name), arguments);
  }

  private String run(Backend backend, String input, List<String> start, String... arguments)
      throws IOException {
    require();
    backend.install(name);
    List<String> command = new ArrayList<>(start);
    command.addAll(List.of(arguments));
    CapturedStreams streams = new CapturedStreams(input, false);
    Map<String, String> variables = Map.of("PATH", backend.toolPath(), "LC_ALL", "C");
    if (backend.agent().run(new Program(command, variables, streams, TIMEOUT), null) > maxStatus) {
      LastLines all = new LastLines();
      String errors = String.join("\n", streams.lastErrors().lines(SHOWN_LINES));
      all.write((streams.outputText() + "\n" + errors).getBytes(StandardCharsets.UTF_8));
      throw new LibraryException(name + " failed: " + String.join(" ", all.lines(SHOWN_LINES)));
    }
    return streams.outputText();
  }
}
