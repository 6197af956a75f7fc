package io.intarsia.backup.policy;

import io.intarsia.backup.take.Twins;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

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
    if (kept.daily() > 0) {
      ZoneId zone = ZoneId.of(Objects.requireNonNullElse(kept.timeZone(), "UTC"));
      List<Integer> spared = Twins.lastOfEachHost(library, image, zone);
      kept =
          kept.exempting(
              Stream.concat(kept.exempt().stream(), spared.stream()).distinct().sorted().toList());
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
