package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.history.AutomaticVersion.Origin;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the records that maintain the {@linkplain AutomaticVersion hidden versions}. */
final class AutomaticRecords {
  private final Workspace workspace;
  private final Catalog catalog;
  private final Instant now;
  private final @Nullable Image image;
  private final List<VersionRecord> records = new ArrayList<>();

  /** How many live images each version backs, once the records are applied. */
  private final Map<VersionId, Integer> users = new HashMap<>();

  /** The new ids of the live images that the first records take over, by their old ones. */
  private final Map<Long, Long> successors = new HashMap<>();

  private int added;

  AutomaticRecords(Workspace workspace, Catalog catalog, Instant now) throws IOException {
    this.workspace = workspace;
    this.catalog = catalog;
    this.now = now.truncatedTo(ChronoUnit.MILLIS);
    this.image = catalog.image(AutomaticVersion.IMAGE);
    for (LiveEntry live : catalog.liveImages()) {
      LiveBase base = live.base();
      if (base != null) {
        users.merge(base.version(), 1, Integer::sum);
      }
    }
  }

  /** Starts with the records of a takeover, whose new live images then get the commits. */
  void beginWith(List<VersionRecord> takeover) throws IOException {
    for (VersionRecord record : takeover) {
      records.add(record);
      if (record.change() instanceof CatalogChange.LiveTakenOver taken) {
        successors.put(taken.id(), catalog.lastRecord() + records.size());
      }
    }
    for (LiveEntry live : successors.isEmpty() ? List.<LiveEntry>of() : catalog.liveImages()) {
      LiveBase base = live.base();
      if (base != null && successors.containsKey(live.id())) {
        users.merge(base.version(), 1, Integer::sum);
      }
    }
  }

  /** Makes a stored disk the base of a live image, and returns the version that holds it. */
  VersionId add(LiveEntry live, long bytes, int nextLayer, Fingerprint manifest, Instant cut)
      throws IOException {
    LiveBase base = live.base();
    AutomaticVersion last = base == null ? null : AutomaticVersion.of(catalog, base.version());
    VersionSizes sizes = new VersionSizes(bytes, 0, 0, 0, 0, 0);
    VersionId id;
    CatalogChange change;
    // After a takeover, two live images share a version.
    if (last != null
        && last.version().present()
        && users.getOrDefault(last.version().id(), 0) == 1) {
      id = last.version().id();
      change = new CatalogChange.VersionReplaced(id, manifest.toBytes(), sizes, List.of());
    } else {
      Origin origin = last != null ? last.origin() : origin(live);
      long imageId = image == null ? catalog.nextImageId() : image.id();
      id = new VersionId(imageId, catalog.nextVersionNumber(imageId) + added++);
      change =
          new CatalogChange.VersionAdded(
              id,
              AutomaticVersion.IMAGE,
              AutomaticVersion.IMAGE,
              manifest.toBytes(),
              now,
              origin == null ? null : origin.message(),
              origin == null ? null : origin.version(),
              sizes,
              "raw",
              List.of(),
              List.of());
      if (base != null) {
        users.merge(base.version(), -1, Integer::sum);
      }
    }
    records.add(VersionRecord.of(change, List.of(AutomaticVersion.note(cut))));
    LiveBase next = new LiveBase(id, manifest.toBytes(), 0);
    Long successor = successors.get(live.id());
    records.add(
        VersionRecord.of(
            successor == null
                ? new CatalogChange.LiveRebased(live.id(), next, nextLayer)
                : new CatalogChange.LiveRebased(successor, next, 0)));
    return id;
  }

  private @Nullable Origin origin(LiveEntry live) throws IOException {
    LiveBase base = live.base();
    if (base == null) {
      return null;
    }
    int disks =
        StoredImage.of(workspace.objects(), Fingerprint.read(base.manifest(), 0)).disks().size();
    return new Origin(base.version(), base.disk(), disks, live.firstLayer() > 0);
  }

  /** Returns the records, followed by the removals of the hidden versions that back nothing. */
  List<VersionRecord> finish() throws IOException {
    if (image != null) {
      for (Version version : catalog.newestVersions(image.id(), Integer.MAX_VALUE)) {
        if (users.getOrDefault(version.id(), 0) == 0) {
          records.add(VersionRecord.of(new CatalogChange.VersionRemoved(version.id(), now)));
        }
      }
    }
    return records;
  }

  /** Releases the hidden versions that live images have given up, in any release. */
  static void removeUnused(Workspace workspace) throws IOException {
    boolean hasUnused =
        workspace.read(catalog ->
            catalog.image(AutomaticVersion.IMAGE) != null
                && !new AutomaticRecords(workspace, catalog, Instant.EPOCH).finish().isEmpty());
    if (hasUnused) {
      workspace.commitAll(
          null, catalog -> new AutomaticRecords(workspace, catalog, workspace.now()).finish());
    }
  }
}
