package io.intarsia.maintain.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A program for an agent to run.
 *
 * @param variables its whole environment
 */
public record Program(
    List<String> arguments, Map<String, String> variables, Streams streams, Duration timeout) {
  public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Its standard input, output and error. An exception from any method kills the program. */
  public interface Streams {
    /** Called when the program has read all earlier input. Empty at the end; null for none yet. */
    byte @Nullable [] nextInput() throws IOException;

    void output(byte[] bytes) throws IOException;

    void errors(byte[] bytes) throws IOException;

    default Terminal terminal() {
      return Terminal.NONE;
    }
  }

  /** A pseudo-terminal for the first {@code streams} of the three standard streams. */
  public record Terminal(int streams, int rows, int columns) {
    static final Terminal NONE = new Terminal(0, 0, 0);
  }
}
