package io.intarsia.backup.take;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.SafetyImage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The backup that precedes a rollback. Its own image keeps it out of the VM's retention. */
public final class SafetyBackup {
  private SafetyBackup() {}

  /** The image for a VM's safety backups. It need not exist. */
  public static String image(LibraryServices library, Vm vm) throws IOException {
    String stem = ImageName.plain(vm).replaceFirst("(.{120}).+", "$1");
    return ImageName.of(library, new Vm(vm.uuid(), stem + SafetyImage.SUFFIX));
  }

  /** Backs up some disks, unless the rollback with this ID already has. Returns {@code NAME@V}. */
  public static String take(
      LibraryServices library, Virsh virsh, Vm vm, String id, List<String> disks, Progress progress)
      throws IOException {
    String image = image(library, vm);
    LastBackup last = LastBackup.find(library, image, vm);
    Xml record = last == null ? null : PendingRollback.of(Xml.parse(last.machine().definition()));
    if (last != null && record != null && record.get("id").equals(id)) {
      return last.reference().toString();
    }
    Set<String> others = new HashSet<>();
    VmDisk.elements(Xml.parse(virsh.run("dumpxml", vm.uuid())))
        .forEach(disk -> others.add(disk.get("target", "dev")));
    disks.forEach(others::remove);
    // With BITMAPS, the backup of a stopped VM leaves its checkpoints alone.
    BackupRequest request =
        new BackupRequest(
            vm,
            virsh.run("hostname"),
            image,
            others,
            null,
            BackupRequest.Tracking.BITMAPS,
            false,
            RateLimit.NONE,
            _ -> {},
            true,
            "",
            Set.of(),
            false,
            _ -> {}); // the rollback writes to nothing else
    BackupResult result = new VmBackup(library, virsh, request, progress).run();
    if (result == null || result.error() != null) {
      throw new LibraryException(
          "cannot back up the current disks before replacing them: "
              + (result == null ? "the backup did not run" : result.error()));
    }
    return image + "@" + result.version().version();
  }
}
