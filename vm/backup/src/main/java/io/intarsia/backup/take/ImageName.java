package io.intarsia.backup.take;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Chooses the image for a VM's backups. Retention there must never remove anything else. */
public final class ImageName {
  private static final int MAX_LENGTH = 160;
  private static final int UUID_DIGITS = 8;

  private ImageName() {}

  /** The VM's name, reduced to the characters that image names allow. */
  public static String plain(Vm vm) {
    return plain(vm.name());
  }

  /** Whether {@link #of} may choose an image for some VM with this name. */
  public static boolean isDefaultFor(String vm, String image) {
    return image.equals(vm)
        || image.matches(Pattern.quote(plain(vm)) + "(-[0-9a-f]{8}(-[0-9a-f-]{27})?)?");
  }

  private static String plain(String vm) {
    String name = vm.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[._-]+", "");
    return name.isEmpty() ? "vm" : name.substring(0, Math.min(name.length(), MAX_LENGTH));
  }

  /** The VM's name, followed by the start of its UUID if another image has that name. */
  public static String of(LibraryServices library, Vm vm) throws IOException {
    String plain = plain(vm);
    String own = plain + "-" + vm.uuid().substring(0, UUID_DIGITS);
    if (!LastBackup.versions(library, own).isEmpty()) {
      return holdsBackupsOf(vm, library, own) ? own : plain + "-" + vm.uuid();
    }
    return LastBackup.versions(library, plain).isEmpty() || holdsBackupsOf(vm, library, plain)
        ? plain
        : own;
  }

  /**
   * Refuses an image that the user has chosen for a VM, if it belongs to another VM.
   *
   * @param all the VMs of the host
   */
  public static void requireAvailable(LibraryServices library, String image, Vm vm, List<Vm> all)
      throws IOException {
    if (image.equals(of(library, vm))) {
      return;
    }
    if (all.stream().anyMatch(other -> !other.equals(vm) && other.is(image))) {
      throw refusal("'" + image + "' is another VM");
    }
    // A rebuilt VM may already share the image with its predecessor.
    boolean isInUse = holdsBackupsOf(vm, library, image);
    Predicate<Vm> isOther =
        other -> !other.uuid().equals(vm.uuid()) && !(isInUse && other.name().equals(vm.name()));
    LastBackup foreign = LastBackup.find(library, image, isOther, _ -> {});
    if (foreign != null) {
      Vm other = Vm.of(foreign.machine());
      throw refusal(
          "the image '%s' holds backups of another VM (%s, UUID %s)"
              .formatted(image, other.name(), other.uuid()));
    }
  }

  private static LibraryException refusal(String reason) {
    return new LibraryException(
        reason
            + ", so nothing was backed up. The second argument names the image for the backup; omit it or"
            + " choose another. To back up several VMs, run 'intarsia backup VM' for each, or use --all");
  }

  /**
   * A VM's backups share one copy of its definition, so a single lost pack can hide the UUID in all
   * of them. The backup list then decides, unless it names the image for several VMs.
   */
  private static boolean holdsBackupsOf(Vm vm, LibraryServices library, String image)
      throws IOException {
    List<VersionSummary> unreadable = new ArrayList<>();
    if (LastBackup.find(library, image, vm, unreadable::add) != null) {
      return true;
    }
    if (unreadable.stream()
        .noneMatch(each -> BackupDescription.isBackupOf(vm.name(), each.message()))) {
      return false;
    }
    List<BackupStatus> listed =
        StoredBackups.listBriefly(library.backups()).stream()
            .filter(each -> each.image().equals(image))
            .toList();
    return !listed.isEmpty()
        && listed.stream().allMatch(each -> each.uuid().equalsIgnoreCase(vm.uuid()));
  }
}
