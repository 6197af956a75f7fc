package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Xml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The disks of a VM that have no {@code <disk>} element, so that libvirt cannot export them. */
public final class ForeignDisks {
  private ForeignDisks() {}

  /** Those that a definition names. */
  public static Map<String, String> of(Xml domain) {
    return of(domain, MissingNode.getInstance());
  }

  /**
   * Why each cannot be exported, by a name that is the same whether or not the VM is running.
   *
   * @param backends QEMU's reply to {@code query-block}; missing if it was not asked
   */
  static Map<String, String> of(Xml domain, JsonNode backends) {
    Map<String, String> disks = new LinkedHashMap<>();
    List<QemuArguments.Drive> drives = QemuArguments.drives(domain);
    for (QemuArguments.Drive each : drives) {
      if (each.isDisk()) {
        disks.put(plain(each.name()), unknown("a QEMU argument adds it", each.source()));
      }
    }
    for (JsonNode each : backends) {
      String file = each.at("/inserted/file").asString("");
      String name = name(each);
      if (isDisk(each)
          && !isLibvirts(each, domain)
          && drives.stream().noneMatch(it -> it.name().equals(name) || it.source().equals(file))) {
        disks.put(plain(name), unknown("QEMU has it open", file));
      }
    }
    List<Xml> devices = domain.all("devices/hostdev");
    for (int i = 0; i < devices.size(); i++) {
      if (devices.get(i).get("type").matches("scsi|scsi_host")) {
        disks.put("hostdev" + i, "it is a SCSI device of the host that is passed through");
      }
    }
    if (domain.all("devices/memory").stream()
        .anyMatch(memory -> memory.get("model").matches("nvdimm|virtio-pmem"))) {
      disks.put("pmem", "persistent memory bypasses QEMU's block layer");
    }
    return disks;
  }

  /** The address of a network disk may hold credentials, so only a path is shown. */
  private static String unknown(String how, String source) {
    return how
        + (source.startsWith("/") ? " (" + source + ")" : "")
        + ", and libvirt exports only <disk> elements";
  }

  private static boolean isDisk(JsonNode backend) {
    boolean isFixed =
        !backend.path("removable").asBoolean(false)
            && !backend.path("qdev").asString("").contains("flash");
    return backend.has("inserted")
        && !backend.at("/inserted/file").asString("").startsWith("null-")
        && (isFixed || !backend.at("/inserted/ro").asBoolean(false));
  }

  /** During a block job, the top node of libvirt's disk is a filter that QEMU has named. */
  private static boolean isLibvirts(JsonNode backend, Xml domain) {
    List<String> owners =
        new ArrayList<>(List.of(backend.path("qdev").asString("").split("/", -1)));
    owners.add(backend.path("device").asString("").replaceFirst("^drive-", ""));
    return backend.at("/inserted/node-name").asString("").startsWith("libvirt-")
        || domain.all("devices/disk/alias").stream()
            .anyMatch(it -> owners.contains(it.get("name")));
  }

  private static String name(JsonNode backend) {
    return Stream.of("/device", "/inserted/node-name", "/qdev")
        .map(key -> backend.at(key).asString(""))
        .filter(name -> !name.isEmpty() && !name.startsWith("#"))
        .findFirst()
        .orElse("drive");
  }

  /** The name must fit into {@code VM:DISK}. */
  private static String plain(String name) {
    return name.replaceAll("[^\\w.-]+", "-");
  }
}
