package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Prevents address conflicts between a restored VM and other VMs. */
final class NetworkCards {
  /** Interface types that any number of VMs can share. */
  private static final Set<String> SHAREABLE =
      Set.of("network", "bridge", "direct", "user", "null");

  /** QEMU's MAC address prefix. */
  private static final String VENDOR = "52:54:00:";

  private NetworkCards() {}

  /** Returns the MAC addresses of the NICs that it disconnected. */
  static List<String> rewrite(Xml domain, Host host, HostAccess access) {
    Set<String> taken = new HashSet<>(host.macs());
    List<String> down = new ArrayList<>();
    for (Xml card : domain.all("devices/interface")) {
      if (!stays(card, access)) {
        card.remove();
        continue;
      }
      trim(card, access);
      String old = card.get("mac", "address").toLowerCase(Locale.ROOT);
      if (access.isBesideOriginal() || host.macs().contains(old)) {
        taken.add(old);
        String mac = newAddress(taken);
        card.all("mac").forEach(Xml::remove);
        card.add("mac").set("address", mac);
        card.all("virtualport/parameters").forEach(port -> port.unset("interfaceid", "instanceid"));
        access.note(
            "the NIC "
                + old
                + " has the new MAC address "
                + mac
                + (access.isBesideOriginal() ? "" : ", because another VM has the old address"));
        // The guest keeps its static IP addresses.
        if (!card.get("link", "state").equals("down")) {
          card.all("link").forEach(Xml::remove);
          card.add("link").set("state", "down");
          down.add(mac);
        }
      }
    }
    return down;
  }

  private static boolean stays(Xml card, HostAccess access) {
    String type = card.get("type");
    Xml source = card.first("source");
    String named =
        card.get(
            "source", type.equals("direct") ? "dev" : type.equals("bridge") ? type : "network");
    if (SHAREABLE.contains(type)
        && card.all("source").stream().noneMatch(each -> each.get("mode").equals("passthrough"))) {
      access.grant(("network " + (named.isEmpty() ? type : named)).strip());
      return true;
    }
    String meaning = source == null ? card.get("target", "dev") : HostAccess.meaning(source);
    return access.allowsExclusive(("NIC " + type + " " + meaning).strip());
  }

  private static void trim(Xml card, HostAccess access) {
    card.all("actual").forEach(Xml::remove);
    for (Xml part : card.children()) {
      boolean stays =
          switch (part.name()) {
            case "script", "downscript" -> access.allowsPrivileged(HostAccess.describe(part));
            case "rom" ->
                part.get("file").isEmpty() || access.allowsReading("ROM", part.get("file"));
            case "portForward" -> access.allowsExclusive("forwarded ports");
            case "backend" ->
                Set.of("type").containsAll(part.attributes().keySet())
                    || access.allowsExclusive("network backend " + part.attributes().values());
            case "target" ->
                !SHAREABLE.contains(card.get("type"))
                    || part.get("dev").matches("(vnet|macvtap|macvlan)\\d*|")
                    || access.allowsExclusive("tap device name " + part.get("dev"));
            default -> true;
          };
      if (!stays) {
        part.remove();
      }
    }
  }

  private static String newAddress(Set<String> taken) {
    byte[] bytes = new byte[3];
    String mac;
    do {
      ThreadLocalRandom.current().nextBytes(bytes);
      mac = VENDOR + HexFormat.ofDelimiter(":").formatHex(bytes);
    } while (!taken.add(mac));
    return mac;
  }
}
