package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a stopped VM that belongs to another host. Its disks here are either a stale copy that
 * a migration left behind, or shared and in use there.
 */
public final class OtherHost {
  private static final String WARNING =
      "skipped: the VM is off here, and its newest backup came from host ";

  private OtherHost() {}

  /** Whether the host that the backup list names for a VM has skipped it as another host's. */
  public static boolean isDisowned(BackupStatus vm) {
    return vm.warnings().stream().anyMatch(warning -> warning.startsWith(WARNING));
  }

  /** The warning with which a stopped VM is skipped; null if it is to be backed up. */
  public static @Nullable String warning(LibraryServices library, BackupRequest request)
      throws IOException {
    String other =
        request.adopt() ? null : of(library, request.image(), request.vm(), request.host());
    return other == null
        ? null
        : WARNING
            + other
            + ", so its disks here may be stale or in use there. If the VM has moved here, start it"
            + " or run 'intarsia backup "
            + request.vm().uuid()
            + " --adopt' once; otherwise undefine it here";
  }

  /** The host that took the VM's newest backup; null if that is this host, or unknown. */
  public static @Nullable String of(LibraryServices library, String image, Vm vm, String host)
      throws IOException {
    String last = lastHost(library, image, vm, host);
    return last.isEmpty() || isSame(last, host) ? null : last;
  }

  /**
   * The backup list also knows backups that are unreadable or in another image, such as those of a
   * renamed VM. It lags behind if a job was killed. After a failed attempt it names the host of
   * that attempt, which need not own the VM. That host counts only if the newest backup is
   * unreadable, and only as a reason to skip the VM here.
   */
  private static String lastHost(LibraryServices library, String image, Vm vm, String here)
      throws IOException {
    List<VersionSummary> unreadable = new ArrayList<>();
    LastBackup last = LastBackup.find(library, image, vm, unreadable::add);
    String stored = last == null ? "" : last.machine().origin().host();
    for (BackupStatus listed : StoredBackups.listBriefly(library.backups())) {
      GoodBackup good = listed.lastGood();
      if (!listed.uuid().equalsIgnoreCase(vm.uuid())) {
        continue;
      }
      if (listed.failed()) {
        if (!unreadable.isEmpty() && !isSame(listed.host(), here)) {
          return listed.host();
        }
        continue;
      }
      if (good != null) {
        return last != null
                && !stored.isEmpty()
                && isCurrent(last.version().summary(), good, unreadable)
            ? stored
            : listed.host();
      }
      if (!unreadable.isEmpty()) {
        return listed.host();
      }
    }
    return stored;
  }

  /** The hosts that took the readable backups in a VM's image. */
  public static List<String> origins(LibraryServices library, Vm vm) throws IOException {
    String image = ImageName.of(library, vm);
    if (LastBackup.versions(library, image).isEmpty()) {
      return List.of();
    }
    Set<String> hosts = new HashSet<>();
    for (VersionSummary each : library.versions(image)) {
      LastBackup backup = LastBackup.read(library, each, _ -> true, _ -> {});
      if (backup != null) {
        hosts.add(backup.machine().origin().host());
      }
    }
    return List.copyOf(hosts);
  }

  /** Whether the newest readable backup is the listed one, or is newer. */
  private static boolean isCurrent(
      VersionSummary version, GoodBackup good, List<VersionSummary> unreadable) {
    return version.image().equals(good.image())
        && unreadable.stream().noneMatch(each -> each.version() == good.version())
        && version.lost() == 0;
  }

  /** The host of the VM's newest backup in an image; null if that is this one, or unknown. */
  public static @Nullable String ofNewest(
      LibraryServices library, String image, StoredMachine backup, String host) throws IOException {
    LastBackup newest = LastBackup.find(library, image, Vm.of(backup));
    StoredMachine.Origin origin = (newest == null ? backup : newest.machine()).origin();
    return isSame(origin, host, HostFacts.id()) ? null : origin.host();
  }

  /** Compares as much as both sides know. */
  static boolean isSame(StoredMachine.Origin origin, String host, String id) {
    return (origin.host().isEmpty() || host.isEmpty() || isSame(origin.host(), host))
        && (origin.hostId().isEmpty() || id.isEmpty() || origin.hostId().equals(id));
  }

  /** libvirt reports a host's name with its domain only while the resolver knows that. */
  public static boolean isSame(String a, String b) {
    String first = a.toLowerCase(Locale.ROOT);
    String second = b.toLowerCase(Locale.ROOT);
    return first.equals(second) || first.startsWith(second + ".") || second.startsWith(first + ".");
  }
}
