package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.util.Collection;
import java.util.List;

/** Detects disks that have changed targets since a backup, because a rollback matches by target. */
final class DiskLayout {
  private DiskLayout() {}

  /** Refuses if the serial number or source of a disk to be written had another target before. */
  static void requireSameTargets(Xml before, Xml now, Collection<String> written)
      throws LibraryException {
    for (Xml disk : now.all("devices/disk")) {
      String target = disk.get("target", "dev");
      List<String> oldTargets =
          before.all("devices/disk").stream()
              .filter(old -> isSameDisk(disk, old))
              .map(old -> old.get("target", "dev"))
              .toList();
      if (!oldTargets.isEmpty()
          && !oldTargets.contains(target)
          && (written.contains(target) || written.contains(oldTargets.getFirst()))) {
        throw new LibraryException(
            "disk %1$s was attached as %2$s when the backup was taken; reattach it as %2$s, or restore to a new VM with --copy instead of --replace"
                .formatted(target, oldTargets.getFirst()));
      }
    }
  }

  private static boolean isSameDisk(Xml a, Xml b) {
    List<String> ours = identity(a);
    List<String> theirs = identity(b);
    // Serial numbers decide, because files may have been renamed.
    int key = ours.getFirst().isEmpty() || theirs.getFirst().isEmpty() ? 1 : 0;
    return !ours.get(key).isEmpty() && ours.get(key).equals(theirs.get(key));
  }

  private static List<String> identity(Xml disk) {
    String volume = disk.get("source", "pool") + disk.get("source", "volume");
    return List.of(
        disk.text("serial"), disk.get("source", "file") + disk.get("source", "dev") + volume);
  }
}
