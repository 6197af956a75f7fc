package io.intarsia.maintain.host;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.fuse.kernel.ForeignProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A host program that works in a directory with an image's files. For root, it runs in new
 * namespaces: the host's files are read-only, and leftover processes end with it.
 */
public final class HostCommand {
  private static final String WITHOUT_ROOT = "umask 022; cd \"$0\" && exec \"$@\"";

  private final List<String> arguments = new ArrayList<>();

  public HostCommand(Path directory, List<String> command) throws IOException {
    arguments.addAll(List.of("setpriv", "--pdeathsig", "KILL")); // also when this process is killed
    if (HostUser.isRoot()) {
      arguments.addAll(
          List.of("unshare", "--mount", "--pid", "--uts", "--ipc", "--fork", "--kill-child"));
      // With slave propagation, it does not keep mounts alive that the host unmounts.
      arguments.addAll(List.of("--propagation", "slave", "--mount-proc"));
    }
    String script = HostUser.isRoot() ? readOnlyHost() : WITHOUT_ROOT;
    arguments.addAll(List.of("--", "sh", "-c", script, directory.toString()));
    arguments.addAll(command);
  }

  private static String readOnlyHost() throws IOException {
    try (InputStream script = HostCommand.class.getResourceAsStream("beside.sh")) {
      return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * Returns the exit status; {@code redirectsOutput} redirects standard output to standard error.
   */
  public int run(boolean redirectsOutput) throws IOException {
    if (redirectsOutput) {
      arguments.addAll(0, List.of("sh", "-c", "exec \"$@\" >&2", "sh"));
    }
    return run(ProgramOutput.inherited(ProgramInput.inherited(new ProcessBuilder(arguments))));
  }

  /** Runs the command, discarding its output. */
  public boolean succeeds() throws IOException {
    ProcessBuilder builder =
        ProgramInput.none(new ProcessBuilder(arguments)).redirectErrorStream(true);
    return run(builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)) == 0;
  }

  private static int run(ProcessBuilder builder) throws IOException {
    builder.environment().keySet().removeIf(name -> name.startsWith("INTARSIA_"));
    try {
      return ForeignProgram.run(builder);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while running a command in the image");
    }
  }
}
