package io.intarsia.backup.libvirt;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/**
 * A connection to libvirt, through one {@code virsh} process per command or {@link Batch}.
 * Thread-safe.
 *
 * @param uri of the connection: {@code qemu:///system}
 */
public record Virsh(String uri) {
  /** The file name under which a command reads the document of {@link #send}. */
  public static final String DOCUMENT = "/dev/stdin";

  /** How long libvirt may take to answer a command, or to advance a job. */
  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The exit statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
  private static final List<Integer> SIGNALLED = List.of(129, 130, 137, 143);

  /** The default connection: {@code LIBVIRT_DEFAULT_URI}, or else {@code qemu:///system}. */
  public static Virsh forDefaultUri() {
    return new Virsh(System.getenv().getOrDefault("LIBVIRT_DEFAULT_URI", "qemu:///system"));
  }

  /** The command line that starts {@code virsh} on this connection. */
  public List<String> program() {
    return List.of("virsh", "--quiet", "--connect", uri);
  }

  /**
   * Runs a command, and returns what it prints. Each word is one argument, whatever it holds.
   *
   * @throws LibvirtException when libvirt refuses it
   */
  public String run(String... words) throws IOException {
    return send("", words);
  }

  /** The non-empty lines that a command prints. */
  public List<String> lines(String... words) throws IOException {
    return run(words).lines().filter(line -> !line.isBlank()).toList();
  }

  /** Runs a command that reads {@link #DOCUMENT}. */
  public String send(String document, String... words) throws IOException {
    List<String> command = new ArrayList<>(program());
    command.addAll(List.of(words));
    return execute(command, document, words[0]);
  }

  /** Runs commands in virsh's own syntax. The exit status is only that of the last command. */
  HostProgram.Outcome runScript(String script) throws IOException {
    List<String> command = new ArrayList<>(program());
    command.add(script);
    return await(command, "", script.split("[ ;]", 2)[0]);
  }

  /** Whether {@code virsh list --all} lists a VM under a filter such as {@code --autostart}. */
  public boolean lists(String uuid, String filter) throws IOException {
    return run("list", "--all", filter, "--uuid").contains(uuid);
  }

  /**
   * The output of {@code qemu-img info} for a qcow2 image, which may be in use.
   *
   * @throws LibvirtException if the image cannot be opened
   */
  public static JsonNode qcow2Info(String path) throws IOException {
    return Json.parse(qemuImg("info", "-U", "--output=json", "-f", "qcow2", path));
  }

  /** Like {@link #run}, for {@code qemu-img}. */
  public static String qemuImg(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("qemu-img"));
    command.addAll(List.of(words));
    return execute(command, "", "qemu-img " + words[0]);
  }

  private static String execute(List<String> command, String document, String name)
      throws IOException {
    HostProgram.Outcome outcome = await(command, document, name);
    if (outcome.status() != 0) {
      throw new LibvirtException(outcome.errors());
    }
    return outcome.output().strip();
  }

  private static HostProgram.Outcome await(List<String> command, String document, String name)
      throws IOException {
    try {
      HostProgram.Outcome outcome = HostProgram.await(start(command), document, TIMEOUT);
      if (SIGNALLED.contains(outcome.status())) {
        // Callers work around a LibvirtException, but libvirt may have carried out this command.
        throw new IOException("the command '" + name + "' was terminated by a signal");
      }
      return outcome;
    } catch (TimeoutException e) {
      throw timedOut(name);
    }
  }

  /** The error for a command that has exceeded {@link #TIMEOUT}. */
  public static LibvirtException timedOut(String command) {
    return new LibvirtException(
        "'%s' timed out after %d minutes; check that the libvirt daemon and the VM's storage respond"
            .formatted(command, TIMEOUT.toMinutes()));
  }

  public static Process start(List<String> command) throws LibraryException {

    try {
      return Programs.start(HostProgram.untranslated(command));
    } catch (IOException e) {
      HostPackage provider =
          switch (command.getFirst()) {
            case "virsh" -> HostPackage.VIRSH;
            case "qemu-img", "qemu-nbd" -> HostPackage.QEMU_IMG;
            default -> HostPackage.UTIL_LINUX;
          };
      throw new LibraryException(
          "cannot run '" + command.getFirst() + "'; " + provider.advice(), e);
    }
  }
}
