package io.intarsia.backup.take;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an image holds for a VM's next backup to build on.
 *
 * @param last the newest backup that can be read
 * @param unreadable the newest version, such as {@code web@20}, among those after it that cannot
 */
record BackupHistory(@Nullable LastBackup last, @Nullable String unreadable) {
  static BackupHistory read(LibraryServices library, String image, Vm vm) throws IOException {
    List<VersionSummary> unreadable = new ArrayList<>();
    LastBackup last = LastBackup.find(library, image, vm, unreadable::add);
    return new BackupHistory(
        last, unreadable.isEmpty() ? null : image + "@" + unreadable.getFirst().version());
  }

  /** Null only before the first backup. */
  DiskPlan.@Nullable Previous previous(VmDisk disk) {
    if (unreadable != null) {
      return new DiskPlan.Previous(unreadable, true, "", null);
    }
    return last == null ? null : last.previous(disk);
  }
}
