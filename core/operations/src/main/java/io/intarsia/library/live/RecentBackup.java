package io.intarsia.library.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.Version;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.view.AttachedDisks;
import io.intarsia.library.view.ImageView;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the backup that has read a live image since its last commit. It has stored most of the
 * uncommitted writes already, but split by files, so their fingerprints would not find them.
 */
record RecentBackup(Workspace workspace, Quarantine quarantine) {
  /** Null if there is none, and in a cluster, where comparing would cost downloads. */
  @Nullable ImageView of(LiveRecord live) throws IOException {
    if (workspace.location().host() != null) {
      return null;
    }
    for (VersionFinder.Found found : workspace.read(catalog -> newerVersions(catalog, live))) {
      try {
        int disk = AttachedDisks.diskOfLiveImage(workspace, found.manifest(), live.name());
        if (disk >= 0 && !quarantine.isDamaged(found.manifest().toHex())) {
          return StoredImage.of(workspace.objects(), found.manifest())
              .disk(found.name(), disk)
              .open(found.name(), workspace.store().reader());
        }
      } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
        DebugLog.ignored("cannot read a backup", e);
      }
    }
    return null;
  }

  /** The default versions that were added after the live image got its base, newest first. */
  private List<VersionFinder.Found> newerVersions(Catalog catalog, LiveRecord live)
      throws IOException {
    LiveBase base = StoredLiveRecords.requirePresent(workspace.permissions(), catalog, live).base();
    Version version = base == null ? null : catalog.version(base.version());
    long since = version == null ? 0 : version.manifestRecordNumber();
    return VersionFinder.readable(workspace.readable(catalog), true).stream()
        .filter(found -> found.version().manifestRecordNumber() > since)
        .sorted(Comparator.comparingLong(found -> -found.version().manifestRecordNumber()))
        .toList();
  }
}
