package io.intarsia.command.lifecycle;

import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.mirror.MirrorStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which destinations a backup has been copied to, as far as this store has recorded it. */
public record OffsiteCopies(List<MirrorStatus> mirrors) {
  /** The mirrors that have been updated since a time. */
  public List<String> mirrorsSince(Instant time) {
    Instant second = time.truncatedTo(ChronoUnit.SECONDS);
    return mirrors.stream()
        .filter(mirror -> mirror.updated() != null && !mirror.updated().isBefore(second))
        .map(MirrorStatus::destination)
        .toList();
  }

  /**
   * A VM's newest backup in another store or in a mirror; null if there is none.
   *
   * @param runs its attempts
   */
  public @Nullable BackupCheck newest(BackupStatus vm, List<BackupRun> runs) {
    BackupCheck newest = vm.check(BackupCheck.Kind.OFFSITE);
    for (BackupRun run : runs) {
      if (run.version() > 0 && (newest == null || run.time().isAfter(newest.time()))) {
        String where = String.join(", ", mirrorsSince(run.time()));
        if (!where.isEmpty()) {
          newest =
              new BackupCheck(
                  BackupCheck.Kind.OFFSITE,
                  run.version(),
                  run.time(),
                  BackupCheck.Outcome.PASSED,
                  where,
                  null);
        }
      }
    }
    return newest;
  }
}
