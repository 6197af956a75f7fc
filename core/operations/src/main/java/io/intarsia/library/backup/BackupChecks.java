package io.intarsia.library.backup;

import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Records checks in the backup list. Versions that the list does not name are ignored. */
record BackupChecks(Workspace workspace) {
  /** A result that the user merely reports requires write permission. */
  void record(String image, BackupCheck check, boolean isReported) throws IOException {
    for (BackupEntry entry : entries()) {
      BackupView view = new BackupView(workspace.permissions(), workspace.catalog());
      VersionId version = new VersionId(entry.imageId(), check.version());
      if (view.image(entry).name().equals(image)
          && (isOffsiteVerification(check)
              || made(entry).stream().anyMatch(made -> made.version().equals(version)))
          && (!isReported || view.mayReplace(entry))) {
        record(entry, check);
        if (check.kind() == BackupCheck.Kind.OFFSITE && check.outcome() == Outcome.PASSED) {
          new PushedCopies(workspace).add(entry.imageId(), check);
        }
      }
    }
  }

  /** Records a complete verification for each VM's newest backup from before its start. */
  void recordAll(List<List<String>> damages, Instant start) throws IOException {
    List<String> lost = damages.stream().flatMap(List::stream).toList();
    Outcome others = damages.isEmpty() ? Outcome.PASSED : Outcome.UNKNOWN;
    for (BackupEntry entry : entries()) {
      String image =
          new BackupView(workspace.permissions(), workspace.catalog()).image(entry).name();
      for (BackupEntry.Made made : made(entry)) {
        int number = (int) made.version().number();
        if (!made.time().isAfter(start) && isPresent(entry, number)) {
          Outcome outcome = lost.contains(image + "@" + number) ? Outcome.FAILED : others;
          record(
              entry, new BackupCheck(BackupCheck.Kind.VERIFIED, number, start, outcome, "", null));
          break;
        }
      }
    }
  }

  private List<BackupEntry> entries() throws IOException {
    List<BackupEntry> all = workspace.isWritable() ? new BackupFiles(workspace).all() : List.of();
    return all.stream().filter(entry -> entry.imageId() != 0).toList();
  }

  private void record(BackupEntry entry, BackupCheck check) throws IOException {
    BackupFiles files = new BackupFiles(workspace);
    AtomicBoolean isRecorded = new AtomicBoolean();
    files.changeChecks(
        entry.uuid(),
        check.kind(),
        checks -> {
          for (StoredCheck stored : List.copyOf(checks)) {
            BackupCheck old = stored.check();
            if (old.kind() == check.kind() && stored.belongsTo(entry)) {
              // Neither an inconclusive check nor that of an older backup may hide a failure.
              if ((old.outcome() == Outcome.FAILED && check.outcome() == Outcome.UNKNOWN)
                  || (!isOffsiteVerification(check)
                      && isNewer(entry, old.version(), check.version()))) {
                return;
              }
              checks.remove(stored);
            }
          }
          checks.add(new StoredCheck(entry.uuid(), entry.imageId(), check));
          isRecorded.set(true);
        });
    if (check.output() != null && isRecorded.get()) {
      files.setBootOutput(entry, List.of(new BootOutput.Stored(check.time(), check.output())));
    }
  }

  private List<BackupEntry.Made> made(BackupEntry entry) throws IOException {
    return ReceivedBackups.addedTo(entry, workspace.catalog());
  }

  /** Whether a backup is present, and is newer than another. */
  private boolean isNewer(BackupEntry entry, int number, int other) throws IOException {
    List<VersionId> newestFirst = made(entry).stream().map(BackupEntry.Made::version).toList();
    int index = newestFirst.indexOf(new VersionId(entry.imageId(), number));
    return index >= 0
        && index < newestFirst.indexOf(new VersionId(entry.imageId(), other))
        && isPresent(entry, number);
  }

  private static boolean isOffsiteVerification(BackupCheck check) {
    return check.kind() == BackupCheck.Kind.OFFSITE_VERIFIED;
  }

  private boolean isPresent(BackupEntry entry, int number) throws IOException {
    Version version = workspace.catalog().version(new VersionId(entry.imageId(), number));
    return version != null && version.present();
  }
}
