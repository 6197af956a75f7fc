package io.intarsia.library.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatus.Run;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Saves the status of the mirror that a store has just been restored from. It never fails. */
public record RestoredMirror(Workspace workspace, String destination) {
  /** Must run before the store changes. The mirror's age is that of its last record. */
  public void record(boolean isComplete) {
    try {
      Catalog catalog = workspace.catalog();
      long last = catalog.lastRecord();
      RecordAuthor author = catalog.author(last);
      if (author != null) {
        Run run =
            isComplete
                ? new Run(author.at(), Result.OK, "")
                : new Run(Instant.now(), Result.FAILED, "the mirror is incomplete");
        MirrorStatus status =
            new MirrorStatus(destination, isComplete ? author.at() : null, run, null, 0, List.of());
        MirrorStatuses statuses = new MirrorStatuses(workspace);
        statuses.save(status, MirrorContents.upTo(workspace, last), statuses.dataKey());
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot save the status of the restored mirror", e);
    }
  }

  /** What the verification of the download found to be damaged is damaged in the mirror too. */
  public void excludeDamaged() {
    try {
      MirrorStatuses statuses = new MirrorStatuses(workspace);
      MirrorStatuses.Entry entry = statuses.find(destination);
      if (entry != null && entry.contents() != null) {
        DamageMarks marks = KnownDamage.of(workspace);
        statuses.save(
            entry.status(), entry.contents().filter(id -> marks.lost(id) == 0), entry.dataKey());
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot save the status of the restored mirror", e);
    }
  }
}
