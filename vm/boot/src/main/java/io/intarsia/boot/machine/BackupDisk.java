package io.intarsia.boot.machine;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.boot.machine.Machine.Bus;
import io.intarsia.boot.machine.Machine.Disk;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates a disk of a backup's untrusted definition to one that every build of QEMU has. */
record BackupDisk(Xml domain, Xml xml) {
  private static final int MAX_SERIAL_LENGTH = 36;

  static BackupDisk of(Xml domain, String target) {
    return new BackupDisk(
        domain,
        domain.all("devices/disk").stream()
            .filter(disk -> disk.get("target", "dev").equals(target))
            .findFirst()
            .orElseGet(() -> Xml.create("disk")));
  }

  /** A disk without a boot order comes last. */
  int bootOrder() {
    String order = xml.get("boot", "order");
    return order.matches("[0-9]{1,6}") ? Integer.parseInt(order) : Integer.MAX_VALUE;
  }

  Disk hardware(boolean q35, int storedSectorBytes) {
    String stated = xml.get("blockio", "logical_block_size");
    int sectorBytes =
        stated.matches("1024|2048|4096|8192|16384|32768|65536")
            ? Integer.parseInt(stated)
            : storedSectorBytes;
    Bus bus = bus(q35, sectorBytes);
    return new Disk(bus, identity(bus), sectorBytes);
  }

  /** QEMU's ATA disks support only 512-byte sectors. */
  private Bus bus(boolean q35, int sectorBytes) {
    String name = xml.get("target", "bus");
    if (name.equals("virtio") || name.isEmpty()) {
      return Bus.VIRTIO;
    }
    if (name.equals("scsi") || sectorBytes != 512) {
      return Bus.SCSI;
    }
    return name.equals("ide") && !q35 ? Bus.IDE : Bus.SATA;
  }

  private Map<String, String> identity(Bus bus) {
    Map<String, String> identity = new TreeMap<>();
    String serial = xml.text("serial");
    if (serial.matches("[A-Za-z0-9_.+ -]{1,200}")) {
      identity.put("serial", serial.substring(0, Math.min(serial.length(), MAX_SERIAL_LENGTH)));
      if (bus == Bus.SCSI) {
        identity.put("device_id", serial); // as libvirt does; the default allows only 20 characters
      }
    }
    String wwn = xml.text("wwn").replaceFirst("^0x", "");
    if (bus != Bus.VIRTIO && wwn.matches("\\p{XDigit}{16}")) {
      identity.put("wwn", "0x" + wwn);
    }
    if (bus == Bus.SCSI && xml.text("vendor").matches("\\p{Print}{1,8}")) {
      identity.put("vendor", xml.text("vendor"));
    }
    if (bus != Bus.VIRTIO && xml.text("product").matches("\\p{Print}{1,40}")) {
      identity.put(bus == Bus.SCSI ? "product" : "model", xml.text("product"));
    }
    return identity;
  }

  /**
   * A warning if the guest needs another driver for the disk than in the original VM; else null.
   */
  @Nullable String warning(Bus bus) {
    String original = controller();
    String used = bus == Bus.SCSI ? "virtio-scsi" : bus.name().toLowerCase(Locale.ROOT);
    return original.isEmpty() || original.startsWith("virtio") || original.equals(used)
        ? null
        : "disk %s is attached through %s instead of %s, so the guest needs that driver"
            .formatted(xml.get("target", "dev"), used, original);
  }

  /** The model of its SCSI controller, or else its bus; empty if unknown. */
  private String controller() {
    String bus = xml.get("target", "bus");
    if (!bus.equals("scsi")) {
      return bus;
    }
    return domain.all("devices/controller").stream()
        .filter(each ->
            each.get("type").equals(bus)
                && each.get("index").equals(xml.get("address", "controller")))
        .map(each -> each.get("model"))
        .findFirst()
        .orElse("");
  }
}
