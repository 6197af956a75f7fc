package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.restore.Restore;
import io.intarsia.backup.restore.RestoreRequest;
import io.intarsia.backup.restore.Restored;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.take.BackupRequest;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.VmBackup;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Backs up a {@link ThrowawayVm} twice into a temporary store, restores it and compares the disk.
 */
record BackupTrial(ThrowawayVm vm, Virsh virsh, Directories directories) {
  private static final int CHUNK_BYTES = 64 << 10;
  private static final String IMAGE = "doctor";

  Finding run() {
    String step = "start a VM";
    try {
      vm.start();
      step = "create a temporary store";
      try (LibraryServices library =
          LocalServices.of(Libraries.create(vm.file("store"), CHUNK_BYTES))) {
        step = "back up the VM";
        backUp(library);
        step = "back up the VM's changes";
        vm.change();
        BackupResult.Disk second = backUp(library);
        step = "restore the VM";
        vm.destroy();
        if (!vm.hasDisk(restore(library))) {
          return Finding.failed(
              "the restored disk differs from the VM's", "please report this bug");
        }
        step = "start the restored VM";
        virsh.run("start", "--paused", vm.identity().uuid());
        return second.whyInFull() == null
            ? Finding.ok("a full and an incremental backup were restored byte for byte")
            : Finding.warning(
                "the restore was exact, but the second backup read the whole disk: "
                    + second.whyInFull(),
                "please report this bug");
      }
    } catch (IOException e) {
      DebugLog.failed("the trial backup", e);
      return Finding.failed(
          "cannot " + step + ": " + Probe.message(e),
          "if the cause is unclear, report a bug with this output");
    }
  }

  private BackupResult.Disk backUp(LibraryServices library) throws IOException {
    BackupRequest request =
        new BackupRequest(
            vm.identity(),
            "localhost",
            IMAGE,
            Set.of(),
            vm.file(""),
            BackupRequest.Tracking.BITMAPS,
            false,
            RateLimit.NONE,
            _ -> {});
    BackupResult result = new VmBackup(library, virsh, request, Progress.none()).run();
    if (result == null || result.error() != null) {
      throw new LibraryException(
          result == null ? "it was skipped" : Objects.requireNonNull(result.error()));
    }
    return result.disks().getFirst();
  }

  private Path restore(LibraryServices library) throws IOException {
    RestoreRequest.Copies copies = new RestoreRequest.Copies(vm.file("restored"));
    RestoreRequest request =
        new RestoreRequest(
            IMAGE,
            vm.identity().name(),
            null,
            Map.of(),
            copies,
            null,
            false,
            false,
            /* isOriginalGone= */ true,
            false);
    Restored restored =
        new Restore(library, virsh, directories.environment(), Progress.none()).run(request);
    return ((DiskSource.File) restored.disks().values().iterator().next()).path();
  }
}
