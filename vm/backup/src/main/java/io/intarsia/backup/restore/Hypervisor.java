package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Host;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The libvirt of this machine that gets a restored VM. */
final class Hypervisor {
  private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");

  private final Virsh virsh;
  private final Directories directories;
  private final Xml capabilities;

  Hypervisor(Virsh virsh, Map<String, String> environment) throws IOException {
    if (!virsh.uri().matches("[a-z]+(\\+unix)?:///.*")) {
      throw new LibraryException(
          "the disks are restored on this machine, so libvirt must be here too, as qemu:///system"
              + " is: run it on the VM's host, not for "
              + virsh.uri());
    }
    this.virsh = virsh;
    this.directories = new Directories(virsh.uri(), environment);
    this.capabilities = Xml.parse(virsh.run("capabilities"));
  }

  /** What it has at this moment. */
  Host host() throws IOException {
    List<String> uuids =
        virsh.lines("list", "--all", "--uuid").stream().map(String::strip).toList();
    // The last command decides the status, so a VM that goes meanwhile does no harm.
    String each = uuids.stream().map(id -> "domiflist " + id + "; ").collect(Collectors.joining());
    return new Host(
        Set.copyOf(virsh.lines("list", "--all", "--name")),
        Set.copyOf(uuids),
        MAC.matcher(virsh.run(each + "uri"))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet()),
        capabilities
            .tree()
            .filter(element -> element.name().equals("emulator"))
            .map(Xml::content)
            .collect(Collectors.toSet()));
  }

  /** The number of the user who runs QEMU. */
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

  /** Whether AppArmor or SELinux keep QEMU from sockets that libvirt did not make. */
  boolean confinesQemu() {
    return capabilities.all("host/secmodel/model").stream()
        .anyMatch(model -> Set.of("apparmor", "selinux").contains(model.content()));
  }

  Directories directories() {
    return directories;
  }
}
