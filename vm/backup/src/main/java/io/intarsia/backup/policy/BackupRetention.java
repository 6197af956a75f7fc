package io.intarsia.backup.policy;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.List;

/** Removes a VM's old backups after a new one has been stored. */
public final class BackupRetention {
  private BackupRetention() {}

  /** Returns the versions that were removed. */
  public static List<Integer> apply(
      LibraryServices library, String image, BackupTask task, Progress warnings)
      throws IOException {
    Retention kept = task.retention().withGrace();
    if (kept.equals(Retention.NOTHING)) {
      return List.of();
    }
    Integer days = task.manualDays();
    RemoveResult removal =
        days == null
            ? library.removeAllBut(image, kept, false)
            : JobRetention.apply(library, image, kept, days);
    removal.warnings().forEach(warnings::note);
    return removal.versions();
  }
}
