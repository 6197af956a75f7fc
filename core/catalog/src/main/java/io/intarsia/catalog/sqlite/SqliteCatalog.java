package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogLimits;
import io.intarsia.catalog.CatalogOrderException;
import io.intarsia.catalog.CatalogTotals;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.ChangeRefusedException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Neighbors;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.SavedOptions;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A catalog in an SQLite file, or in memory. An instance has one connection. */
final class SqliteCatalog implements Catalog {
  private final Database database;
  private final ChangeApplier applier;

  SqliteCatalog(Database database) {
    this.database = database;
    this.applier = new ChangeApplier(database);
  }

  /** Opens the catalog in a file, with the exceptions of {@link Catalogs#open}. */
  static SqliteCatalog open(Path file, Catalogs.Mode mode, CatalogCipher cipher)
      throws CatalogException {
    Opening opening = new Opening(file, Schema.CURRENT, cipher);
    return mode == Catalogs.Mode.READ_WRITE
        ? writable(opening.forWriting())
        : new SqliteCatalog(opening.forReading());
  }

  static SqliteCatalog writable(Database database) {
    VersionSummaries.create(database);
    return new SqliteCatalog(database);
  }

  /** Opens for exclusive reading, which works even on a full disk. Others wait. */
  static SqliteCatalog openExclusive(Path file, CatalogCipher cipher) throws CatalogException {
    return new SqliteCatalog(new Opening(file, Schema.CURRENT, cipher).exclusive());
  }

  /** A new, empty catalog in memory, gone when closed: for comparing a catalog with its records. */
  static SqliteCatalog openInMemory(CatalogCipher cipher) throws CatalogException {
    return writable(Opening.inMemory(Schema.CURRENT, cipher));
  }

  /**
   * Replaces all rows with those of a closed, rebuilt catalog in one transaction, which other
   * processes then see. If this one is too damaged for that, use {@link Replacement#replace}.
   */
  synchronized void takeOver(Path rebuilt) throws CatalogException {
    Replacement.takeOver(database, rebuilt);
  }

  /** Checks that the catalog belongs to this store, claiming an unowned one if writable. */
  synchronized void requireStore(String store, Catalogs.Mode mode) throws CatalogException {
    if (!Origin.belongsTo(database, store) && mode == Catalogs.Mode.READ_WRITE) {
      Origin.set(database, store);
    }
  }

  @Override
  public synchronized long lastRecord() throws CatalogException {
    return applier.lastRecord();
  }

  @Override
  public synchronized boolean apply(
      long recordNumber, CatalogChange change, @Nullable RecordAuthor author, byte[] payload)
      throws CatalogException {
    if (recordNumber < 1) {
      throw new IllegalArgumentException("record numbers start at 1: " + recordNumber);
    }
    return database.writing(() -> applyIfNew(new Entry(recordNumber, change, author, payload)));
  }

  @Override
  public synchronized void applyAll(List<Entry> entries) throws CatalogException {
    if (entries.isEmpty()) {
      return;
    }
    try {
      database.writing(() -> {
        for (Entry entry : entries) {
          applyIfNew(entry);
        }
        return true;
      });
    } catch (ChangeRefusedException e) {
      // The entries before the refused one must take effect.
      for (Entry entry : entries) {
        database.writing(() -> applyIfNew(entry));
      }
    }
  }

  private boolean applyIfNew(Entry entry) throws CatalogException {
    boolean isNew = requireInOrder(entry.number());
    if (isNew) {
      applier.apply(entry.number(), entry.change(), entry.author());
      Records.insert(database, entry.number(), entry.payload());
    }
    return isNew;
  }

  private boolean requireInOrder(long recordNumber) throws CatalogException {
    long last = applier.lastRecord();
    if (recordNumber > last + 1) {
      throw new CatalogOrderException(
          "cannot apply record " + recordNumber + ": the catalog is at record " + last, null);
    }
    return recordNumber == last + 1;
  }

  @Override
  public synchronized void checkAll(List<CatalogChange> changes) throws CatalogException {
    database.execute("BEGIN IMMEDIATE");
    try {
      long number = applier.lastRecord();
      for (CatalogChange change : changes) {
        applier.perform(++number, change);
      }
    } catch (CatalogException | RuntimeException e) {
      database.rollback(e);
      throw e;
    }
    database.execute("ROLLBACK");
  }

  @Override
  public synchronized @Nullable RecordAuthor author(long recordNumber) throws CatalogException {
    return Authors.find(database, recordNumber);
  }

  @Override
  public synchronized long firstRecordSince(Instant time) throws CatalogException {
    return database.inSnapshot(() -> Authors.firstSince(database, time, applier.lastRecord()));
  }

