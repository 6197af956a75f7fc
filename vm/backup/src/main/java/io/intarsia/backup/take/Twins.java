package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.PushVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Separates the backups of two running VMs with one UUID. One backup from another host may mean a
 * migration. But a VM whose QEMU process is older than that backup has not moved, so that backup is
 * of a copy. The VM that finds this out keeps the image.
 *
 * @param process that of the VM on this host; empty if it is off
 */
public record Twins(LibraryServices library, Vm vm, String host, String process) {
  /** The copy, as the backup list knows it. */
  public static Vm copyOf(Vm vm) {
    byte[] seed = ("copy of " + vm.uuid()).getBytes(StandardCharsets.UTF_8);
    return new Vm(UUID.nameUUIDFromBytes(seed).toString(), vm.name());
  }

  public static String imageOfCopy(Vm vm) {
    return ImageName.plain(vm) + "-copy-" + vm.uuid().substring(0, 8);
  }

  /** Whether the VM on this host has been found to be the copy. */
  public boolean isCopy() throws IOException {
    LastBackup last = process.isEmpty() ? null : LastBackup.find(library, imageOfCopy(vm), vm);
    return last != null && last.machine().origin().process().equals(process);
  }

  /** The error for the copy, unless the other VM has had no backup since the copy's last one. */
  public @Nullable String conflict(String image) throws IOException {
    LastBackup own = LastBackup.find(library, imageOfCopy(vm), vm);
    LastBackup other = LastBackup.find(library, image, vm);
    return own == null || other == null || created(other).isBefore(created(own))
        ? null
        : ("a VM with the same UUID is running on host %s, so this one is backed up separately, in"
                + " '%s'; undefine one of them, or give one a new UUID")
            .formatted(other.machine().origin().host(), imageOfCopy(vm));
  }

  private static Instant created(LastBackup backup) {
    return Instant.parse(backup.version().summary().created());
  }

  /** Moves the backups that a copy has added to this VM's image into the copy's own. */
  public void separate(String image, Progress progress) throws IOException {
    for (LastBackup backup : ofCopy(image).reversed()) {
      List<VersionSummary> present = LastBackup.versions(library, imageOfCopy(vm));
      new PushVersion(library.transfer(), library.transfer(), Progress.none())
          .sharing(present.isEmpty() ? null : Instant.parse(present.getFirst().created()))
          .run(backup.reference(), imageOfCopy(vm));
      library.remove(backup.reference(), false);
      progress.note(
          "%s is of another running VM with the same UUID, on host %s, and was moved to '%s'"
              .formatted(backup.reference(), backup.machine().origin().host(), imageOfCopy(vm)));
    }
  }

  /**
   * The versions that a daily rule would replace with another host's backup of the same day, which
   * may yet prove to be of a copy. Each is released when that backup is removed.
   */
  public static List<Integer> lastOfEachHost(LibraryServices library, String image, ZoneId zone)
      throws IOException {
    List<Integer> spared = new ArrayList<>();
    Map<LocalDate, List<VersionSummary>> days =
        LastBackup.versions(library, image).stream()
            .collect(
                Collectors.groupingBy(
                    each -> LocalDate.ofInstant(Instant.parse(each.created()), zone)));
    for (List<VersionSummary> day : days.values()) {
      List<StoredMachine.Origin> later = new ArrayList<>();
      for (VersionSummary version : day.size() > 1 ? day : List.<VersionSummary>of()) {
        LastBackup backup = LastBackup.read(library, version, _ -> true, _ -> {});
        StoredMachine.Origin origin = backup == null ? null : backup.machine().origin();
        if (origin != null
            && later.stream()
                .noneMatch(other -> OtherHost.isSame(origin, other.host(), other.hostId()))) {
          if (!later.isEmpty()) {
            spared.add(version.version());
          }
          later.add(origin);
        }
      }
    }
    return spared;
  }

  /** The backups from elsewhere since the last one of this process, newest first. */
  private List<LastBackup> ofCopy(String image) throws IOException {
    List<LastBackup> foreign = new ArrayList<>();
    for (VersionSummary version :
        process.isEmpty() ? List.<VersionSummary>of() : LastBackup.versions(library, image)) {
      LastBackup backup = LastBackup.read(library, version, other -> other.is(vm.uuid()), _ -> {});
      if (backup == null) {
        continue;
      }
      StoredMachine.Origin origin = backup.machine().origin();
      if (origin.process().equals(process)) {
        return foreign;
      }
      if (!origin.process().isEmpty() || !OtherHost.isSame(origin.host(), host)) {
        foreign.add(backup);
      }
    }
    return List.of();
  }
}
