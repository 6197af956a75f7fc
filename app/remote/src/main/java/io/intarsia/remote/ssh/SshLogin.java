package io.intarsia.remote.ssh;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs ssh when the first channel is needed, and again after it has ended. Thread-safe. */
public final class SshLogin implements AutoCloseable {
  private static final int MAX_BANNER_BYTES = 1 << 16;
  private static final int MAX_ERROR_BYTES = 1 << 12;
  private static final int SSH_FAILED = 255;
  private static final int NOT_FOUND = 127;
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

  private final SshAddress address;
  private final String command;
  private @Nullable Multiplexer current;

  /** Stops the current login's process once that login has ended. */
  private @Nullable Thread reaper;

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
      current = logIn();
    }
    return current.open();
  }

  private Multiplexer logIn() throws IOException {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", command + " \"$@\"", "ssh"));
    words.addAll(address.arguments());
    Process ssh = new ProcessBuilder(words).start();
    AtomicReference<String> errors = new AtomicReference<>("");
    Thread listener = Thread.ofPlatform().daemon().start(() -> collect(ssh, errors));
    if (!awaitGreeting(ssh.getInputStream())) {
      stop(ssh);
      join(listener);
      throw failure(
          ssh.isAlive() ? SSH_FAILED : ssh.exitValue(), String.valueOf(errors.get()).strip());
    }
    Multiplexer login = new Multiplexer(ssh.getInputStream(), ssh.getOutputStream(), _ -> {});
    reaper = Thread.ofPlatform().daemon().start(() -> reap(login, ssh));
    return login;
  }

  private IOException failure(int status, String errors) {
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

  private static void collect(Process ssh, AtomicReference<String> errors) {
    byte[] part = new byte[MAX_ERROR_BYTES];
    try (InputStream in = ssh.getErrorStream()) {
      for (int n = in.read(part); n >= 0; n = in.read(part)) {
        String all = errors.get() + new String(part, 0, n, StandardCharsets.UTF_8);
        errors.set(all.substring(Math.max(0, all.length() - MAX_ERROR_BYTES)));
      }
    } catch (IOException e) {
      // ssh has exited
    }
  }

  private static void reap(Multiplexer login, Process ssh) {
    try {
      login.awaitEnd();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    stop(ssh);
  }

  /** The end of its input lets the far side finish. Closing blocks if the network is dead. */
  private static void stop(Process ssh) {
    Thread.ofPlatform().daemon().start(() -> closeInput(ssh));
    try {
      if (ssh.waitFor(EXIT_TIMEOUT.toSeconds() / 2, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    ssh.descendants().forEach(ProcessHandle::destroy);
    ssh.toHandle().destroy();
  }

  private static void closeInput(Process ssh) {
    try {
      ssh.getOutputStream().close();
    } catch (IOException e) {
      // ssh has exited
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join(EXIT_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    if (current != null && reaper != null) {
      current.end();
      join(reaper);
    }
  }
}
