package io.intarsia.backup.restore;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.live.MirrorDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server that systemd starts by socket activation. The socket exists before libvirt starts any
 * VM, even after a reboot.
 *
 * @param directory holds the unit files
 * @param systemctl the program
 */
record SystemdUnits(Path directory, String systemctl) implements DiskService {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Pattern MAIN_PID = Pattern.compile("MainPID=([1-9]\\d*)");

  /** Units if this machine runs systemd, otherwise a detached process. */
  static DiskService orProcess() {
    return Files.isDirectory(Path.of("/run/systemd/system"))
        ? new SystemdUnits(MirrorDirectories.UNITS, "systemctl")
        : new DetachedProcess();
  }

  @Override
  public boolean has(String name) {
    return Stream.of(".socket", ".service", ".env")
        .anyMatch(end -> Files.exists(directory.resolve(name + end), LinkOption.NOFOLLOW_LINKS));
  }

  @Override
  public Restored.Server start(Task task, Undo undo) throws IOException {
    String socket = task.name() + ".socket";
    String service = task.name() + ".service";
    undo.add("the loaded systemd unit " + service, () -> systemctl("daemon-reload"));
    Path variables = directory.resolve(task.name() + ".env");
    if (!task.program().variables().isEmpty()) {
      Files.writeString(undo.createFile(variables), variables(task));
    }
    write(socket, socketUnit(task), undo);
    write(service, serviceUnit(task, variables), undo);
    systemctl("daemon-reload");
    undo.add(
        socket,
        () -> {
          systemctl("stop", socket, service);
          systemctl("disable", socket);
        });
    systemctl("enable", "--now", socket);
    startServer(service, task.socket());
    return new Restored.Server(
        service,
        task.socket(),
        "systemctl disable --now %s; systemctl stop %s; rm %s.*"
            .formatted(socket, service, directory.resolve(task.name())),
        null);
  }

  /** Watches the process, because a waiting connection makes systemd restart it endlessly. */
  private void startServer(String service, Path socket) throws IOException {
    systemctl("start", service);
    Matcher pid = MAIN_PID.matcher(systemctl("show", "--property=MainPID", service));
    ProcessHandle server =
        pid.find() ? ProcessHandle.of(Long.parseLong(pid.group(1))).orElse(null) : null;
    if (server == null || !NbdGreeting.await(socket, server::isAlive)) {
      throw new LibraryException(
          "the NBD server for the live images did not start; see 'journalctl -u %s'. Paths in a key command or in rclone's configuration must be absolute"
              .formatted(service));
    }
  }

  private static String socketUnit(Task task) {
    return """
    [Unit]
    Description=Disks of a VM restored by 'intarsia restore'

    [Socket]
    ListenStream=%s
    SocketUser=%s
    SocketMode=0600
    RemoveOnStop=yes

    [Install]
    WantedBy=sockets.target
    """
        .formatted(task.socket(), task.user());
  }

  private static String serviceUnit(Task task, Path variables) {
    return """
    [Unit]
    Description=Disks of a VM restored by 'intarsia restore'
    # At shutdown, stop the guests before their disks, and the disks before the network.
    Before=libvirt-guests.service
    After=network-online.target remote-fs.target
    Wants=network-online.target

    [Service]
    User=root
    EnvironmentFile=-%s
    ExecStart=%s
    # The pause keeps a failing server below the start limit, which would close the socket.
    Restart=on-failure
    RestartSec=5
    """
        .formatted(variables, command(task));
  }

  private void write(String name, String text, Undo undo) throws IOException {
    Path unit = Files.writeString(undo.createFile(directory.resolve(name)), text);
    Files.setPosixFilePermissions(unit, PosixFilePermissions.fromString("rw-r--r--"));
  }

  /** Quoted as a command line of systemd.service(5). */
  private static String command(Task task) {
    return Stream.of(task.program().words(), List.of("nbd"), task.exports())
        .flatMap(List::stream)
        .map(word -> word.replaceAll("[\\\\\"]", "\\\\$0").replaceAll("[%$]", "$0$0"))
        .map(word -> '"' + word.replace("\n", "\\n") + '"')
        .collect(Collectors.joining(" "));
  }

  /** Quoted as an environment file of systemd.exec(5). */
  private static String variables(Task task) {
    return new TreeMap<>(task.program().variables())
        .entrySet().stream()
            .map(entry ->
                entry.getKey()
                    + "=\""
                    + entry.getValue().replaceAll("[\\\\\"`$]", "\\\\$0")
                    + "\"\n")
            .collect(Collectors.joining());
  }

  private String systemctl(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(systemctl));
    command.addAll(List.of(words));
    String name = "'systemctl " + String.join(" ", words) + "'";
    try {
      Process process = Programs.start(new ProcessBuilder(command).redirectErrorStream(true));
      HostProgram.Outcome outcome = HostProgram.await(process, "", TIMEOUT);
      if (outcome.status() != 0) {
        throw new LibraryException(name + " failed: " + outcome.output().strip());
      }
      return outcome.output();
    } catch (TimeoutException e) {
      throw new LibraryException(name + " timed out after " + TIMEOUT.toMinutes() + " minutes");
    }
  }
}
