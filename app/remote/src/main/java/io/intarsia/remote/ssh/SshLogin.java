package io.intarsia.remote.ssh;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs ssh when the first channel is needed, and again after it has ended. Thread-safe. */
public final class SshLogin implements AutoCloseable {
  private static final int MAX_BANNER_BYTES = 1 << 16;
  private static final int SSH_FAILED = 255;
  private static final int NOT_FOUND = 127;
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final SshAddress address;
  private final String command;
  private @Nullable Multiplexer current;

  private @Nullable Process process;

  /**
   * @param command a shell command that accepts the arguments of ssh
   */
  public SshLogin(SshAddress address, String command) {
    this.address = address;
    this.command = command;
  }

  /**
   * Opens a connection to the server on the far side.
   *
   * @throws LibraryException if the login fails
   * @throws SocketException if an earlier login succeeded, so that a retry may help
   */
  public synchronized Channel open() throws IOException {
    if (current == null || current.hasEnded()) {
      close();
      current = logIn();
    }
    return current.open();
  }

  private Multiplexer logIn() throws IOException {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", command + " \"$@\"", "ssh"));
    words.addAll(address.arguments());
    Process ssh = new ProcessBuilder(words).start();
    if (!awaitGreeting(ssh.getInputStream())) {
      stop(ssh);
      throw failure(ssh);
    }
    Multiplexer.start(() -> ssh.getErrorStream().transferTo(OutputStream.nullOutputStream()));
    Multiplexer login = new Multiplexer(ssh.getInputStream(), ssh.getOutputStream(), _ -> {});
    process = ssh;
    return login;
  }

  private IOException failure(Process ssh) throws IOException {
    InputStream err = ssh.getErrorStream();
    String errors = new String(err.readNBytes(err.available()), StandardCharsets.UTF_8).strip();
    int status = ssh.isAlive() ? SSH_FAILED : ssh.exitValue();
    String message =
        "cannot open "
            + address
            + ": "
            + (errors.isEmpty()
                ? "the remote command did not start an Intarsia server"
                : errors.replaceAll("(?m)^intarsia: ", "").replaceAll("\\s*\\R\\s*", "; "))
            + (status == NOT_FOUND ? "; install ssh here and Intarsia on the remote host" : "");
    return status == SSH_FAILED && current != null
        ? new SocketException(message)
        : new LibraryException(message);
  }

  /** Skips anything that the remote shell's startup files print. */
  private static boolean awaitGreeting(InputStream in) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int b = in.read(); b >= 0 && text.length() < MAX_BANNER_BYTES; b = in.read()) {
      text.append((char) b);
      if (b == '\n' && text.toString().endsWith(Multiplexer.GREETING)) {
        return true;
      }
    }
    return false;
  }

  /** The end of its input lets the far side finish. Closing blocks if the network is dead. */
  private static void stop(Process ssh) {
    Multiplexer.start(() -> ssh.getOutputStream().close());
    try {
      if (ssh.waitFor(EXIT_TIMEOUT)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    ssh.descendants().forEach(ProcessHandle::destroy);
    ssh.toHandle().destroy();
  }

  @Override
  public synchronized void close() {
    if (current != null && process != null) {
      current.end();
      stop(process);
    }
  }
}
