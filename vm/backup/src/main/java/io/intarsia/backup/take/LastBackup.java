package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.Library;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest version of an image that is a backup of a VM. */
record LastBackup(VersionDetails version, StoredMachine machine) {
  /** Versions that were made otherwise may stand before it. */
  private static final int MAX_VERSIONS = 30;

  /** The versions of an image; none where there is no such image. */
  static List<VersionSummary> versions(Library library, String image) throws IOException {
    try {
      return library.versions(image);
    } catch (NoSuchVersionException e) {
      return List.of();
    }
  }

  /** Finds it; null where the image has none. */
  static @Nullable LastBackup find(Library library, String image, Vm vm) throws IOException {
    for (VersionSummary each :
        versions(library, image).reversed().stream().limit(MAX_VERSIONS).toList()) {
      try {
        VersionDetails version = library.show(new ImageReference(image, each.version()));
        StoredMachine machine = StoredMachine.of(library, version);
        if (machine != null && Xml.parse(machine.definition()).text("uuid").equals(vm.uuid())) {
          return new LastBackup(version, machine);
        }
      } catch (IOException e) {
        // Damage in an old backup must not stop the next one. A store that is away does.
        library.image(image);
      }
    }
    return null;
  }

  ImageReference reference() {
    return new ImageReference(version.summary().image(), version.summary().version());
  }

  /** The number of a disk in the version, or -1. */
  int number(VmDisk disk) {
    return machine.disks().stream().map(StoredMachine.Disk::target).toList().indexOf(disk.target());
  }

  long sizeBytes(VmDisk disk) {
    return version.disks().get(number(disk)).virtualBytes();
  }

  /**
   * Why the checkpoint does not tell what changed on a disk since; null where it does.
   *
   * @param hasCheckpoint whether libvirt still knows it
   */
  @Nullable String whyNot(VmDisk disk, boolean hasCheckpoint) throws IOException {
    if (number(disk) < 0) {
      return reference() + " does not have it";
    }
    StoredMachine.Disk stored = machine.disks().get(number(disk));
    if (!stored.source().equals(disk.source())) {
      return "it was replaced or moved after " + reference();
    }
    if (!stored.inCheckpoint()) {
      return reference() + " left no checkpoint on it";
    }
    if (!hasCheckpoint) {
      return "libvirt does not have the checkpoint of " + reference();
    }
    return version.summary().lost() > 0 ? reference() + " is damaged" : null;
  }
}
