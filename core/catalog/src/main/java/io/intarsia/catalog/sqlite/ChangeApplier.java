package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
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
import io.intarsia.catalog.ChangeRefusedException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.catalog.VersionStatus;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies changes inside a transaction, which the caller rolls back if one is refused. */
record ChangeApplier(Database database) {
  long lastRecord() throws CatalogException {
    try (Rows rows = database.query("SELECT last_record, row_check FROM applied WHERE id = 1")) {
      if (!rows.next()) {
        return 0;
      }
      long number = rows.integer(1);
      rows.requireCheck(2, CanonicalRow.applied(number));
      return number;
    }
  }

  void apply(long recordNumber, CatalogChange change, @Nullable RecordAuthor author)
      throws CatalogException {
    if (author != null) {
      Schema.CURRENT.migrate(database, Schema.DETAILS);
      Authors.insert(database, recordNumber, author);
    }
    Instant time = author == null ? Instant.EPOCH : author.at();
    CatalogChange applicable =
        LostRecords.exist(database)
            ? new LossInference(database, recordNumber, time).prepare(change)
            : change;
    if (applicable != null) {
      perform(recordNumber, applicable);
    }
    database.updateOne(
        """
        INSERT INTO applied VALUES (1, ?, ?)
        ON CONFLICT (id) DO UPDATE SET last_record = excluded.last_record,
          row_check = excluded.row_check\
        """,
        recordNumber,
        database.check(CanonicalRow.applied(recordNumber)));
  }

  /** Makes a change, or refuses it if it contradicts the catalog. */
  void perform(long recordNumber, CatalogChange change) throws CatalogException {
    switch (change) {
      case VersionAdded added -> add(recordNumber, added);
      case VersionReplaced replaced -> replace(recordNumber, replaced);
      case VersionRemoved removed -> remove(removed);
      case VersionUndeleted undeleted -> undelete(undeleted.id());
      case VersionProtected changed -> protect(changed);
      case ImageRenamed renamed -> rename(renamed);
      case DefaultSet set -> setDefault(set);
      case CatalogChange.StatusChanged changed -> changeStatuses(changed.statuses());
      case CatalogChange.AttemptRecorded recorded ->
          AttemptRows.put(
              database, requireImage(recorded.imageId()).id(), recordNumber, recorded.attempt());
      case CatalogChange.OptionsSaved saved ->
          OptionRows.put(database, requireImage(saved.imageId()).id(), saved.options());
      case ImageLocked locked -> lock(locked);
      case AccessChanged access ->
          DetailRows.grant(database, prepareDetails(access.imageId()), access.grants());
      case OwnerChanged changed ->
          Images.update(database, requireImage(changed.imageId()).withOwner(changed.owner()));
      case ImageDescribed described ->
          DetailRows.describe(
              database, prepareDetails(described.imageId()), described.description());
      case ImageLabeled labeled ->
          DetailRows.label(database, prepareDetails(labeled.imageId()), labeled.labels());
      case LiveCreated created -> createLive(recordNumber, created);
      case LiveTakenOver taken -> takeOverLive(recordNumber, taken);
      case LiveRebased rebased -> rebaseLive(rebased);
      case LiveGrouped grouped -> groupLive(recordNumber, grouped);
      case LiveResized resized -> resizeLive(resized);
      case LiveDiscarded discarded -> discardLive(discarded.id());
      case RecordLost _ -> LostRecords.insert(database, recordNumber);
      case LossAccepted accepted -> LostRecords.accept(database, accepted.records());
    }
  }

  long nextImageId() throws CatalogException {
    return database.number("SELECT COALESCE(MAX(id), 0) + 1 FROM image")
        + LostRecords.imageIdsToSkip(database);
  }

