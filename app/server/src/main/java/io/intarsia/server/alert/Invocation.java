package io.intarsia.server.alert;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.table.CommandType;
import io.intarsia.library.LocalServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Completes suggested commands with {@code sudo} and {@code --store}, so that they work as copied.
 *
 * @param directory the store's directory; null for a cluster, or if the user may not know it
 * @param server the server's URL; null if it is unknown
 * @param isPersonal whether the directory belongs to a regular user rather than a system account
 */
public record Invocation(@Nullable String directory, @Nullable String server, boolean isPersonal) {
  private static final String PROGRAM = "intarsia ";
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  /** For a user who does not get the store's directory. */
  public static Invocation remote(@Nullable String server) {
    return new Invocation(null, server, false);
  }

  /** {@code library} is the user's. */
  public static Invocation of(LocalServices library, @Nullable String server) throws IOException {
    boolean isDirect = library.principal().administrator() && library.hosts().here() == null;
    if (!isDirect) {
      return remote(server);
    }
    Path directory = library.directory().toAbsolutePath();
    return new Invocation(directory.toString(), server, hasRegularOwner(directory));
  }

  /**
   * The IDs of system accounts, systemd's dynamic users and nobody: https://systemd.io/UIDS-GIDS
   */
  private static boolean hasRegularOwner(Path directory) {
    try {
      long uid = Integer.toUnsignedLong((int) Files.getAttribute(directory, "unix:uid"));
      return uid >= 1000 && (uid < 61184 || uid > 65535);
    } catch (IOException e) {
      return false; // pages and alerts must still report a store that has vanished
    }
  }

  /** The prefix of a command that uses the store's directory, or a socket that serves it. */
  public String sudo() {
    return isPersonal ? "" : "sudo ";
  }

  /** Completes a command that starts with {@code intarsia}, and can run on the store's host. */
  public String complete(String command) {
    return complete(command, "");
  }

  /** {@code host} is where the command must run as root; empty if it need not. */
  public String complete(String command, String host) {
    String rest = command.substring(PROGRAM.length());
    if (rest.startsWith("nightly ")) {
      return "sudo " + command; // its settings name the store
    }
    if (directory != null && isDirectOn(host)) {
      boolean usesLibvirt = rest.startsWith("backup ") || rest.startsWith("restore ");
      String prefix = usesLibvirt || !host.isEmpty() ? "sudo " : sudo();
      return prefix + PROGRAM + "--store " + ShellQuoting.of(directory) + " " + rest;
    }
    CommandType type = CommandType.named(rest.split(" ", 2)[0]);
    boolean runsScanner = rest.matches("scan \\S+ --with .*");
    boolean keepsVm = type == CommandType.RUN && !rest.contains(" --rm");
    if (server == null || (type != null && !type.stores.server()) || runsScanner || keepsVm) {
      return "sudo " + command;
    }
    String remote = PROGRAM + "--store " + ShellQuoting.of(server) + " " + rest;
    return host.isEmpty() ? remote : "sudo " + remote;
  }

  public Alert complete(Alert it) {
    return it.withCommand(complete(it.command(), it.host()));
  }

  /** Whether commands on a host use the store's directory; "" stands for the store's own host. */
  public boolean isDirectOn(String host) {
    return directory != null && (host.isEmpty() || isThisHost(host));
  }

  /** libvirt may add the domain to the host's name. */
  private static boolean isThisHost(String host) {
    try {
      String own = Files.readString(HOST_NAME).strip();
      return host.equalsIgnoreCase(own) || host.split("\\.", 2)[0].equalsIgnoreCase(own);
    } catch (IOException e) {
      return false;
    }
  }
}
