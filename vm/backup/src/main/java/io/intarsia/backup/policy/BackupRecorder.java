package io.intarsia.backup.policy;

import io.intarsia.backup.policy.BackupOutcome.Kind;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Twins;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Records the outcomes of backups in the store's backup list. */
public final class BackupRecorder {
  private BackupRecorder() {}

  /** A VM that is gone, or that has no disk, gets no entry. */
  public static void record(LibraryServices library, BackupOutcome outcome, long millis)
      throws IOException {
    if (outcome.kind() == Kind.GONE
        || (outcome.kind() == Kind.SKIPPED
            && outcome.warnings().isEmpty()
            && outcome.gaps().isEmpty())) {
      return;
    }
    BackupResult result = outcome.result();
    List<BackupResult.Disk> disks = result == null ? List.of() : result.disks();
    List<String> warnings = new ArrayList<>(outcome.warnings());
    if (result != null) {
      warnings.removeAll(result.listingWarnings()); // the list derives them from the version
    }
    // A copy that shares its UUID must not change the state of the original.
    Vm vm = outcome.vm();
    String uuid =
        outcome.image().equals(Twins.imageOfCopy(vm)) ? Twins.copyOf(vm).uuid() : vm.uuid();
    library
        .backups()
        .report(
            new BackupAttempt(
                outcome.vm().name(),
                uuid,
                outcome.host(),
                outcome.image().isEmpty() ? ImageName.of(library, outcome.vm()) : outcome.image(),
                result == null ? null : result.version().version(),
                outcome.error(),
                warnings,
                result == null ? null : result.consistency().key(),
                millis,
                disks.stream().mapToLong(BackupResult.Disk::readBytes).sum(),
                outcome.gaps().stream().filter(gap -> !gap.accepted()).toList()));
  }

  /** Monitoring would miss a backup that is not recorded, so that is a failure. */
  public static BackupOutcome notRecorded(BackupOutcome outcome, IOException cause) {
    return outcome.kind() == Kind.BACKED_UP
        ? outcome.withError(
            "the backup was stored, but its status was not recorded: "
                + BackupRunner.message(cause))
        : outcome;
  }
}
