package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The newest version of an image that is a backup of a VM. */
record LastBackup(VersionDetails version, StoredMachine machine) {
  /** How far to look back past versions that are not backups of this VM. */
  private static final int MAX_VERSIONS = 30;

  /** The newest versions of an image, newest first; empty if there is no such image. */
  static List<VersionSummary> versions(LibraryServices library, String image) throws IOException {
    try {
      return library.newestVersions(image, MAX_VERSIONS);
    } catch (NoSuchVersionException e) {
      return List.of();
    }
  }

  /** Finds it; null if the image has none. */
  static @Nullable LastBackup find(LibraryServices library, String image, Vm vm)
      throws IOException {
    return find(library, image, vm, _ -> {});
  }

  /** Also passes on the newer versions that cannot be read. */
  static @Nullable LastBackup find(
      LibraryServices library, String image, Vm vm, Consumer<VersionSummary> unreadable)
      throws IOException {
    return find(library, image, other -> other.uuid().equals(vm.uuid()), unreadable);
  }

  /** The newest backup of any VM that is wanted; null if there is none. */
  static @Nullable LastBackup find(
      LibraryServices library,
      String image,
      Predicate<Vm> isWanted,
      Consumer<VersionSummary> unreadable)
      throws IOException {
    for (VersionSummary each : versions(library, image)) {
      LastBackup backup = read(library, each, isWanted, unreadable);
      if (backup != null) {
        return backup;
      }
    }
    return null;
  }

  /** Null unless the version is a readable backup of a VM that is wanted. */
  static @Nullable LastBackup read(
      LibraryServices library,
      VersionSummary summary,
      Predicate<Vm> isWanted,
      Consumer<VersionSummary> unreadable)
      throws IOException {
    String image = summary.image();
    try {
      VersionDetails version = library.show(new ImageReference(image, summary.version()));
      StoredMachine machine = StoredMachine.of(library, version);
      if (machine != null && isWanted.test(Vm.of(machine))) {
        return new LastBackup(version, machine);
      }
    } catch (NoSuchVersionException e) {
      // It has just been removed.
    } catch (IOException e) {
      DebugLog.ignored("cannot read an earlier backup", e);
      // Damage in an old backup must not stop the next one. An unreachable store does.
      library.image(image);
      unreadable.accept(summary);
    }
    return null;
  }

  ImageReference reference() {
    return new ImageReference(version.summary().image(), version.summary().version());
  }

  /** The index of a disk in the version, or -1. */
  int index(VmDisk disk) {
    return machine.disks().stream().map(StoredMachine.Disk::target).toList().indexOf(disk.target());
  }

  long sizeBytes(VmDisk disk) {
    return version.disks().get(index(disk)).virtualBytes();
  }

  DiskPlan.Previous previous(VmDisk disk) {
    return new DiskPlan.Previous(
        reference().toString(),
        version.summary().lost() > 0,
        machine.checkpoint(),
        index(disk) < 0 ? null : machine.disks().get(index(disk)));
  }

  boolean hasDirtyBitmaps() {
    return machine.disks().stream().anyMatch(disk -> !disk.dirtyBitmap().isEmpty());
  }
}
