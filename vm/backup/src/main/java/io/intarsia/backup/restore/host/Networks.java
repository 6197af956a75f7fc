package io.intarsia.backup.restore.host;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a NIC can be attached to on this host.
 *
 * @param defined libvirt's networks
 * @param active those that are started
 * @param bridges the host's Linux bridges
 * @param interfaces all of its network interfaces, including bridges of any kind
 * @param failure why libvirt could not list its networks; null if it could
 */
public record Networks(
    Set<String> defined,
    Set<String> active,
    Set<String> bridges,
    Set<String> interfaces,
    @Nullable String failure) {

  /** By interface type, the attribute of {@code <source>} that names the attachment. */
  private static final Map<String, String> SOURCES =
      Map.of("network", "network", "bridge", "bridge", "direct", "dev");

  public static Networks of(Virsh virsh) throws IOException {
    Set<String> bridges = new TreeSet<>();
    Set<String> interfaces = new TreeSet<>();
    for (File each :
        Objects.requireNonNullElse(new File("/sys/class/net").listFiles(), new File[0])) {
      interfaces.add(each.getName());
      if (new File(each, "bridge").isDirectory()) {
        bridges.add(each.getName());
      }
    }
    try {
      return new Networks(
          names(virsh, "net-list", "--name", "--all"),
          names(virsh, "net-list", "--name"),
          bridges,
          interfaces,
          null);
    } catch (LibvirtException e) {
      // The network driver is optional, so this matters only to a VM that needs it.
      return new Networks(
          Set.of(),
          Set.of(),
          bridges,
          interfaces,
          "libvirt cannot list its networks ("
              + e.getMessage()
              + "); install its network driver or, with modular daemons, run 'systemctl start virtnetworkd.socket'");
    }
  }

  private static Set<String> names(Virsh virsh, String... words) throws IOException {
    return new TreeSet<>(virsh.lines(words).stream().map(String::strip).toList());
  }

  /**
   * Moves NICs to other networks, in place.
   *
   * @param mapping new networks, bridges or interfaces by the names of the old ones
   * @throws LibraryException if the VM has no such old one, or this host no such new one
   */
  public void map(Xml domain, Map<String, String> mapping, HostFindings findings)
      throws LibraryException {
    List<Xml> nics = domain.all("devices/interface");
    List<String> used = nics.stream().map(Networks::source).filter(n -> !n.isEmpty()).toList();
    for (String old : mapping.keySet()) {
      if (!used.contains(old)) {
        throw new LibraryException(
            "--network: the VM does not use '" + old + "'; its networks are: " + list(used));
      }
    }
    for (Xml nic : nics) {
      String old = source(nic);
      String target = mapping.get(old);
      if (target != null) {
        attach(nic, target);
        findings.changes().add("network " + old + " is replaced by " + target);
      }
    }
  }

  private void attach(Xml nic, String target) throws LibraryException {
    if (defined.contains(target) || bridges.contains(target)) {
      String type = defined.contains(target) ? "network" : "bridge";
      List.of("source", "virtualport").forEach(name -> nic.all(name).forEach(Xml::remove));
      nic.set("type", type).add("source").set(type, target);
    } else if (interfaces.contains(target) && !nic.get("type").equals("network")) {
      // Open vSwitch and macvtap keep their settings.
      nic.all("source").forEach(source -> source.set(attribute(nic), target));
    } else if (failure != null) {
      throw new LibraryException("--network: '" + target + "' is not a bridge, and " + failure);
    } else {
      throw new LibraryException(
          "--network: this host has no network or bridge '" + target + "'; choices: " + choices());
    }
  }

  /** Reports each network of a definition that is missing or inactive. */
  public void check(Xml domain, HostFindings findings) {
    for (Xml nic : domain.all("devices/interface")) {
      String name = source(nic);
      boolean isNetwork = nic.get("type").equals("network");
      if (isNetwork && failure != null) {
        findings.obstacles().add("the VM needs the network '" + name + "', but " + failure);
      } else if (!name.isEmpty() && !(isNetwork ? defined : interfaces).contains(name)) {
        String kind = nic.get("type").equals("direct") ? "interface" : nic.get("type");
        findings
            .obstacles()
            .add(
                "this host has no %s '%s' (use --network %s=NEW; available: %s)"
                    .formatted(kind, name, ShellQuoting.of(name), choices()));
      } else if (isNetwork && !name.isEmpty() && !active.contains(name)) {
        findings
            .obstacles()
            .add(
                "network '%s' is not active (run: virsh net-start %s)"
                    .formatted(name, ShellQuoting.of(name)));
      }
    }
  }

  private static String attribute(Xml nic) {
    return SOURCES.getOrDefault(nic.get("type"), "");
  }

  /** Empty for a NIC that needs no network, such as one with user-mode networking. */
  private static String source(Xml nic) {
    return nic.get("source", attribute(nic));
  }

  private String choices() {
    return list(Stream.concat(defined.stream(), bridges.stream()).toList());
  }

  private static String list(List<String> names) {
    return names.isEmpty() ? "none" : String.join(", ", new TreeSet<>(names));
  }
}
