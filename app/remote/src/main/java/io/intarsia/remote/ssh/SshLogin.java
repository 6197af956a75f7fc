package io.intarsia.remote.ssh;

import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Runs ssh when the first channel is needed, and again after it has ended. Thread-safe. */
public final class SshLogin implements AutoCloseable {
  private static final int MAX_BANNER_BYTES = 1 << 16;
  private static final int MAX_SHOWN_OUTPUT = 300;
  private static final int MAX_SHOWN_ERRORS = 4096;
  private static final int SSH_FAILED = 255;
  private static final int NOT_FOUND = 127;
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final SshAddress address;
  private final String command;
  private final Limits limits;
  private @Nullable Multiplexer current;

  private @Nullable Process process;

  /**
   * @param firstLogin includes prompts for a password, and opening the remote store
   * @param silence how long the remote host may send nothing, not even a ping
   */
  public record Limits(Duration firstLogin, Duration laterLogin, Duration silence) {}

  /**
   * @param command a shell command that accepts the arguments of ssh
   */
  public SshLogin(SshAddress address, String command, Limits limits) {
    this.limits = limits;
    this.address = address;
    this.command = command;
  }

  /**
   * Opens a connection to the server on the remote host.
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
    Process ssh = Programs.start(new ProcessBuilder(words));
    Duration timeout = current == null ? limits.firstLogin : limits.laterLogin;
    FutureTask<@Nullable String> greeting =
        new FutureTask<>(() -> outputWithoutGreeting(ssh.getInputStream()));
    FutureTask<String> errors = new FutureTask<>(() -> tail(ssh.getErrorStream()));
    Multiplexer.start(greeting::run);
    Multiplexer.start(errors::run);
    try {
      String output = greeting.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      if (output != null) {
        stop(ssh);
        throw failure(ssh, output, errors);
      }
    } catch (TimeoutException e) {
      terminate(ssh);
      throw failure(
          "the login did not complete within %s; check that the host and its disk respond"
              .formatted(DurationText.of(timeout)),
          SSH_FAILED);
    } catch (ExecutionException e) {
      terminate(ssh);
      throw failure("cannot read the output of ssh: " + e.getCause(), SSH_FAILED);
    } catch (InterruptedException e) {
      terminate(ssh);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the server");
    }
    process = ssh;
    return new Multiplexer(ssh.getInputStream(), ssh.getOutputStream(), limits.silence, _ -> {});
  }

  private IOException failure(Process ssh, String output, FutureTask<String> standardError)
      throws InterruptedException {
    String errors;
    try {
      errors = standardError.get(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      errors = ""; // a process that ssh has left running holds the pipe open
    }
    int status = ssh.isAlive() ? SSH_FAILED : ssh.exitValue();
    List<String> reasons = new ArrayList<>();
    if (!errors.isBlank()) {
      reasons.add(oneLine(errors.replaceAll("(?m)^intarsia: ", "")));
    }
    if (!output.isBlank()) {
      String end = output.substring(Math.max(0, output.length() - MAX_SHOWN_OUTPUT));
      reasons.add(
          "the remote login printed '%s' and did not start an Intarsia server; check that the account has a shell such as /bin/sh"
              .formatted(oneLine(end)));
    } else if (errors.isBlank()) {
      reasons.add(
          "the remote command did not start an Intarsia server; check that the account has a shell such as /bin/sh");
    }
    if (status == NOT_FOUND) {
      reasons.add("install ssh here and Intarsia on the remote host");
    }
    return failure(String.join("; ", reasons), status);
  }

  private IOException failure(String reason, int status) {
    String message = "cannot open " + address + ": " + reason;
    return status == SSH_FAILED && current != null
        ? new SocketException(message)
        : new LibraryException(message);
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s*\\R\\s*", "; ").replaceAll("\\p{Cc}", "?");
  }

  /** Reads a stream to its end, so that ssh never blocks on it, and returns its last part. */
  private static String tail(InputStream in) throws IOException {
    String text = "";
    byte[] part = new byte[MAX_SHOWN_ERRORS];
    for (int n = in.read(part); n >= 0; n = in.read(part)) {
      text += new String(part, 0, n, StandardCharsets.UTF_8);
      text = text.substring(Math.max(0, text.length() - MAX_SHOWN_ERRORS));
    }
    return text;
  }

  /**
   * Skips anything that the remote shell's startup files print. Returns null after the greeting, or
   * all output if there is none.
   */
  private static @Nullable String outputWithoutGreeting(InputStream in) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (int b = in.read(); b >= 0 && text.size() < MAX_BANNER_BYTES; b = in.read()) {
      text.write(b);
      if (b == '\n' && text.toString(StandardCharsets.US_ASCII).endsWith(Multiplexer.GREETING)) {
        return null;
      }
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  /**
   * Closes ssh's input, so that the remote command exits. Closing blocks if the network is dead.
   */
  private static void stop(Process ssh) {
    Multiplexer.start(() -> ssh.getOutputStream().close());
    try {
      if (ssh.waitFor(EXIT_TIMEOUT)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    terminate(ssh);
  }

  /** Sends SIGTERM, which lets ssh restore the terminal after a password prompt. */
  private static void terminate(Process ssh) {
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
