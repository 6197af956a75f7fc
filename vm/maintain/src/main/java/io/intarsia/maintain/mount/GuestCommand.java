package io.intarsia.maintain.mount;

import io.intarsia.fuse.kernel.ForeignProgram;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command for a mounted system. As root it runs in new namespaces, so that its mounts and
 * leftover processes end with it.
 */
final class GuestCommand {
  /** Does not exec, because PID 1 of a namespace ignores signals for which it has no handler. */
  private static final String WITHOUT_ROOT = "umask 022; cd \"$0\" && \"$@\"; exit $?";

  private static final String PATHS =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  private static final int MAX_HOST_NAME = 64;
  private static final Duration IMPLICIT_TIMEOUT = Duration.ofHours(1);

  private final List<String> arguments = new ArrayList<>();
  private final boolean inside;

  private GuestCommand(Path root, boolean inside, String script) throws IOException {
    this.inside = inside;
    arguments.addAll(List.of("setpriv", "--pdeathsig", "KILL")); // also when this process is killed
    if (HostUser.isRoot()) {
      addNamespaces();
    }
    arguments.addAll(List.of("--", "sh", "-c", script, root.toString()));
  }

  private void addNamespaces() {
    arguments.addAll(
        List.of("unshare", "--mount", "--pid", "--uts", "--ipc", "--fork", "--kill-child"));
    arguments.addAll(
        List.of("--propagation", "slave")); // do not keep mounts alive that the host unmounts
    if (!inside) {
      arguments.add("--mount-proc");
    }
  }

  /**
   * Runs a host program in the system's root directory. For root, the host's files are read-only,
   * since links in the system may point to them.
   */
  static GuestCommand onHost(Path root, List<String> command) throws IOException {
    String script = HostUser.isRoot() ? script("beside.sh") : WITHOUT_ROOT;
    GuestCommand guest = new GuestCommand(root, false, script);
    guest.arguments.addAll(command);
    return guest;
  }

  /**
   * Runs a program inside the system.
   *
   * @param devices its block devices, from {@link LoopDevices#describe}
   * @param options the kernel command line to show in {@code /proc/cmdline}
   * @param scripts the path of a {@link ScriptDirectory}, or null
   */
  static GuestCommand inside(
      Path root, String devices, String options, @Nullable Path scripts, List<String> command)
      throws IOException {
    GuestCommand guest = new GuestCommand(root, true, script("inside.sh"));
    guest.arguments.addAll(
        List.of(devices, options, hostName(root), scripts == null ? "" : scripts.toString()));
    guest.arguments.addAll(command);
    return guest;
  }

  static String script(String name) throws IOException {
    try (InputStream script = GuestCommand.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String hostName(Path root) throws IOException {
    Path file = GuestPath.file(root, "/etc/hostname");
    if (file == null || Files.size(file) > MAX_HOST_NAME) {
      return "localhost";
    }
    String name = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    return name.matches("[A-Za-z0-9.-]+") ? name : "localhost";
  }

  /**
   * Returns the exit status; {@code redirectsOutput} redirects standard output to standard error.
   */
  int run(boolean redirectsOutput) throws IOException {
    if (redirectsOutput) {
      arguments.addAll(0, List.of("sh", "-c", "exec \"$@\" >&2", "sh"));
    }
    return run(new ProcessBuilder(arguments).inheritIO());
  }

  /**
   * Runs a script without the user's environment, except for proxies, and returns the exit status.
   *
   * @throws LibraryException if it was killed after the timeout
   */
  int run(Path output, ProcessBuilder.Redirect errors, Duration timeout) throws IOException {
    ProcessBuilder builder = new ProcessBuilder().inheritIO().redirectOutput(output.toFile());
    return run(builder.redirectError(errors), "PATH|(?i)[a-z]+_proxy", timeout);
  }

  /** Runs a command that the user has not asked for, without input and standard output. */
  int runImplicit(ProcessBuilder.Redirect errors) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder()
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors);
    return run(builder, inside ? "PATH" : "PATH|LC_ALL", IMPLICIT_TIMEOUT);
  }

  private int run(ProcessBuilder builder, String variables, Duration timeout) throws IOException {
    String seconds = Long.toString(timeout.toSeconds());
    arguments.addAll(
        0, List.of("setpriv", "--pdeathsig", "KILL", "timeout", "--foreground", "-sKILL", seconds));
    builder.environment().keySet().removeIf(name -> !name.matches(variables));
    long startNanos = System.nanoTime();
    int status = run(builder.command(arguments));
    if (status != 0 && System.nanoTime() - startNanos >= timeout.toNanos()) {
      throw new LibraryException(
          "a program in the image did not finish within "
              + seconds
              + " seconds; the image was not changed");
    }
    return status;
  }

  /** Runs the command, discarding its output. */
  boolean succeeds() throws IOException {
    return runImplicit(ProcessBuilder.Redirect.DISCARD) == 0;
  }

  private int run(ProcessBuilder builder) throws IOException {
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("INTARSIA_"));
    if (inside) {
      environment.keySet().removeIf(name -> name.matches("TMPDIR|LANG|LANGUAGE|LC_.*|XDG_.*"));
      environment.merge("PATH", PATHS, (old, standard) -> standard + ":" + old);
      environment.put("HOME", "/root");
      environment.put("SYSTEMD_RELAX_ESP_CHECKS", "1"); // they need udev, and the FAT driver
    }
    try {
      return ForeignProgram.run(builder);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while running a command in the image");
    }
  }
}
