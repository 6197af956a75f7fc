package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.AccessChanged;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.ImageDescribed;
import io.intarsia.catalog.CatalogChange.ImageLabeled;
import io.intarsia.catalog.CatalogChange.ImageLocked;
import io.intarsia.catalog.CatalogChange.ImageRenamed;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveDiscarded;
import io.intarsia.catalog.CatalogChange.LiveGrouped;
import io.intarsia.catalog.CatalogChange.LiveRebased;
import io.intarsia.catalog.CatalogChange.LiveResized;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.CatalogChange.LossAccepted;
import io.intarsia.catalog.CatalogChange.OwnerChanged;
import io.intarsia.catalog.CatalogChange.RecordLost;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.CatalogChange.VersionProtected;
import io.intarsia.catalog.CatalogChange.VersionRemoved;
import io.intarsia.catalog.CatalogChange.VersionReplaced;
import io.intarsia.catalog.CatalogChange.VersionUndeleted;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record applicable after an earlier one was lost. Each record was valid when it was
 * written, so whatever it presupposes is what the lost record did.
 *
 * @param number the record that is about to be applied
 * @param time when that record was written
 */
record LossInference(Database database, long number, Instant time) {
  private static final String UNKNOWN_OWNER = "(unknown)";

  /** Establishes what a change presupposes. Returns what to apply, or null if nothing is left. */
  @Nullable CatalogChange prepare(CatalogChange change) throws CatalogException {
    return switch (change) {
      case VersionAdded added -> prepareAddition(added);
      case VersionReplaced replaced -> {
        ensureVersion(replaced.id(), replaced.manifest(), replaced.sizes().virtualBytes());
        yield change;
      }
      case VersionRemoved(VersionId id, _) -> {
        if (!ensurePresent(id)) {
          yield null;
        }
        infer(new VersionProtected(id, false));
        yield change;
      }
      case VersionUndeleted(VersionId id) -> {
        ensurePresent(id);
        yield null;
      }
      case VersionProtected(VersionId id, _) -> ensurePresent(id) ? change : null;
      case DefaultSet(long image, Long version, _, _, _) -> {
        ensureImage(image);
        yield version == null || ensurePresent(new VersionId(image, version))
            ? change
            : DefaultSet.of(image, null);
      }
      case ImageRenamed(long image, String name) -> {
        ensureImage(image);
        ensureName(image, name);
        yield null;
      }
      case ImageLocked locked -> on(locked.imageId(), change);
      case AccessChanged changed -> on(changed.imageId(), change);
      case OwnerChanged changed -> on(changed.imageId(), change);
      case ImageDescribed described -> on(described.imageId(), change);
      case ImageLabeled labeled -> on(labeled.imageId(), change);
      case CatalogChange.OptionsSaved saved -> on(saved.imageId(), change);
      case CatalogChange.AttemptRecorded recorded -> on(recorded.imageId(), change);
      case LiveCreated created -> {
        vacateLiveName(created.name());
        ensureBase(created.base(), created.virtualBytes());
        yield change;
      }
      case LiveRebased rebased -> {
        LiveEntry live = live(rebased.id());
        if (live != null) {
          ensureBase(rebased.base(), live.virtualBytes());
        }
        yield live == null ? null : change;
      }
      case LiveGrouped(List<Long> ids) -> {
        List<Long> known = LiveRows.select(database, "").stream().map(LiveEntry::id).toList();
        yield new LiveGrouped(ids.stream().filter(known::contains).toList());
      }
      case LiveResized(long id, _) -> live(id) == null ? null : change;
      case LiveDiscarded(long id) -> live(id) == null ? null : change;
      case LiveTakenOver _, CatalogChange.StatusChanged _, RecordLost _, LossAccepted _ -> change;
    };
  }

  private void infer(CatalogChange change) throws CatalogException {
    new ChangeApplier(database).perform(number, change);
  }

  private CatalogChange on(long image, CatalogChange change) throws CatalogException {
    ensureImage(image);
    return change;
  }

  private VersionAdded prepareAddition(VersionAdded added) throws CatalogException {
    VersionId id = added.id();
    if (id.number() > 1 && id.imageId() < new ChangeApplier(database).nextImageId()) {
      ensureImage(id.imageId()); // the author of this version need not own the image
    }
    ensureName(id.imageId(), added.imageName());
    VersionId parent = added.derivedFrom();
    return new VersionAdded(
        id,
        added.imageName(),
        added.owner(),
        added.manifest(),
        added.created(),
        added.message(),
        parent == null || Versions.find(database, parent) == null ? null : parent,
        added.sizes(),
        added.sourceFormat(),
        added.fileSystems(),
        added.access(),
        added.status());
  }

  private void ensureImage(long id) throws CatalogException {
    if (Images.row(database, id) == null) {
      Images.insert(database, new ImageRow(id, unusedName(id), UNKNOWN_OWNER, time, false));
    }
  }

  /** Takes a name from any other image, and gives it to this one if that exists. */
  private void ensureName(long id, String name) throws CatalogException {
    Image holder = image(name);
    if (holder != null && holder.id() == id) {
      return;
    }
    if (holder != null) {
      infer(new ImageRenamed(holder.id(), unusedName(holder.id())));
    }
    if (Images.row(database, id) != null) {
      infer(new ImageRenamed(id, name));
    }
  }

  private String unusedName(long id) throws CatalogException {
    String name = "lost-" + id;
    while (image(name) != null) {
      name += "-0";
    }
    return name;
  }

  private @Nullable Image image(String name) throws CatalogException {
    return Images.selectOne(database, "WHERE i.name = ?", Sealed.lookUp(Images.NAME, name));
  }

  /** Undeletes a version if necessary; false if the version is unknown. */
  private boolean ensurePresent(VersionId id) throws CatalogException {
    Version version = Versions.find(database, id);
    if (version != null && !version.present()) {
      infer(new VersionUndeleted(id));
    }
    return version != null;
  }

  /** Makes a version present with this manifest, even if its own record is the lost one. */
  private void ensureVersion(VersionId id, byte[] manifest, long virtualBytes)
      throws CatalogException {
    if (!ensurePresent(id)) {
      ensureImage(id.imageId());
      VersionSizes sizes = new VersionSizes(virtualBytes, 0, 0, 0, 0, 0);
      Versions.insert(
          database,
          new Version(id, manifest, time, null, null, sizes, "raw", number, number, null));
    }
    Version version = Objects.requireNonNull(Versions.find(database, id));
    if (!Arrays.equals(version.manifest(), manifest)) {
      infer(new VersionReplaced(id, manifest, version.sizes(), FileSystems.of(database, id)));
    }
  }

  private void ensureBase(@Nullable LiveBase base, long virtualBytes) throws CatalogException {
    if (base != null) {
      ensureVersion(base.version(), base.manifest(), virtualBytes);
    }
  }

  private @Nullable LiveEntry live(long id) throws CatalogException {
    List<LiveEntry> found = LiveRows.select(database, "WHERE id = ?", id);
    return found.isEmpty() ? null : found.getFirst();
  }

  /** A live image's name becomes free only when it is discarded. */
  private void vacateLiveName(String name) throws CatalogException {
    for (LiveEntry old :
        LiveRows.select(database, "WHERE name = ?", Sealed.lookUp(LiveRows.NAME, name))) {
      infer(new LiveDiscarded(old.id()));
    }
  }
}