  private void add(long recordNumber, VersionAdded added) throws CatalogException {
    VersionId id = added.id();
    boolean isNew = requireImageFor(added);
    if (Versions.find(database, id) != null) {
      throw refused("duplicate version " + added.imageName() + "@" + id.number());
    }
    if (added.derivedFrom() != null && Versions.find(database, added.derivedFrom()) == null) {
      throw refused("the parent version of " + added.imageName() + " does not exist");
    }
    Version version =
        new Version(
            id,
            added.manifest(),
            added.created(),
            added.message(),
            added.derivedFrom(),
            added.sizes(),
            added.sourceFormat(),
            recordNumber,
            recordNumber,
            null);
    Versions.insert(database, version);
    FileSystems.replace(database, id, added.fileSystems());
    if (added.hasStatus()) {
      StatusRows.change(database, new VersionStatus.Entry(id, added.status()));
    }
    if (isNew && !added.access().isEmpty()) {
      DetailRows.grant(database, prepareDetails(id.imageId()), added.access());
    }
  }

  /** Creates the image if necessary, and returns whether it is new. */
  private boolean requireImageFor(VersionAdded added) throws CatalogException {
    long imageId = added.id().imageId();
    ImageRow image = Images.row(database, imageId);
    if (image == null) {
      if (imageId != nextImageId() && !LostRecords.exist(database)) {
        throw refused("image ID " + imageId + " is out of sequence");
      }
      requireFree(added.imageName());
      Images.insert(
          database,
          new ImageRow(imageId, added.imageName(), added.owner(), added.created(), false));
      return true;
    }
    if (!image.name().equals(added.imageName())) {
      throw refused(
          "image " + imageId + " is named " + image.name() + ", not " + added.imageName());
    }
    return false;
  }

  private void replace(long recordNumber, VersionReplaced replaced) throws CatalogException {
    Version old = requirePresent(replaced.id());
    write(old, replaced.manifest(), replaced.sizes(), recordNumber, null);
    FileSystems.replace(database, old.id(), replaced.fileSystems());
  }

  private void remove(VersionRemoved removed) throws CatalogException {
    Version old = requirePresent(removed.id());
    ImageDetails details = DetailRows.select(database, old.id().imageId()).get(old.id().imageId());
    if (details != null && details.isProtected(old.id().number())) {
      throw refused(
          "version " + old.id().number() + " of image " + old.id().imageId() + " is protected");
    }
    write(old, old.manifest(), old.sizes(), old.manifestRecordNumber(), removed.at());
    if (Images.isChosenDefault(database, old.id())) {
      Images.clearDefault(database, old.id().imageId());
    }
  }

