package io.intarsia.boot.login;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch.Forward;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.VmOptionsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The options of a live image's last boot, which {@code start} uses again. */
public record SavedOptions(VmOptionsFile file) {
  private static final Pattern MOUNT = Pattern.compile("(?s)(/[^\\x00]*):(/[^:\\x00]*):(ro|rw)");
  private static final Pattern OPTION =
      Pattern.compile(
          "(?s)(memory|timeout)=[0-9]{1,18}|cpus=[0-9]{1,9}|firmware=(bios|uefi)"
              + "|(kvm|network)=(true|false)|port=[0-9]{1,5}:[0-9]{1,5}|instance=[\\w-]+|ssh-key=.*"
              + "|allow-address="
              + AllowedAddress.SYNTAX.pattern()
              + "|mount="
              + MOUNT.pattern());
  private static final List<String> REQUIRED = List.of("memory", "kvm", "network", "timeout");

  /** {@code outbound} is the outcome of the request's choice or default. */
  static SavedOptions of(RunRequest request, boolean outbound, String instanceId)
      throws IOException {
    VmOptions vm = request.options();
    List<String> options = new ArrayList<>();
    options.add("memory=" + vm.memoryBytes());
    if (vm.cpus() != null) {
      options.add("cpus=" + vm.cpus());
    }
    if (vm.firmware() != null) {
      options.add("firmware=" + (vm.firmware() == Firmware.BIOS ? "bios" : "uefi"));
    }
    options.add("kvm=" + vm.allowKvm());
    options.add("network=" + outbound);
    options.add("timeout=" + Math.max(1, request.timeout().toSeconds()));
    options.add("instance=" + instanceId);
    request.allowed().forEach(address -> options.add("allow-address=" + address));
    request.forwards().forEach(to -> options.add("port=" + to.hostPort() + ":" + to.guestPort()));
    for (Share share : request.shares()) {
      String mode = share.writable() ? "rw" : "ro";
      options.add("mount=" + share.host().toRealPath() + ":" + share.guest() + ":" + mode);
    }
    request.publicKeys().forEach(key -> options.add("ssh-key=" + key));
    return new SavedOptions(new VmOptionsFile(options));
  }

  /** Returns null if the live image has none. */
  public static @Nullable SavedOptions read(UserFiles files) throws IOException {
    VmOptionsFile file = VmOptionsFile.read(files.live(), files.seal());
    if (file == null) {
      return null;
    } else if (!file.options().stream().allMatch(OPTION.asMatchPredicate())
        || REQUIRED.stream().anyMatch(name -> file.all(name).size() != 1)) {
      throw new LibraryException(files.live().resolve(VmOptionsFile.NAME) + " is damaged");
    }
    return new SavedOptions(file);
  }

  /** The request for a live image that has no saved options. */
  public static RunRequest defaults(LibraryServices library, String name) throws IOException {
    return new RunRequest(
        Clones.baseOf(library, name),
        name,
        VmOptions.DEFAULT,
        null,
        false,
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        List.of(),
        true,
        RunRequest.DEFAULT_TIMEOUT,
        true);
  }

  /**
   * The request that boots the live image in the background.
   *
   * @throws LibraryException if a shared directory is gone, or the options cannot be trusted
   */
  public RunRequest request(LibraryServices library, String name, UserFiles files)
      throws IOException {
    if (!isOwn(library, files)) {
      throw new LibraryException(
          "the options of '%s' were saved by another user; to accept them, run: %s"
              .formatted(name, runCommand(name)));
    }
    List<Share> shares = new ArrayList<>();
    for (String mount : file.all("mount")) {
      shares.add(share(mount, name));
    }
    String cpus = file.value("cpus");
    String firmware = file.value("firmware").toUpperCase(Locale.ROOT);
    return new RunRequest(
        Clones.baseOf(library, name),
        name,
        new VmOptions(
            Long.parseLong(file.value("memory")),
            cpus.isEmpty() ? null : Integer.valueOf(cpus),
            firmware.isEmpty() ? null : Firmware.valueOf(firmware),
            Boolean.parseBoolean(file.value("kvm"))),
        null,
        false,
        Boolean.valueOf(file.value("network")),
        file.all("allow-address").stream().map(AllowedAddress::parse).toList(),
        file.all("port").stream()
            .map(port -> port.split(":", -1))
            .map(ends -> new Forward(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])))
            .toList(),
        file.all("ssh-key"),
        null,
        file.value("instance").isEmpty() ? null : file.value("instance"),
        null,
        shares,
        true,
        Duration.ofSeconds(Long.parseLong(file.value("timeout"))),
        true);
  }

  /** Whoever can write to the store could otherwise have root share any directory with a guest. */
  private boolean isOwn(LibraryServices library, UserFiles files) throws IOException {
    Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    Path saved = files.live().resolve(VmOptionsFile.NAME);
    return (user.equals(Files.getAttribute(library.directory(), "unix:uid"))
            && user.equals(Files.getAttribute(saved, "unix:uid", NOFOLLOW_LINKS)))
        || file.equals(VmOptionsFile.read(files.directory(), files.seal()));
  }

  /** A guest with a writable share could have replaced a directory in it by a symbolic link. */
  private Share share(String mount, String name) throws IOException {
    Matcher parts = MOUNT.matcher(mount);
    if (!parts.matches()) {
      throw new IllegalStateException(mount);
    }
    Path host = Path.of(parts.group(1));
    if (!Files.isDirectory(host) || !host.toRealPath().equals(host)) {
      throw new LibraryException(
          "cannot share %s with '%s': %s; restore the directory, or adapt this command: %s"
              .formatted(
                  host,
                  name,
                  Files.isDirectory(host) ? "its path now has a symbolic link" : "it is gone",
                  runCommand(name)));
    }
    return new Share(host, parts.group(2), parts.group(3).equals("rw"));
  }

  /** The options of {@code run} that shape the VM and differ from its defaults, each quoted. */
  public List<String> asArguments() {
    List<String> arguments = new ArrayList<>();
    long memory = Long.parseLong(file.value("memory"));
    if (memory != VmOptions.DEFAULT.memoryBytes()) {
      arguments.add("--memory " + (memory >> 20) + "MiB");
    }
    for (String name : List.of("kvm", "network")) {
      if (!Boolean.parseBoolean(file.value(name))) {
        arguments.add("--no-" + name);
      }
    }
    for (String name : List.of("cpus", "firmware", "allow-address", "port", "mount")) {
      file.all(name).forEach(value -> arguments.add("--" + name + " " + ShellQuoting.of(value)));
    }
    return arguments;
  }

  /** The command that boots the live image with these options. */
  public String runCommand(String name) {
    List<String> words = new ArrayList<>(List.of("intarsia run live/" + name + " --detach"));
    words.addAll(asArguments());
    if (Long.parseLong(file.value("timeout")) != RunRequest.DEFAULT_TIMEOUT.toSeconds()) {
      words.add("--timeout " + file.value("timeout"));
    }
    return String.join(" ", words);
  }
}
