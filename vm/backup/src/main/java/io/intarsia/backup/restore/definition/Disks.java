package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Points the stored disks to their new sources, and keeps or drops the others. */
final class Disks {
  /** Elements that describe a disk's old location. */
  private static final List<String> SOURCE_ELEMENTS =
      List.of("source", "backingStore", "auth", "encryption", "mirror", "privateData");

  private static final String RECONNECT_SECONDS = "60";

  private Disks() {}

  static void rewrite(Xml domain, Definition.Storage storage, HostAccess access) {
    Map<String, DiskSource> remaining = new TreeMap<>(storage.disks());
    for (Xml disk : domain.all("devices/disk")) {
      DiskSource source = remaining.remove(disk.get("target", "dev"));
      Path medium = storage.media().get(disk.get("target", "dev"));
      if (source != null) {
        stored(disk, source, storage, access);
      } else if (medium != null && isDrive(disk)) {
        omit(disk);
        disk.add("source").set("file", medium.toString());
        access.note(name(disk) + " was restored to " + medium);
      } else if (!disk.all("source").stream().allMatch(Disks::isEmpty)
          && !keepsSource(disk, access)) {
        omit(disk);
      }
    }
    // A hot-plugged disk may be in the backup, but not in the persistent definition.
    Xml devices = domain.first("devices");
    for (Map.Entry<String, DiskSource> each : remaining.entrySet()) {
      devices = devices == null ? domain.add("devices") : devices;
      Xml disk = devices.add("disk").set("device", "disk");
      disk.add("target").set("dev", each.getKey()); // libvirt derives the bus from the name
      stored(disk, each.getValue(), storage, access);
      access.note(name(disk) + " was added: it is in the backup, but not in the definition");
    }
  }

  private static boolean isEmpty(Xml source) {
    return HostAccess.hostResource(source).isEmpty() && source.get("protocol").isEmpty();
  }

  private static void stored(
      Xml disk, DiskSource source, Definition.Storage storage, HostAccess access) {
    Xml encryption = storage.encryption().get(disk.get("target", "dev"));
    if (encryption == null && disk.tree().anyMatch(each -> each.name().equals("encryption"))) {
      access.note(name(disk) + " was encrypted by the original host, but is restored unencrypted");
    }
    SOURCE_ELEMENTS.forEach(name -> disk.all(name).forEach(Xml::remove));
    disk.all("shareable").forEach(Xml::remove);

    if (disk.get("device").equals("lun")) {
      disk.set("device", "disk").unset("sgio", "rawio");
      access.note(name(disk) + " used SCSI pass-through, but is restored as an emulated disk");
    }
    if (disk.first("driver") == null) {
      disk.add("driver");
    }
    String format = source instanceof DiskSource.File ? "qcow2" : "raw";
    disk.all("driver").forEach(driver -> driver.set("name", "qemu").set("type", format));
    switch (source) {
      case DiskSource.File file -> {
        Xml element = disk.set("type", "file").add("source").set("file", file.path().toString());
        if (encryption != null) {
          element.add(encryption);
        }
      }
      case DiskSource.Live live -> {
        for (String setting : removeFileSettings(disk)) {
          access.note("omitted (requires --copy): the setting '" + setting + "' of " + name(disk));
        }
        Xml nbd = disk.set("type", "network").add("source");
        nbd.set("protocol", "nbd").set("name", live.export());
        nbd.add("host").set("transport", "unix").set("socket", live.socket().toString());
        nbd.add("reconnect").set("delay", RECONNECT_SECONDS); // libvirt before 9.2 ignores it
        // The VM then pauses while its server is away, instead of getting I/O errors.
        disk.all("driver")
            .forEach(driver -> driver.set("error_policy", "stop").set("rerror_policy", "stop"));
      }
    }
  }

  /**
   * Removes the settings that libvirt accepts only for files or for qcow2, and returns their names.
   */
  private static List<String> removeFileSettings(Xml disk) {
    List<String> names = new ArrayList<>();
    for (String path : List.of("transient", "driver/metadata_cache")) {
      for (Xml setting : disk.all(path)) {
        names.add(setting.name());
        setting.remove();
      }
    }
    if (disk.get("driver", "discard_no_unref").equals("on")) {
      names.add("discard_no_unref");
    }
    disk.all("driver").forEach(driver -> driver.unset("discard_no_unref"));
    return names;
  }

  /** Whether a disk that was not stored keeps its source. */
  private static boolean keepsSource(Xml disk, HostAccess access) {
    String file = disk.get("type").equals("file") ? disk.get("source", "file") : "";
    if (!file.isEmpty() && HostAccess.isMissing(file)) {
      access.note(
          name(disk)
              + (isDrive(disk) ? " is empty: " : " is omitted: ")
              + file
              + " does not exist");
      return false;
    }
    String what = name(disk) + " " + HostAccess.hostResource(disk);
    if (disk.first("readonly") == null && !disk.get("device").equals("cdrom")) {
      return access.allowsExclusive(what + ", which is not in the backup");
    }
    boolean isOneFile =
        !file.isEmpty()
            && disk.get("driver", "type").equals("raw")
            && disk.all("driver").size() == 1
            && disk.tree().filter(each -> each.name().equals("source")).count() == 1;
    return isOneFile ? access.allowsReading(name(disk), file) : access.allowsPrivileged(what);
  }

  private static void omit(Xml disk) {
    if (isDrive(disk)) {
      SOURCE_ELEMENTS.forEach(name -> disk.all(name).forEach(Xml::remove));
      removeFileSettings(disk);
      disk.set("type", "file").all("driver").forEach(driver -> driver.set("type", "raw"));
    } else {
      disk.remove();
    }
  }

  private static boolean isDrive(Xml disk) {
    return List.of("cdrom", "floppy").contains(disk.get("device"));
  }

  private static String name(Xml disk) {
    return (disk.get("device").equals("cdrom") ? "CD-ROM " : "disk ") + disk.get("target", "dev");
  }
}