  private void protect(VersionProtected changed) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.PROTECTION);
    DetailRows.protect(database, requirePresent(changed.id()).id(), changed.isProtected());
  }

  private void undelete(VersionId id) throws CatalogException {
    Version old = Versions.find(database, id);
    if (old == null || old.present()) {
      throw refused("no removed version " + id.number() + " to undelete in image " + id.imageId());
    }
    write(old, old.manifest(), old.sizes(), old.manifestRecordNumber(), null);
  }

  private void write(
      Version old,
      byte[] manifest,
      VersionSizes sizes,
      long manifestRecordNumber,
      @Nullable Instant removedAt)
      throws CatalogException {
    Versions.update(
        database,
        new Version(
            old.id(),
            manifest,
            old.created(),
            old.message(),
            old.derivedFrom(),
            sizes,
            old.sourceFormat(),
            old.recordNumber(),
            manifestRecordNumber,
            removedAt));
  }

  private void rename(ImageRenamed renamed) throws CatalogException {
    ImageRow image = requireImage(renamed.imageId());
    requireFree(renamed.newName());
    Images.update(database, image.withName(renamed.newName()));
  }

  private void lock(ImageLocked locked) throws CatalogException {
    Images.update(database, requireImage(locked.imageId()).withLocked(locked.locked()));
    if (locked.lock() != null || Schema.hasDetails(database)) {
      DetailRows.lock(database, prepareDetails(locked.imageId()), locked.lock());
    }
  }

  /** Returns the id of an image whose details are about to change. */
  private long prepareDetails(long imageId) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.DETAILS);
    return requireImage(imageId).id();
  }

  private void setDefault(DefaultSet set) throws CatalogException {
    requireImage(set.imageId());
    Long number = set.number();
    if (number == null) {
      Images.clearDefault(database, set.imageId());
    } else {
      Images.setDefault(database, requirePresent(new VersionId(set.imageId(), number)).id());
      DetailRows.setPinAutomatic(database, set.imageId(), set.isAutomatic());
    }
    changeStatuses(set.statuses());
  }

  private void changeStatuses(List<VersionStatus.Entry> changes) throws CatalogException {
    for (VersionStatus.Entry change : changes) {
      if (Versions.find(database, change.id()) != null) {
        StatusRows.change(database, change);
      } else if (!LostRecords.exist(database)) {
        throw refused("a status belongs to an unknown version of image " + change.id().imageId());
      }
    }
  }

  private void createLive(long recordNumber, LiveCreated created) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.LIVE_IMAGES);
    requireFreeLive(created.name());
    LiveBase base = created.base();
    if (base != null) {
      requireManifest(base);
    }
    LiveRows.insert(
        database,
        new LiveEntry(
            recordNumber,
            created.name(),
            created.owner(),
            created.created(),
            created.virtualBytes(),
            base,
            0));
  }

  private void requireFreeLive(String name) throws CatalogException {
    if (!LiveRows.select(database, "WHERE name = ?", Sealed.lookUp(LiveRows.NAME, name))
        .isEmpty()) {
      throw refused("duplicate live image " + name);
    }
  }

  private void takeOverLive(long recordNumber, LiveTakenOver taken) throws CatalogException {
    LiveEntry old = requireLive(taken.id());
    requireFreeLive(taken.keptAs());
    LiveRows.delete(database, old.id());
    insertCopy(old, old.id(), taken.keptAs(), old.base(), old.firstLayer());
    insertCopy(old, recordNumber, old.name(), old.base(), 0);
  }

  private void rebaseLive(LiveRebased rebased) throws CatalogException {
    LiveEntry old = requireLive(rebased.id());
    requireManifest(rebased.base());
    LiveRows.delete(database, old.id());
    insertCopy(old, old.id(), old.name(), rebased.base(), rebased.firstLayer());
  }

  private void groupLive(long recordNumber, LiveGrouped grouped) throws CatalogException {
    for (long id : grouped.ids()) {
      GroupRows.put(database, requireLive(id).id(), recordNumber);
    }
  }

  private void resizeLive(LiveResized resized) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.GROUPS);
    LiveEntry old = requireLive(resized.id());
    if (resized.virtualBytes() < old.virtualBytes()) {
      throw refused("the live image " + old.name() + " cannot shrink");
    }
    LiveRows.delete(database, old.id());
    LiveRows.insert(database, old.withSize(resized.virtualBytes()));
  }

  private void discardLive(long id) throws CatalogException {
    LiveRows.delete(database, requireLive(id).id());
    GroupRows.delete(database, id);
  }

  private void insertCopy(
      LiveEntry old, long id, String name, @Nullable LiveBase base, long firstLayer)
      throws CatalogException {
    LiveRows.insert(
        database,
        new LiveEntry(id, name, old.owner(), old.created(), old.virtualBytes(), base, firstLayer));
  }

  private LiveEntry requireLive(long id) throws CatalogException {
    List<LiveEntry> found = LiveRows.select(database, "WHERE id = ?", id);
    if (found.isEmpty()) {
      throw refused("there is no live image " + id);
    }
    return found.getFirst();
  }

  /** The data of a removed version may be gone. */
  private void requireManifest(LiveBase base) throws CatalogException {
    if (!Arrays.equals(requirePresent(base.version()).manifest(), base.manifest())) {
      throw refused("manifest mismatch between a live image and its backing version");
    }
  }

  private void requireFree(String name) throws CatalogException {
    Image holder = Images.selectOne(database, "WHERE i.name = ?", Sealed.lookUp(Images.NAME, name));
    if (holder != null) {
      throw refused("the name " + name + " already belongs to another image");
    }
  }

  private ImageRow requireImage(long id) throws CatalogException {
    ImageRow image = Images.row(database, id);
    if (image == null) {
      throw refused("there is no image " + id);
    }
    return image;
  }

  private Version requirePresent(VersionId id) throws CatalogException {
    Version version = Versions.find(database, id);
    if (version == null || !version.present()) {
      throw refused(
          "version "
              + id.number()
              + " of image "
              + id.imageId()
              + (version == null ? " does not exist" : " was removed"));
    }
    return version;
  }

  private static ChangeRefusedException refused(String why) {
    return new ChangeRefusedException("the catalog rejected a change: " + why, null);
  }
}
