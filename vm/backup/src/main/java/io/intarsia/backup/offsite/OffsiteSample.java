package io.intarsia.backup.offsite;

import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.VersionSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Chooses the off-site copies to verify, so that every VM and every version is eventually verified.
 */
final class OffsiteSample {
  private OffsiteSample() {}

  /** A share of the VMs, those verified longest ago first, plus all whose last check failed. */
  static List<BackupStatus> vms(List<BackupStatus> all, double percent) {
    long share = (long) Math.ceil(all.size() * percent / 100);
    List<BackupStatus> due = new ArrayList<>();
    for (BackupStatus vm :
        all.stream().sorted(Comparator.comparing(OffsiteSample::verified)).toList()) {
      BackupCheck last = vm.offsiteVerified();
      if ((last != null && last.outcome() == Outcome.FAILED) || share-- > 0) {
        due.add(vm);
      }
    }
    return due;
  }

  /** A check that a wrong clock dated in the future counts as none. */
  private static Instant verified(BackupStatus vm) {
    BackupCheck last = vm.offsiteVerified();
    return last == null || last.time().isAfter(now(vm)) ? Instant.MIN : last.time();
  }

  /** The time on the clock that dates the backups. */
  static Instant now(BackupStatus vm) {
    return Objects.requireNonNullElseGet(vm.listed(), Instant::now);
  }

  /** The newest copy, and the one before the oldest that the VM's last check read. */
  static List<VersionSummary> versions(BackupStatus vm, List<VersionSummary> copies) {
    if (copies.size() < 2) {
      return copies;
    }
    BackupCheck last = vm.offsiteVerified();
    List<VersionSummary> older =
        copies.subList(0, copies.size() - 1).stream()
            .sorted(Comparator.comparingInt(VersionSummary::version).reversed())
            .toList();
    VersionSummary next =
        older.stream()
            .filter(each -> last == null || each.version() < last.version())
            .findFirst()
            .orElse(older.getFirst());
    return List.of(next, copies.getLast());
  }
}
