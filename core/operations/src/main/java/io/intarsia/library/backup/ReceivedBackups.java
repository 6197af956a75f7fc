package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupEntry.Made;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** A push or pull adds backups without reporting them, so the backup list finds them itself. */
final class ReceivedBackups {
  private ReceivedBackups() {}

  /** The backups of an entry, preceded by any newer ones that came from another store. */
  static List<Made> addedTo(BackupEntry entry, Catalog catalog) throws IOException {
    List<VersionId> reported = entry.made().stream().map(Made::version).toList();
    long imageId = reported.isEmpty() ? entry.imageId() : reported.getFirst().imageId();
    if (catalog.newestVersions(imageId, 1).stream()
        .allMatch(each -> reported.contains(each.id()))) {
      return entry.made();
    }
    List<Made> made = new ArrayList<>();
    for (Version version : catalog.newestVersions(imageId, BackupEntry.MAX_MADE)) {
      if (reported.contains(version.id())) {
        break;
      }
      RecordAuthor arrival = catalog.author(version.recordNumber());
      if (arrival != null
          && !version.wasCheckedInAt(arrival.at())
          && BackupDescription.isBackupOf(entry.vm(), version.message())) {
        made.add(new Made(version.id(), version.created().truncatedTo(ChronoUnit.SECONDS)));
      }
    }
    made.addAll(entry.made());
    return made;
  }
}
