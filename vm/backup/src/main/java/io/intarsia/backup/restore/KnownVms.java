package io.intarsia.backup.restore;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.backup.take.ImageName;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches a library for the VMs that a name may refer to. The stored definitions decide, because
 * the backup list is not copied when versions are pushed to another store.
 *
 * @param word the name or UUID of a VM, or the name of an image
 * @param lastDay versions after this day in UTC are ignored; null for no limit
 */
record KnownVms(
    LibraryServices library, String word, @Nullable LocalDate lastDay, Consumer<String> warnings) {

  /** How far back to look in an image that probably holds the VM. */
  private static final int MAX_VERSIONS = 30;

  /**
   * All matching VMs, and possibly others.
   *
   * @param everywhere whether to read all images even if the backup list names the VM's
   */
  List<KnownVm> search(boolean everywhere) throws IOException {
    List<BackupStatus> list = StoredBackups.listBriefly(library.backups());
    List<String> uuids =
        list.stream()
            .filter(vm ->
                vm.vm().equals(word) || vm.uuid().equalsIgnoreCase(word) || vm.image().equals(word))
            .map(BackupStatus::uuid)
            .toList();
    List<KnownVm> found = new ArrayList<>();
    for (ImageSummary image : library.list()) {
      List<BackupStatus> listed = list.stream().filter(vm -> isIn(vm, image)).toList();
      if (ImageName.isDefaultFor(word, image.name())
          || listed.stream().anyMatch(vm -> uuids.contains(vm.uuid()))) {
        found.addAll(read(image, listed, true));
      } else if (everywhere || uuids.isEmpty()) {
        found.addAll(read(image, listed, false));
      }
    }
    return found;
  }

  private static boolean isIn(BackupStatus vm, ImageSummary image) {
    BackupStatus.GoodBackup good = vm.lastGood();
    return image.name().equals(good == null ? vm.image() : good.image());
  }

  /** The VMs in an image. Of an unlikely image, only the newest version is read. */
  private List<KnownVm> read(ImageSummary image, List<BackupStatus> listed, boolean isLikely)
      throws IOException {
    List<VersionSummary> versions =
        library.versions(image.name()).stream().filter(this::isInRange).toList();
    List<KnownVm> found = new ArrayList<>();
    VersionSummary unreadable = null;
    boolean isMirror = library.isMirror();
    for (VersionSummary version :
        versions.reversed().stream().limit(isLikely ? MAX_VERSIONS : 1).toList()) {
      if (isMirror && listed.size() <= 1 && found.stream().anyMatch(vm -> vm.matches(word))) {
        break; // each older version would take several downloads
      }
      Xml domain;
      try {
        domain = definition(version);
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        if (isMirror
            && isLikely
            && !(e instanceof StoreException || e instanceof DamagedVersionException)) {
          throw e; // an outage or an archived pack, not damage
        }
        unreadable = unreadable == null ? version : unreadable;
        continue;
      }
      String uuid = domain == null ? "" : domain.text("uuid");
      if (domain != null && found.stream().noneMatch(vm -> vm.uuid().equals(uuid))) {
        found.add(
            new KnownVm(
                domain.text("name"),
                uuid,
                Identity.originalOf(domain),
                listed.stream()
                    .filter(vm -> vm.uuid().equals(uuid))
                    .map(BackupStatus::host)
                    .findFirst()
                    .orElse(null),
                image.name(),
                image.id(),
                version.version(),
                Instant.parse(versions.getFirst().created()),
                Instant.parse(version.created()),
                found.size()));
      }
    }
    if (isLikely && found.isEmpty() && unreadable != null) {
      warnings.accept(
          "%s@%d may be a newer backup of this VM, but cannot be read; run 'intarsia verify'"
              .formatted(image.name(), unreadable.version()));
    }
    return found;
  }

  private boolean isInRange(VersionSummary version) {
    return lastDay == null
        || !LocalDate.ofInstant(Instant.parse(version.created()), ZoneOffset.UTC).isAfter(lastDay);
  }

  /** Null if the version is not a backup of a VM, or is a safety backup that was not named. */
  private @Nullable Xml definition(VersionSummary version) throws IOException {
    ImageReference reference = new ImageReference(version.image(), version.version());
    StoredMachine machine = StoredMachine.of(library, library.show(reference));
    Xml domain = machine == null ? null : Xml.parse(machine.definition());
    return domain == null || (PendingRollback.of(domain) != null && !version.image().equals(word))
        ? null
        : domain;
  }
}
