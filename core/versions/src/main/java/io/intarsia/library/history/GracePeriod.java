package io.intarsia.library.history;

import io.intarsia.bytes.file.LowSpace;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The backups that unattended retention has just removed. gc keeps them until someone has had a day
 * to notice, unless the store is short of space. Specified in docs/internals/formats/record.md.
 */
record GracePeriod(Workspace workspace) {
  /** Marks the record of such a removal. */
  static final String NOTE = "grace";

  private static final Duration LENGTH = Duration.ofHours(48);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /** The length in backups, which applies if the clock has jumped since the removal. */
  private static final int BACKUPS = 2;

  /** Ends the search for removals where the records' times cannot. */
  private static final int MAX_BACKUPS_SEARCHED = 100;

  /** The removed versions whose period has not ended. */
  List<Version> recent(Catalog catalog) throws IOException {
    Instant now = workspace.now();
    List<Version> recent = new ArrayList<>();
    Set<VersionId> decided = new HashSet<>();
    Map<Long, Integer> backupsSince = new HashMap<>();
    int maxBackups = 0;
    for (long number = catalog.lastRecord(); number > 0; number--) {
      VersionRecord entry = new RemovedVersions(workspace).record(catalog, number);
      RecordAuthor author = entry.author();
      if (author == null) {
        break; // written before there were grace periods
      }
      Duration age = Duration.between(author.at(), now);
      boolean hasJumped =
          age.plus(MAX_CLOCK_SKEW).isNegative() || age.compareTo(Timeline.MONTH) > 0;
      boolean isYoung = !hasJumped && age.compareTo(LENGTH) < 0;
      if (!isYoung && maxBackups > (hasJumped ? MAX_BACKUPS_SEARCHED : BACKUPS)) {
        break;
      }
      decided.addAll(RemovedVersions.purged(entry));
      if (entry.change() instanceof CatalogChange.VersionAdded added) {
        maxBackups =
            Math.max(maxBackups, backupsSince.merge(added.id().imageId(), 1, Integer::sum));
      } else if (entry.change() instanceof CatalogChange.VersionRemoved(var id, _)) {
        boolean isRecent =
            hasJumped ? backupsSince.getOrDefault(id.imageId(), 0) < BACKUPS : isYoung;
        boolean isKept = decided.add(id) && isRecent && entry.notes().contains(NOTE);
        Version version = isKept ? catalog.version(id) : null;
        if (version != null && !version.present()) {
          recent.add(version);
        }
      }
    }
    return recent;
  }

  /** Whether the disk is nearly full, or lacks the space for two more backups like the latest. */
  boolean isShortOfSpace(Catalog catalog, List<Version> recent) throws IOException {
    if (workspace.location().host() != null) {
      return false; // the size of a cluster's bucket is unknown
    }
    long nightlyBytes = 0;
    for (long id : recent.stream().map(each -> each.id().imageId()).distinct().toList()) {
      Image image = catalog.image(id);
      Long newest = image == null ? null : image.newestVersion();
      Version latest = newest == null ? null : catalog.version(new VersionId(id, newest));
      nightlyBytes += latest == null ? 0 : latest.sizes().storedBytes();
    }
    FileStore disk = Files.getFileStore(workspace.directory());
    long freeBytes = disk.getUsableSpace();
    return LowSpace.isLow(freeBytes, disk.getTotalSpace()) || freeBytes < BACKUPS * nightlyBytes;
  }
}
