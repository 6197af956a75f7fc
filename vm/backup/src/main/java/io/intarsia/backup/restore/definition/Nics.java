package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Prevents address conflicts between a restored VM and other VMs. */
final class Nics {
  /** Interface types that any number of VMs can share. */
  private static final Set<String> SHAREABLE =
      Set.of("network", "bridge", "direct", "user", "null");

  /** QEMU's MAC address prefix. */
  private static final String MAC_PREFIX = "52:54:00:";

  private Nics() {}

  /** Returns the MAC addresses of the NICs that it disconnected. */
  static List<String> rewrite(Xml domain, Host host, HostAccess access) {
    Set<String> taken = new HashSet<>(host.macs());
    List<String> disconnected = new ArrayList<>();
    for (Xml nic : domain.all("devices/interface")) {
      if (!isKept(nic, access)) {
        nic.remove();
        continue;
      }
      removeHostResources(nic, access);
      String old = nic.get("mac", "address").toLowerCase(Locale.ROOT);
      if (access.isBesideOriginal() || host.macs().contains(old)) {
        taken.add(old);
        String mac = newAddress(taken);
        nic.all("mac").forEach(Xml::remove);
        nic.add("mac").set("address", mac);
        nic.all("virtualport/parameters").forEach(port -> port.unset("interfaceid", "instanceid"));
        access.note(
            "the NIC "
                + old
                + " has the new MAC address "
                + mac
                + (access.isBesideOriginal() ? "" : ", because another VM has the old address"));
        // The guest keeps its static IP addresses.
        if (disconnect(nic)) {
          disconnected.add(mac);
        }
      }
    }
    return disconnected;
  }

  /** Returns the MAC addresses of the NICs that were connected. */
  static List<String> disconnectAll(Xml domain) {
    List<String> disconnected = new ArrayList<>();
    for (Xml nic : domain.all("devices/interface")) {
      if (nic.first("mac") == null) {
        nic.add("mac").set("address", newAddress(new HashSet<>()));
      }
      if (disconnect(nic)) {
        disconnected.add(nic.get("mac", "address"));
      }
    }
    return disconnected;
  }

  private static boolean disconnect(Xml nic) {
    if (nic.get("link", "state").equals("down")) {
      return false;
    }
    nic.all("link").forEach(Xml::remove);
    nic.add("link").set("state", "down");
    return true;
  }

  private static boolean isKept(Xml nic, HostAccess access) {
    String type = nic.get("type");
    if (type.equals("vhostuser") && nic.get("backend", "type").equals("passt")) {
      // libvirt starts passt and chooses the socket. Before 11.1, it would use one that is named
      // here.
      nic.all("source").forEach(source -> source.unset("type", "path", "mode"));
      access.grant("network passt");
      return true;
    }
    Xml source = nic.first("source");
    String named =
        nic.get("source", type.equals("direct") ? "dev" : type.equals("bridge") ? type : "network");
    if (SHAREABLE.contains(type)
        && nic.all("source").stream().noneMatch(each -> each.get("mode").equals("passthrough"))) {
      access.grant(("network " + (named.isEmpty() ? type : named)).strip());
      return true;
    }
    String resource = source == null ? nic.get("target", "dev") : HostAccess.hostResource(source);
    return access.allowsExclusive(("NIC " + type + " " + resource).strip());
  }

  private static void removeHostResources(Xml nic, HostAccess access) {
    nic.all("actual").forEach(Xml::remove);
    for (Xml part : nic.children()) {
      boolean isKept =
          switch (part.name()) {
            case "script", "downscript" -> access.allowsPrivileged(HostAccess.describe(part));
            case "rom" ->
                part.get("file").isEmpty() || access.allowsReading("ROM", part.get("file"));
            case "portForward" -> access.allowsExclusive("forwarded ports");
            case "backend" -> keepsBackend(part, access);
            case "target" ->
                !SHAREABLE.contains(nic.get("type"))
                    || part.get("dev").matches("(vnet|macvtap|macvlan)\\d*|")
                    || access.allowsExclusive("tap device name " + part.get("dev"));
            default -> true;
          };
      if (!isKept) {
        part.remove();
      }
    }
  }

  /** A back end that loses its paths keeps its type, on which other settings depend. */
  private static boolean keepsBackend(Xml backend, HostAccess access) {
    Map<String, String> paths = backend.attributes();
    paths.keySet().removeAll(Set.of("type", "hostname", "fqdn"));
    if (!paths.isEmpty() && !access.allowsExclusive("network backend " + paths.values())) {
      paths.keySet().forEach(backend::unset);
    }
    return !backend.attributes().isEmpty();
  }

  private static String newAddress(Set<String> taken) {
    byte[] bytes = new byte[3];
    String mac;
    do {
      ThreadLocalRandom.current().nextBytes(bytes);
      mac = MAC_PREFIX + HexFormat.ofDelimiter(":").formatHex(bytes);
    } while (!taken.add(mac));
    return mac;
  }
}