  @Override
  public synchronized byte @Nullable [] record(long recordNumber) throws CatalogException {
    return Records.find(database, recordNumber);
  }

  @Override
  public synchronized boolean keepsAllRecords() throws CatalogException {
    return Records.count(database) >= applier.lastRecord();
  }

  @Override
  public synchronized void keepRecord(long recordNumber, byte[] payload) throws CatalogException {
    if (recordNumber < 1 || recordNumber > applier.lastRecord()) {
      throw new IllegalArgumentException("record " + recordNumber + " was not applied");
    }
    Records.insertIfMissing(database, recordNumber, payload);
  }

  @Override
  public synchronized List<Long> unacceptedLosses() throws CatalogException {
    return LostRecords.unaccepted(database);
  }

  @Override
  public synchronized long nextImageId() throws CatalogException {
    return applier.nextImageId();
  }

  @Override
  public synchronized long nextVersionNumber(long imageId) throws CatalogException {
    return database.number(
            "SELECT COALESCE(MAX(number), 0) + 1 FROM version WHERE image_id = ?", imageId)
        + LostRecords.versionNumbersToSkip(database, imageId);
  }

  @Override
  public synchronized boolean hasVersionCreatedAt(long imageId, Instant time)
      throws CatalogException {
    return database.number(
            "SELECT COUNT(*) FROM version WHERE image_id = ? AND created_millis = ?",
            imageId,
            time.toEpochMilli())
        > 0;
  }

  @Override
  public synchronized List<Image> images() throws CatalogException {
    return database.inSnapshot(this::imagesByName);
  }

  private List<Image> imagesByName() throws CatalogException {
    List<Image> images = Images.select(database, "ORDER BY i.name");
    if (!database.cipher().isPlain()) {
      images.sort(Comparator.comparing(Image::name)); // names are ASCII
    }
    return images;
  }

  @Override
  public synchronized @Nullable Image image(String name) throws CatalogException {
    return one("WHERE i.name = ?", Sealed.lookUp(Images.NAME, name));
  }

  @Override
  public synchronized @Nullable Image image(long imageId) throws CatalogException {
    return one("WHERE i.id = ?", imageId);
  }

  private @Nullable Image one(String rest, Object parameter) throws CatalogException {
    List<Image> found = database.inSnapshot(() -> Images.select(database, rest, parameter));
    return found.isEmpty() ? null : found.getFirst();
  }

  @Override
  public synchronized List<Version> versions(long imageId, boolean includeRemoved)
      throws CatalogException {
    return includeRemoved
        ? Chronology.all(database, imageId)
        : Chronology.present(database, imageId);
  }

  @Override
  public synchronized Map<VersionId, VersionId> lateParents(@Nullable Long imageId)
      throws CatalogException {
    return DetailRows.lateParents(database, imageId);
  }

  @Override
  public synchronized VersionStatus status(VersionId id) throws CatalogException {
    return StatusRows.find(database, id);
  }

  @Override
  public synchronized Map<VersionId, VersionStatus> statuses() throws CatalogException {
    return StatusRows.ofPresentVersions(database);
  }

  @Override
  public synchronized List<PatchAttempt> attempts(long imageId, long limit)
      throws CatalogException {
    return AttemptRows.latest(database, imageId, limit);
  }

  @Override
  public synchronized boolean hasSavedOptions() throws CatalogException {
    return OptionRows.exist(database);
  }

  @Override
  public synchronized @Nullable SavedOptions savedOptions(long imageId) throws CatalogException {
    return OptionRows.find(database, imageId);
  }

  @Override
  public synchronized @Nullable Version firstVersion(long imageId) throws CatalogException {
    return Versions.first(database, imageId);
  }

  @Override
  public synchronized boolean isPinAutomatic(long imageId) throws CatalogException {
    return DetailRows.isPinAutomatic(database, imageId);
  }

  @Override
  public synchronized @Nullable ImageLabel orderLabel(
      CatalogChange.VersionAdded added, Instant arrival, Neighbors neighbors)
      throws CatalogException {
    long record = applier.lastRecord() + 1;
    Version version =
        new Version(
            added.id(),
            added.manifest(),
            added.created(),
            added.message(),
            added.derivedFrom(),
            added.sizes(),
            added.sourceFormat(),
            record,
            record,
            null);
    return Placement.label(database, version, arrival, neighbors);
  }

  @Override
  public synchronized List<Version> newestVersions(long imageId, long limit)
      throws CatalogException {
    return Chronology.newest(database, imageId, limit);
  }

