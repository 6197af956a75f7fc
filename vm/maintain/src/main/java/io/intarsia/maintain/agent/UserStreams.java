package io.intarsia.maintain.agent;

import io.intarsia.boot.login.TerminalModes;
import io.intarsia.bytes.linux.StandardInput;
import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Connects the user's command to this process's streams. The command never gets their descriptors,
 * so it cannot reach the host's terminal or files through them.
 */
public final class UserStreams implements Program.Streams, Closeable {
  private static final int FIRST_CHUNK_BYTES = 4096;
  private static final int CHUNK_BYTES = 64 << 10;

  private final OutputStream output;
  private final OutputStream errors = new FileOutputStream(FileDescriptor.err);
  private final boolean mayRead;
  private final Program.Terminal terminal;
  private final @Nullable Closeable rawMode;

  /** The first chunk, which stays in the input until the command has read it. */
  private StandardInput.@Nullable Chunk first;

  private boolean hasRead;

  /** With {@code redirectsOutput}, the command's standard output goes to standard error. */
  public UserStreams(boolean redirectsOutput) throws IOException {
    this.output = redirectsOutput ? errors : new FileOutputStream(FileDescriptor.out);
    this.mayRead = !isTerminal(0) || isInForeground();
    if (isTerminal(0) && mayRead && isTerminal(redirectsOutput ? 2 : 1)) {
      TerminalModes.Size size = TerminalModes.size();
      this.terminal = new Program.Terminal(isTerminal(2) ? 3 : 2, size.rows(), size.columns());
      this.rawMode = TerminalModes.set("raw", "-echo");
    } else {
      this.terminal = Program.Terminal.NONE;
      this.rawMode = null;
    }
  }

  private static boolean isTerminal(int descriptor) throws IOException {
    Path file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
    return file.toString().matches("/dev/(pts/|tty|console|hvc).*");
  }

  /** A background job would be stopped when it reads from its terminal. */
  private static boolean isInForeground() throws IOException {
    String status = RawText.of(Files.readAllBytes(Path.of("/proc/self/stat")));
    String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
    String terminalGroup = fields[5];
    return terminalGroup.equals(fields[2]) || terminalGroup.equals("-1");
  }

  /** Whether a person can watch and interrupt the command. */
  public boolean isInteractive() {
    return rawMode != null;
  }

  /** A command that reads nothing leaves the input to the next one, as in a shell's loop. */
  @Override
  public byte @Nullable [] nextInput() throws IOException {
    if (!mayRead) {
      return new byte[0];
    } else if (first != null) {
      first.consume();
      first = null;
    }
    if (!StandardInput.isReady()) {
      return null;
    } else if (hasRead) {
      return StandardInput.read(CHUNK_BYTES);
    }
    hasRead = true;
    first = StandardInput.peek(FIRST_CHUNK_BYTES);
    return first.bytes();
  }

  @Override
  public void output(byte[] bytes) throws IOException {
    output.write(bytes);
  }

  @Override
  public void errors(byte[] bytes) throws IOException {
    errors.write(bytes);
  }

  @Override
  public Program.Terminal terminal() {
    return terminal;
  }

  @Override
  public void close() throws IOException {
    if (rawMode != null) {
      rawMode.close();
    }
  }
}
