package io.intarsia.boot.login;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An ssh on this process's standard streams. ssh ignores errors in writing its output, so output
 * that goes to a file or a device, other than a terminal, passes through cat, which reports them.
 */
record AttachedSsh(Process ssh, @Nullable Process cat) {
  private static final int TYPE = 0170000;
  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  /** It ends with ssh, so that a command's last output after Ctrl-C is not lost. */
  private static final String CAT = "trap '' HUP INT TERM; exec cat";

  static AttachedSsh start(ProcessBuilder ssh) throws IOException {
    ProgramOutput.inherited(ProgramInput.inherited(ssh));
    int type = (int) Files.getAttribute(Path.of("/proc/self/fd/1"), "unix:mode") & TYPE;
    if (type == PIPE || type == SOCKET || GuestCommand.isTerminal(1)) {
      return new AttachedSsh(Programs.start(ssh), null);
    }
    List<Process> pipeline =
        Programs.startPipeline(
            List.of(
                ssh.redirectOutput(Redirect.PIPE),
                ProgramOutput.inherited(new ProcessBuilder("sh", "-c", CAT))));
    return new AttachedSsh(pipeline.getFirst(), pipeline.getLast());
  }

  /** Given the status of ssh, waits for the rest of its output. Returns 1 if any was lost. */
  int finish(int status, Consumer<String> notes) throws IOException {
    try {
      if (cat == null || cat.waitFor() == 0) {
        return status;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    notes.accept("could not write all of the command's output");
    return 1;
  }
}
