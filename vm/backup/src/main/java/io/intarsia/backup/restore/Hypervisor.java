package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.OwnScope;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Host;
import io.intarsia.backup.restore.host.HostFindings;
import io.intarsia.backup.restore.host.Platform;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The local libvirt that a VM is restored to. */
final class Hypervisor {
  private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");
  private static final Path SELINUX_MODE = Path.of("/sys/fs/selinux/enforce");
  private static final Path APPARMOR_RULE =
      Path.of("/etc/apparmor.d/abstractions/libvirt-qemu.d/intarsia");

  private final Virsh virsh;
  private final Directories directories;
  private final Xml capabilities;

  Hypervisor(Virsh virsh, Map<String, String> environment) throws IOException {
    if (!virsh.uri().matches("[a-z]+(\\+unix)?:///.*")) {
      throw new LibraryException(
          "cannot restore to "
              + virsh.uri()
              + ": remote libvirt connections are not supported; run the restore on the VM's host");
    }
    this.virsh = virsh;
    this.directories = new Directories(virsh.uri(), environment);
    if (!directories.isSystem() && OwnScope.isNeeded()) {
      startSessionDaemon(virsh);
    }
    this.capabilities = Xml.parse(virsh.run("capabilities"));
  }

  /**
   * The first client starts the daemon, whose VMs would otherwise end with the client's service.
   */
  private static void startSessionDaemon(Virsh virsh) throws IOException {
    List<String> command = new ArrayList<>(virsh.program());
    command.add("uri");
    try {
      HostProgram.await(Programs.start(OwnScope.of(command)), "", Virsh.TIMEOUT);
    } catch (TimeoutException e) {
      throw Virsh.timedOut("uri");
    }
  }

  Host host() throws IOException {
    List<String> uuids =
        virsh.lines("list", "--all", "--uuid").stream().map(String::strip).toList();
    // The last command decides the status, so a VM that disappears meanwhile is harmless.
    String each = uuids.stream().map(id -> "domiflist " + id + "; ").collect(Collectors.joining());
    return new Host(
        Set.copyOf(virsh.lines("list", "--all", "--name")),
        Set.copyOf(uuids),
        MAC.matcher(virsh.run(each + "uri"))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet()),
        emulators());
  }

  /** The directory of a VM's first disk file, or libvirt's default if this host has none. */
  Path diskDirectory(String uuid) throws IOException {
    if (Vm.all(virsh).stream().anyMatch(vm -> vm.uuid().equalsIgnoreCase(uuid))) {
      for (Xml disk : Xml.parse(virsh.run("dumpxml", uuid)).all("devices/disk")) {
        Path directory = Path.of(disk.get("source", "file")).getParent();
        if (directory != null && disk.get("device").equals("disk")) {
          return directory;
        }
      }
    }
    return directories.images();
  }

  /** The ID of the user that QEMU runs as. */
  int qemuUser() throws IOException {
    for (Xml model : capabilities.all("host/secmodel")) {
      String label = model.text("baselabel");
      if (model.text("model").equals("dac") && label.matches("\\+\\d{1,9}:.*")) {
        return Integer.parseInt(label.substring(1, label.indexOf(':')));
      }
    }
    return ownUser();
  }

  static int ownUser() throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  /**
   * Adapts a definition in place, unless it keeps an emulator whose capabilities are unknown.
   *
   * @return whether the firmware can use stored UEFI variables of that size
   */
  boolean adapt(Xml domain, long variablesBytes, boolean trusted, HostFindings findings)
      throws IOException {
    String emulator = domain.text("devices/emulator");
    boolean isCustom = trusted && new File(emulator).isFile() && !emulators().contains(emulator);
    return isCustom || new Platform(virsh, capabilities, findings).adapt(domain, variablesBytes);
  }

  private Set<String> emulators() {
    return capabilities
        .tree()
        .filter(element -> element.name().equals("emulator"))
        .map(Xml::content)
        .collect(Collectors.toSet());
  }

  /** Whether SELinux keeps QEMU from sockets that libvirt did not create. */
  boolean enforcesSelinux() throws IOException {
    return hasSecurityModel("selinux")
        && !(Files.isReadable(SELINUX_MODE) && Files.readString(SELINUX_MODE).startsWith("0"));
  }

  /** Whether AppArmor confines QEMU, and the package's rule for our sockets is not installed. */
  boolean lacksAppArmorRule() {
    return hasSecurityModel("apparmor") && !Files.exists(APPARMOR_RULE);
  }

  private boolean hasSecurityModel(String name) {
    return capabilities.all("host/secmodel/model").stream()
        .anyMatch(model -> model.content().equals(name));
  }

  Directories directories() {
    return directories;
  }
}
