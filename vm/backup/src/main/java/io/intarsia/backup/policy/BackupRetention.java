package io.intarsia.backup.policy;

import io.intarsia.library.Library;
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
      Library library, String image, Retention policy, Progress warnings) throws IOException {
    Retention kept = policy.withGrace();
    if (kept.equals(Retention.NOTHING)) {
      return List.of();
    }
    RemoveResult removal = library.removeAllBut(image, kept, false);
    removal.warnings().forEach(warnings::note);
    return removal.versions();
  }
}
