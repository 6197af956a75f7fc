package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.catalog.GapKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The disks that a backup stores.
 *
 * @param state the XML that describes them: that of a running VM, or else its definition
 */
record DiskSelection(Xml state, List<Xml> disks) {
  /** Every other disk of the VM is either excluded or reported to the scope. */
  static DiskSelection of(Virsh virsh, Vm vm, VmSurvey survey, BackupScope scope)
      throws IOException {
    // If the VM never writes to its images, they are read as if it were off.
    boolean isUntouched =
        survey.isRunning()
            && areAllTransient(included(survey.state(), scope))
            && virsh.lists(vm.uuid(), "--persistent");
    Xml state = isUntouched ? survey.definition() : survey.state();
    List<Xml> disks = new ArrayList<>();
    for (Xml disk : included(state, scope)) {
      if (accepts(disk, !state.get("id").isEmpty(), scope)) {
        disks.add(disk);
      }
    }
    for (Xml disk : included(survey.definition(), scope)) {
      if (VmDisk.elements(state).stream().noneMatch(each -> isSame(each, disk))
          && !isAbsent(disk, scope)) {
        scope.diskLeftOut(target(disk), "it will not be attached until the VM's next start");
      }
    }
    survey.foreign().forEach(scope::diskLeftOut);
    for (String each : scope.excluded()) {
      if (!survey.diskNames().contains(each) && !StoredMachine.EXCLUDABLE_FILES.contains(each)) {
        String known = String.join(", ", survey.diskNames());
        scope.notices().accept("cannot exclude " + each + ": the VM's disks are " + known);
      }
    }
    return new DiskSelection(state, disks);
  }

  /** The targets of the disks that QEMU decrypts. */
  List<String> encrypted() {
    return disks.stream()
        .filter(disk -> VmDisk.isEncrypted(disk))
        .map(DiskSelection::target)
        .toList();
  }

  private static boolean areAllTransient(List<Xml> disks) {
    return !disks.isEmpty() && disks.stream().allMatch(disk -> disk.first("transient") != null);
  }

  private static List<Xml> included(Xml domain, BackupScope scope) {
    return VmDisk.elements(domain).stream().filter(disk -> scope.includes(target(disk))).toList();
  }

  private static boolean accepts(Xml disk, boolean isRunning, BackupScope scope) {
    if (!isRunning && isAbsent(disk, scope)) {
      return false;
    }
    String obstacle = obstacle(disk, isRunning);
    if (obstacle != null) {
      scope.diskLeftOut(target(disk), obstacle);
    } else if (isRunning && disk.get("device").equals("lun") && disk.first("readonly") == null) {
      scope.gap(
          GapKind.BACKUP_DISK,
          target(disk),
          "the copy of %s may be inconsistent: SCSI pass-through lets the running guest write to it during the backup"
              .formatted(target(disk)));
    }
    return obstacle == null;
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
    return disk.get("type").equals("vhostvdpa") || !disk.get("source", "fdgroup").isEmpty()
        ? "its source can be opened only while the VM is running"
        : null;
  }

  /** An optional disk that does not exist has no data to lose. */
  private static boolean isAbsent(Xml disk, BackupScope scope) {
    String path = disk.get("source", "file") + disk.get("source", "dev");
    boolean isAbsent =
        disk.get("source", "startupPolicy").equals("optional")
            && !path.isEmpty()
            && Files.notExists(Path.of(path));
    if (isAbsent) {
      scope
          .notices()
          .accept(
              target(disk) + " is not backed up: it is optional, and " + path + " does not exist");
    }
    return isAbsent;
  }

  /** A disk may be configured under another name for the next start. */
  private static boolean isSame(Xml one, Xml other) {
    return target(one).equals(target(other))
        || PersistentDefinition.source(one).equals(PersistentDefinition.source(other));
  }

  private static String target(Xml disk) {
    return disk.get("target", "dev");
  }
}
