package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the disks that a backup stores, and warns of those that it has to leave out.
 *
 * @param excluded the targets that the user has excluded
 */
record DiskSelection(Set<String> excluded, Consumer<String> warnings) {
  /** Whether the VM writes only to overlays that libvirt discards, and so never to its images. */
  boolean areAllTransient(Xml domain) {
    List<Xml> disks = included(domain);
    return !disks.isEmpty() && disks.stream().allMatch(disk -> disk.first("transient") != null);
  }

  /** The disks to store, given the live XML of a running VM or else its definition. */
  List<Xml> from(Xml domain) {
    List<Xml> selected = new ArrayList<>();
    for (Xml disk : included(domain)) {
      String obstacle = obstacle(disk, !domain.get("id").isEmpty());
      if (obstacle != null) {
        warnings.accept(target(disk) + " is not backed up: " + obstacle);
        continue;
      }
      if (disk.get("device").equals("lun")) {
        warnings.accept(
            target(disk)
                + " uses SCSI pass-through, which bypasses QEMU's block layer: it is read in"
                + " full, and guest writes during the backup can make the copy inconsistent");
      }
      selected.add(disk);
    }
    List<String> targets = VmDisk.elements(domain).stream().map(DiskSelection::target).toList();
    for (String each : excluded) {
      if (!targets.contains(each)) {
        warnings.accept(
            "cannot exclude " + each + ": the VM's disks are " + String.join(", ", targets));
      }
    }
    return selected;
  }

  private List<Xml> included(Xml domain) {
    return VmDisk.elements(domain).stream()
        .filter(disk -> !excluded.contains(target(disk)))
        .toList();
  }

  /** Why libvirt cannot export a disk; null if it can. */
  private static @Nullable String obstacle(Xml disk, boolean isRunning) {
    if (disk.first("shareable") != null) {
      // QEMU refuses the job, and libvirt 9.0 crashes when it does.
      return "it is shareable, so other VMs may write to it";
    }
    if (disk.get("type").equals("vhostuser")) {
      return "a vhost-user disk bypasses QEMU's block layer";
    }
    if (disk.get("type").equals("dir")) {
      return "it is a directory on the host";
    }
    if (isRunning) {
      return disk.first("transient") != null || disk.get("target", "bus").equals("sd")
          ? "libvirt can export a transient disk or an SD card only while the VM is off"
          : null;
    }
    if (disk.get("type").equals("vhostvdpa") || !disk.get("source", "fdgroup").isEmpty()) {
      return "its source can be opened only while the VM is running";
    }
    String path = disk.get("source", "file") + disk.get("source", "dev");
    return disk.get("source", "startupPolicy").equals("optional")
            && !path.isEmpty()
            && Files.notExists(Path.of(path))
        ? "it is optional, and " + path + " does not exist"
        : null;
  }

  private static String target(Xml disk) {
    return disk.get("target", "dev");
  }
}