  @Override
  public synchronized List<Version> versionsWithManifest(byte[] manifest) throws CatalogException {
    return Versions.select(
        database, "WHERE v.manifest = ? ORDER BY v.image_id, v.number", manifest);
  }

  @Override
  public synchronized List<Version> presentVersions() throws CatalogException {
    return Versions.select(
        database, "WHERE v.removed_millis IS NULL ORDER BY v.image_id, v.number");
  }

  @Override
  public synchronized List<ImageDefault> defaults() throws CatalogException {
    return database.inSnapshot(() -> Versions.defaults(database, imagesByName()));
  }

  @Override
  public synchronized @Nullable Version version(VersionId id) throws CatalogException {
    return Versions.find(database, id);
  }

  @Override
  public synchronized List<VersionFileSystem> fileSystems(VersionId id) throws CatalogException {
    return FileSystems.of(database, id);
  }

  @Override
  public synchronized List<Version> newestVersionsWithFileSystem(String uuid, long limit)
      throws CatalogException {
    return Versions.newestWithFileSystem(database, uuid, limit);
  }

  @Override
  public synchronized List<Version> children(VersionId parent) throws CatalogException {
    return Versions.select(
        database,
        "WHERE v.derived_image_id = ? AND v.derived_number = ? ORDER BY v.record_number",
        parent.imageId(),
        parent.number());
  }

  @Override
  public synchronized void eachVersion(Consumer<Version> visitor) throws CatalogException {
    try (Rows rows = Versions.cursor(database, "ORDER BY v.record_number")) {
      while (rows.next()) {
        visitor.accept(Versions.read(rows));
      }
    }
  }

  @Override
  public synchronized List<List<Long>> liveGroups() throws CatalogException {
    return GroupRows.groups(database);
  }

  @Override
  public synchronized List<LiveEntry> liveImages() throws CatalogException {
    List<LiveEntry> images = LiveRows.select(database, "");
    images.sort(Comparator.comparing(LiveEntry::name));
    return images;
  }

  @Override
  public synchronized List<Root> roots() throws CatalogException {
    List<Root> roots = new ArrayList<>();
    Set<ByteBuffer> manifests = new HashSet<>();
    try (Rows rows =
        Versions.cursor(database, "WHERE v.removed_millis IS NULL ORDER BY v.record_number")) {
      while (rows.next()) {
        Version version = Versions.read(rows);
        roots.add(new Root(version.id(), version.manifest()));
        manifests.add(ByteBuffer.wrap(version.manifest()));
      }
    }
    for (LiveEntry live : LiveRows.select(database, "ORDER BY id")) {
      LiveBase base = live.base();
      if (base != null && manifests.add(ByteBuffer.wrap(base.manifest()))) {
        roots.add(new Root(base.version(), base.manifest()));
      }
    }
    return roots;
  }

  @Override
  public synchronized long rootsStamp() throws CatalogException {
    long stamp = 0;
    for (VersionSummaries.Summary each : VersionSummaries.all(database)) {
      stamp = mix(mix(mix(stamp, each.imageId()), each.versions()), each.stamp());
    }
    for (LiveEntry live : LiveRows.select(database, "ORDER BY id")) {
      LiveBase base = live.base();
      if (base != null
          && versionsWithManifest(base.manifest()).stream().noneMatch(Version::present)) {
        stamp = mix(stamp, ByteBuffer.wrap(base.manifest()).getLong());
      }
    }
    return stamp;
  }

  private static long mix(long stamp, long value) {
    return (Long.rotateLeft(stamp, 31) ^ value) * 0x9E37_79B9_7F4A_7C15L;
  }

  @Override
  public synchronized CatalogTotals totals() throws CatalogException {
    return Versions.totals(database);
  }

  @Override
  public synchronized byte @Nullable [] digest(byte[] object) throws CatalogException {
    CatalogLimits.requireFingerprint(object);
    return Digests.find(database, object);
  }

  @Override
  public synchronized void putDigest(byte[] object, byte[] sha256) throws CatalogException {
    CatalogLimits.requireFingerprint(object);
    CatalogLimits.requireFingerprint(sha256);
    Digests.put(database, object, sha256);
  }

  @Override
  public synchronized RowCursor rows() throws CatalogException {
    return new Dump(database);
  }

  @Override
  public synchronized void checkIntegrity() throws CatalogException {
    Integrity.check(database);
  }

  @Override
  public synchronized void checkStructure() throws CatalogException {
    Integrity.checkStructure(database);
  }

  /** The last process to close a catalog leaves a single file. Idempotent. */
  @Override
  public synchronized void close() throws CatalogException {
    database.close();
  }
}
