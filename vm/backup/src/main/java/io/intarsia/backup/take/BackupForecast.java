package io.intarsia.backup.take;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.catalog.Gap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a backup of a VM would find now. It runs the backup's own checks, and changes nothing.
 *
 * @param encrypted the targets of the disks to store that QEMU decrypts
 * @param hasDisks whether there is any disk to store
 */
public record BackupForecast(List<Gap> gaps, List<String> encrypted, boolean hasDisks) {
  /**
   * @throws LibraryException if any store would refuse the backup
   */
  public static BackupForecast of(Virsh virsh, Vm vm, List<String> excluded) throws IOException {
    List<Gap> gaps = new ArrayList<>();
    BackupScope scope = new BackupScope(vm.name(), Set.copyOf(excluded), gaps::add, _ -> {});
    VmSurvey survey = VmSurvey.of(virsh, vm, /* mayTaint= */ false);
    PendingRollback.requireNone(survey.state());
    DiskSelection selection = DiskSelection.of(virsh, vm, survey, scope);
    if (!selection.disks().isEmpty()) {
      Directories directories = new Directories(virsh.uri(), System.getenv());
      Firmware.variables(selection.state(), directories, scope);
      new DeviceFiles(virsh, directories, scope).read(selection.state(), survey.definition());
    }
    return new BackupForecast(gaps, selection.encrypted(), !selection.disks().isEmpty());
  }
}
