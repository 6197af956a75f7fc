package io.intarsia.backup.take;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What the user wants in a VM's backup, and where to report what is left out.
 *
 * @param excluded the names of the disks and files that the user has excluded
 */
record BackupScope(String vm, Set<String> excluded, Consumer<Gap> gaps, Consumer<String> notices) {
  boolean includes(String name) {
    return !excluded.contains(name);
  }

  void diskLeftOut(String name, String why) {
    gap(GapKind.BACKUP_DISK, name, name + " is not backed up: " + why);
  }

  void fileLeftOut(String name, String reason) {
    gap(GapKind.BACKUP_FILE, name, reason);
  }

  void gap(GapKind kind, String name, String reason) {
    if (includes(name)) {
      gaps.accept(
          Gap.of(kind, vm, null, name, reason)
              .acceptedBy("--exclude " + ShellQuoting.of(vm + ":" + name)));
    }
  }
}
