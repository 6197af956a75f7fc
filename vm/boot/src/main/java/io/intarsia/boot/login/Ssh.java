package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs ssh with the keys of {@link GuestAccess}. The user's configuration and agent are not used.
 *
 * @param directory the VM's {@link ScratchDirectory}
 * @param timeout how long a connection outlasts a guest that has stopped responding
 */
record Ssh(Path directory, int port, Duration timeout) {
  static final String DESTINATION = "root@127.0.0.1";
  static final int CONNECTION_LOST = 255;
  static final int CONNECT_SECONDS = 120;

  /** So many scripts in a row may fail in a guest that is still starting or stopping. */
  static final int MAX_SHELL_FAILURES = 3;

  static final String BROKEN_SHELL =
      "root's login shell does not run commands; change it in /etc/passwd with 'intarsia edit'";

  private static final List<String> STOP_WITH_PARENT = List.of("setpriv", "--pdeathsig", "TERM");
  private static final List<String> IGNORE_SIGNALS =
      List.of(
          "setpriv", "--pdeathsig", "KILL", "sh", "-c", "trap '' HUP INT TERM; exec \"$@\"", "sh");
  private static final Path FIPS_MODE = Path.of("/proc/sys/crypto/fips_enabled");
  private static final int KEEPALIVE_SECONDS = 15;
  private static final int MAX_ERROR_BYTES = 512 << 10;
  private static final String ERROR_LOG = "ssh.log";
  private static final Pattern FORWARD =
      Pattern.compile("HOST_FORWARD]\\s+\\d+\\s+127\\.0\\.0\\.1\\s+(\\d+)\\s+\\S+\\s+22\\s");

  /** QEMU has chosen the port. Any port that the user forwards to sshd is as good. */
  static Ssh of(Qemu qemu, ScratchDirectory scratch, Duration timeout) throws IOException {
    Matcher forward =
        FORWARD.matcher(
            qemu.execute("human-monitor-command", "\"command-line\":\"info usernet\"")
                .asString(""));
    if (!forward.find()) {
      throw new LibraryException("QEMU did not report the forwarded SSH port");
    }
    return new Ssh(scratch.path(), Integer.parseInt(forward.group(1)), timeout);
  }

  /** Writes a file in the guest that only root can read. */
  void writePrivately(String file, String text) throws IOException {
    String script = "umask 077 && cat >" + ShellQuoting.of(file);
    List<String> arguments = List.of("-T", "--", DESTINATION, LoginShell.command(script));
    Process ssh = Programs.start(program(STOP_WITH_PARENT, "ssh", CONNECT_SECONDS, arguments));
    try {
      if (HostProgram.await(ssh, text, timeout.plusSeconds(CONNECT_SECONDS)).status() != 0) {
        throw new LibraryException("cannot write " + file + " in the guest");
      }
    } catch (TimeoutException e) {
      throw new LibraryException("the guest did not answer on SSH", e);
    }
  }

  /**
   * Starts a command or a shell on this process's standard streams.
   *
   * @param exportsFile as in {@link GuestCommand#script}
   */
  AttachedSsh start(GuestCommand command, @Nullable String exportsFile) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of(command.needsTerminal() ? "-tt" : "-T", "--", DESTINATION));
    if (!command.isPlainShell()) {
      arguments.add(LoginShell.command(command.script(exportsFile)));
    }
    return AttachedSsh.start(program(STOP_WITH_PARENT, "ssh", CONNECT_SECONDS, arguments));
  }

  /** The same for a script without a terminal. This ssh outlasts Ctrl-C, and must be killed. */
  AttachedSsh startIgnoringSignals(String script) throws IOException {
    List<String> arguments = List.of("-T", "--", DESTINATION, LoginShell.command(script));
    return AttachedSsh.start(program(IGNORE_SIGNALS, "ssh", CONNECT_SECONDS, arguments));
  }

  /** Starts a script without input or output, and keeps its error messages. */
  Process startQuietly(String command, int connectSeconds) throws IOException {
    return start(command, connectSeconds, Redirect.to(directory.resolve(ERROR_LOG).toFile()));
  }

  /** The same, but discards the error messages. */
  Process startSilently(String command, int connectSeconds) throws IOException {
    return start(command, connectSeconds, Redirect.DISCARD);
  }

  private Process start(String command, int connectSeconds, Redirect errors) throws IOException {
    List<String> arguments = List.of("--", DESTINATION, LoginShell.command(command));
    return Programs.start(
        ProgramInput.none(program(STOP_WITH_PARENT, "ssh", connectSeconds, arguments))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(errors));
  }

  Process startCopy(List<String> operands, boolean recursive, boolean quiet) throws IOException {
    List<String> arguments = new ArrayList<>();
    if (recursive) {
      arguments.add("-r");
    }
    arguments.add("--");
    arguments.addAll(operands);
    return Programs.start(
        ProgramInput.ifTerminal(program(STOP_WITH_PARENT, "scp", CONNECT_SECONDS, arguments))
            .redirectError(Redirect.INHERIT)
            .redirectOutput(quiet ? Redirect.DISCARD : Redirect.INHERIT)); // the progress meter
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

  /** The start of what the last quiet command wrote to its standard error. */
  String errors() throws IOException {
    try (InputStream in = Files.newInputStream(directory.resolve(ERROR_LOG))) {
      return new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
    }
  }

  private ProcessBuilder program(
      List<String> prefix, String name, int connectSeconds, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(name, "-F", "none", "-o", "IdentityAgent=none"));
    options(file -> file).forEach(option -> command.addAll(List.of("-o", option)));
    command.addAll(List.of("-o", "BatchMode=yes", "-o", "ConnectTimeout=" + connectSeconds));
    command.addAll(arguments);
    return new ProcessBuilder(command).directory(directory.toFile());
  }

  /** The options that reach the guest; {@code path} formats a file of the directory. */
  List<String> options(UnaryOperator<String> path) throws IOException {
    int keepalives =
        Math.clamp(Math.ceilDiv(timeout.toSeconds(), KEEPALIVE_SECONDS), 1, Integer.MAX_VALUE);
    List<String> options =
        new ArrayList<>(
            List.of(
                "Port=" + port,
                "IdentitiesOnly=yes",
                "UserKnownHostsFile=" + path.apply(GuestAccess.KNOWN_HOSTS),
                "GlobalKnownHostsFile=/dev/null",
                "HostKeyAlias=" + GuestAccess.HOST_ALIAS,
                "StrictHostKeyChecking=yes",
                "UpdateHostKeys=no",
                "LogLevel=ERROR",
                // A guest that has crashed and rebooted resets a connection only when data arrives.
                "ServerAliveInterval=" + KEEPALIVE_SECONDS,
                "ServerAliveCountMax=" + keepalives));
    for (String key : GuestAccess.clientKeys(directory)) {
      options.add("IdentityFile=" + path.apply(key));
    }
    // The default takes seconds in an emulated guest, and nothing leaves this host.
    boolean fips = Files.isReadable(FIPS_MODE) && Files.readAllLines(FIPS_MODE).contains("1");
    options.add("KexAlgorithms=" + (fips ? "" : "curve25519-sha256,") + "ecdh-sha2-nistp256");
    return options;
  }
}
