package io.intarsia.library.checkin;

import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.MapDifference;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;

/**
 * Finds the best base for checking in a live image. An automatic commit lists no files, so a
 * check-in on top of it would read them all. The version that preceded it does list them.
 */
public record ListedBase(Workspace workspace) {
  /** Returns the same disk. If its base is an automatic commit, the result has an earlier one. */
  public ChangedDisk of(ChangedDisk changed) throws IOException {
    if (changed.base() == null) {
      return changed;
    }
    Catalog catalog = workspace.catalog();
    Fingerprint id = Fingerprint.parse(changed.base());
    AutomaticVersion automatic = AutomaticVersion.of(catalog, id);
    if (automatic == null) {
      return changed;
    }
    AutomaticVersion.Origin origin = automatic.origin();
    if (origin == null) {
      return new ChangedDisk(changed.disk(), null, 0, changed.changes());
    }
    Version version = catalog.version(origin.version());
    if (version == null || !version.present()) {
      return changed;
    }
    Fingerprint earlier = Fingerprint.read(version.manifest(), 0);
    try {
      ChangedRanges all = changes(changed, map(id, 0), map(earlier, origin.disk()));
      return new ChangedDisk(changed.disk(), earlier.toHex(), origin.disk(), all);
    } catch (StoreException e) {
      DebugLog.ignored("cannot compare an automatic commit with its origin", e);
      return changed;
    }
  }

  private BlockMap map(Fingerprint manifest, int disk) throws IOException {
    return StoredImage.of(workspace.objects(), manifest)
        .disk("the version " + manifest.toHex(), disk)
        .manifest()
        .blockMap(workspace.objects());
  }

  private static ChangedRanges changes(ChangedDisk changed, BlockMap base, BlockMap earlier)
      throws IOException {
    long size = changed.disk().size();
    RangeCollector all = new RangeCollector();
    all.add(new MapDifference(base, earlier).ranges(0, base.diskSize()));
    if (earlier.diskSize() < size) {
      all.add(earlier.diskSize(), size);
    }
    ChangedRanges recent = changed.changes();
    for (long from = recent.nextChanged(0); from < size; ) {
      long to = recent.nextSame(from);
      all.add(from, to);
      from = recent.nextChanged(to);
    }
    return ChangedRanges.of(all.list(), size);
  }
}
