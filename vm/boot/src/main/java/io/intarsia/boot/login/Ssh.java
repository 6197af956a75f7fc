package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.library.error.LibraryException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs ssh with the keys of {@link GuestAccess}. The user's configuration and agent are not used.
 *
 * @param directory the VM's {@link ScratchDirectory}
 */
record Ssh(Path directory, int port) {
  static final String DESTINATION = "root@127.0.0.1";
  static final int CONNECTION_LOST = 255;
  static final int CONNECT_SECONDS = 120;
  private static final int MAX_ERROR_BYTES = 64 << 10;
  private static final String ERROR_LOG = "ssh.log";
  private static final Pattern FORWARD =
      Pattern.compile("HOST_FORWARD]\\s+\\d+\\s+127\\.0\\.0\\.1\\s+(\\d+)\\s+\\S+\\s+22\\s");

  /** QEMU has chosen the port. Any port that the user forwards to sshd is as good. */
  static Ssh of(Qemu qemu, ScratchDirectory scratch) throws IOException {
    Matcher forward =
        FORWARD.matcher(
            qemu.execute("human-monitor-command", "\"command-line\":\"info usernet\"").text());
    if (!forward.find()) {
      throw new LibraryException("QEMU did not report the forwarded SSH port");
    }
    return new Ssh(scratch.path(), Integer.parseInt(forward.group(1)));
  }

  /** Starts a command, or else a shell, on this process's standard streams. */
  AttachedSsh start(@Nullable String command) throws IOException {
    return AttachedSsh.start(ssh(command, CONNECT_SECONDS));
  }

  /** Starts a command without input or output, and keeps its error messages. */
  Process startQuietly(String command, int connectSeconds) throws IOException {
    return start(command, connectSeconds, Redirect.to(directory.resolve(ERROR_LOG).toFile()));
  }

  /** The same, but discards the error messages. */
  Process startSilently(String command, int connectSeconds) throws IOException {
    return start(command, connectSeconds, Redirect.DISCARD);
  }

  private Process start(String command, int connectSeconds, Redirect errors) throws IOException {
    return ssh(command, connectSeconds)
        .redirectInput(new File("/dev/null"))
        .redirectOutput(Redirect.DISCARD)
        .redirectError(errors)
        .start();
  }

  Process startCopy(List<String> operands, boolean recursive, boolean quiet) throws IOException {
    List<String> arguments = new ArrayList<>();
    if (recursive) {
      arguments.add("-r");
    }
    arguments.add("--");
    arguments.addAll(operands);
    return program("scp", CONNECT_SECONDS, arguments)
        .inheritIO()
        .redirectOutput(quiet ? Redirect.DISCARD : Redirect.INHERIT) // the progress meter
        .start();
  }

  /**
   * Why sshd rejected the last quiet command; null if it did not, or is not running yet. This
   * relies on ssh's wording, so it is only for messages.
   */
  @Nullable String rejection() throws IOException {
    String errors = errors();
    if (errors.contains("Host key verification failed")
        || errors.contains("no matching host key")) {
      return "the guest's sshd did not load the configuration that Intarsia provided";
    }
    return errors.contains("Permission denied") ? "the guest's sshd denied the root login" : null;
  }

  /** The last error message of the last quiet command, safe to print. */
  String lastError() throws IOException {
    String line = errors().strip().lines().reduce("no message", (_, next) -> next).strip();
    return line.substring(0, Math.min(line.length(), 300)).replaceAll("[\\p{Cc}\\p{Cf}]", "?");
  }

  private String errors() throws IOException {
    try (InputStream in = Files.newInputStream(directory.resolve(ERROR_LOG))) {
      return new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
    }
  }

  private ProcessBuilder ssh(@Nullable String command, int connectSeconds) {
    return program(
        "ssh",
        connectSeconds,
        command == null ? List.of("--", DESTINATION) : List.of("--", DESTINATION, command));
  }

  private ProcessBuilder program(String name, int connectSeconds, List<String> arguments) {
    List<String> command =
        new ArrayList<>(List.of("setpriv", "--pdeathsig", "TERM", name, "-F", "none"));
    for (String option :
        List.of(
            "Port=" + port,
            "IdentityFile=" + GuestAccess.CLIENT_KEY,
            "IdentitiesOnly=yes",
            "IdentityAgent=none",
            "UserKnownHostsFile=" + GuestAccess.KNOWN_HOSTS,
            "GlobalKnownHostsFile=/dev/null",
            "HostKeyAlias=" + GuestAccess.HOST_ALIAS,
            "StrictHostKeyChecking=yes",
            "UpdateHostKeys=no",
            // The default takes seconds in an emulated guest, and nothing leaves this host.
            "KexAlgorithms=curve25519-sha256,ecdh-sha2-nistp256",
            "BatchMode=yes",
            "LogLevel=ERROR",
            // A guest that has crashed and rebooted resets a connection only when data arrives.
            "ServerAliveInterval=15",
            "ServerAliveCountMax=240",
            "ConnectTimeout=" + connectSeconds)) {
      command.addAll(List.of("-o", option));
    }
    command.addAll(arguments);
    return new ProcessBuilder(command).directory(directory.toFile());
  }
}
