package io.intarsia.nightly.setup;

import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.HostProgram.Outcome;
import io.intarsia.remote.ssh.SshAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Prepares an unattended login. It asks the job's ssh rather than ssh-keyscan, so that aliases and
 * jump hosts apply.
 *
 * @param isEncrypted whether the job's store is, so that a plain store would refuse its versions
 */
record SshDestination(SshAddress address, Map<String, String> environment, boolean isEncrypted) {
  private static final String KEY_FILE = "~/intarsia.key";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String KNOWN_HOSTS = "userknownhostsfile";

  /**
   * @param line its entry for known_hosts
   */
  record HostKey(String fingerprint, String line) {}

  /** Connects without logging in. Returns null if the host's key is already known. */
  @Nullable HostKey unknownHostKey() throws IOException {
    Path scratch = Files.createTempFile("intarsia-host-key-", "");
    try {
      // ssh consults all of the files, and adds a new key to the first.
      List<String> options =
          List.of(
              "-oUserKnownHostsFile=\"" + scratch + "\" " + knownHosts(List.of()),
              "-oStrictHostKeyChecking=accept-new",
              "-oPreferredAuthentications=none",
              "-oBatchMode=yes",
              "-oCheckHostIP=no",
              "-oControlPath=none",
              "-oLogLevel=ERROR",
              "-oConnectTimeout=15");
      if (!knownHosts(options).startsWith(scratch.toString())) {
        throw new LibraryException(
            "INTARSIA_SSH_COMMAND names its own known_hosts file; make sure that it has the host's key");
      }
      Outcome login = ssh(options);
      if (Files.size(scratch) > 0) {
        String listed = HostProgram.run(List.of("ssh-keygen", "-l", "-f", scratch.toString()));
        return new HostKey(listed.split(" ", 3)[1], Files.readAllLines(scratch).getFirst());
      }
      if (login.status() != 0 && !login.errors().contains("Permission denied (")) {
        List<String> errors = login.errors().strip().lines().toList();
        throw new LibraryException(
            String.join(" ", errors.subList(Math.max(0, errors.size() - 2), errors.size())));
      }
      return null;
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  void accept(HostKey key) throws IOException {
    Path file = expanded(knownHosts(List.of()).split(" (?=[/~])", 2)[0]);
    createDirectoryOf(file);
    byte[] old = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    String separator = old.length == 0 || old[old.length - 1] == '\n' ? "" : "\n";
    Files.writeString(
        file, separator + key.line() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** The commands that create the store on its host. They keep the key of any other store there. */
  String creation() {
    return isEncrypted
        ? "[ -e %1$s ] || (umask 077; head -c 32 /dev/urandom >%1$s); %2$s"
            .formatted(KEY_FILE, command("init --encrypt"))
        : command("init");
  }

  /** A command of Intarsia for the store, to run on its host. */
  private String command(String words) {
    String key = isEncrypted ? " --key-file " + KEY_FILE : "";
    return "intarsia --store " + ShellQuoting.of(address.directory()) + key + " " + words;
  }

  /** The line for authorized_keys. Creates a key if this user has none without a passphrase. */
  String authorizedKey() throws IOException {
    return "restrict,command=\"%s\" %s"
        .formatted(command("serve-ssh --append-only").replace("\"", "\\\""), publicKey());
  }

  private String publicKey() throws IOException {
    List<Path> files =
        configured("identityfile", List.of()).stream().map(SshDestination::expanded).toList();
    for (Path file : files) {
      if (Files.exists(file)) {
        Outcome key = HostProgram.attempt(List.of("ssh-keygen", "-y", "-P", "", "-f", "" + file));
        if (key.status() == 0 && !key.output().startsWith("sk-")) {
          return WrittenText.firstLine(key.output());
        }
      }
    }
    for (Path file : files) {
      if (file.endsWith("id_ed25519") && Files.notExists(file) && !file.toString().contains("%")) {
        createDirectoryOf(file);
        HostProgram.run(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "" + file));
        return Files.readString(Path.of(file + ".pub")).strip();
      }
    }
    throw new LibraryException(
        "the job needs an SSH key without a passphrase; create one with ssh-keygen, and name it as"
            + " the host's IdentityFile in ~/.ssh/config");
  }

  /** Like ssh, this ignores {@code $HOME}. */
  private static Path expanded(String path) {
    return Path.of(
            path.startsWith("~/") ? System.getProperty("user.home") + path.substring(1) : path)
        .toAbsolutePath();
  }

  private static void createDirectoryOf(Path file) throws IOException {
    Files.createDirectories(
        Objects.requireNonNull(file.getParent()),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private String knownHosts(List<String> options) throws IOException {
    return String.join(" ", configured(KNOWN_HOSTS, options));
  }

  private List<String> configured(String keyword, List<String> options) throws IOException {
    List<String> words = new ArrayList<>(options);
    words.addFirst("-G");
    Outcome configuration = ssh(words);
    if (configuration.status() != 0) {
      throw new LibraryException("cannot run ssh: " + configuration.errorSummary());
    }
    return configuration
        .output()
        .lines()
        .filter(line -> line.startsWith(keyword + " "))
        .map(line -> line.substring(keyword.length() + 1))
        .toList();
  }

  private Outcome ssh(List<String> options) throws IOException {
    String script = "eval \"${INTARSIA_SSH_COMMAND:-ssh}\" '\"$@\"'";
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", script, "ssh"));
    words.addAll(options);
    words.addAll(address.arguments("true"));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    try {
      return HostProgram.await(Programs.start(builder), "", TIMEOUT);
    } catch (TimeoutException e) {
      throw new LibraryException("the host did not respond in time", e);
    }
  }
}
