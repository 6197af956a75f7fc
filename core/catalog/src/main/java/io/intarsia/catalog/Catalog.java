package io.intarsia.catalog;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Images, versions and their provenance, derived by applying a store's records in order. It holds
 * no image data and can be rebuilt. It also keeps each record's payload, so that a lost record can
 * be restored.
 *
 * <p>Several processes may share a catalog, so callers that act on a result must hold the commit
 * lock. An instance may be used by one thread at a time.
 */
public interface Catalog extends AutoCloseable {

  /** Number of the last record that was applied, 0 at the beginning. */
  long lastRecord() throws CatalogException;

  /**
   * Applies a record, numbered from 1, in one transaction, and keeps its payload.
   *
   * @param author null for records of releases that did not store it
   * @return false if the record had already been applied
   * @throws CatalogOrderException if the previous record has not been applied
   * @throws ChangeRefusedException if the change contradicts the catalog
   */
  boolean apply(
      long recordNumber, CatalogChange change, @Nullable RecordAuthor author, byte[] payload)
      throws CatalogException;

  /** Applies a record without an author. */
  default boolean apply(long recordNumber, CatalogChange change, byte[] payload)
      throws CatalogException {
    return apply(recordNumber, change, null, payload);
  }

  /** The arguments of {@link #apply}. The payload must not be modified. */
  record Entry(long number, CatalogChange change, @Nullable RecordAuthor author, byte[] payload) {}

  /** Has the effect of {@link #apply} for each entry, but needs only one transaction. */
  void applyAll(List<Entry> entries) throws CatalogException;

  /** Throws {@link ChangeRefusedException} if a change would not apply. Needs the commit lock. */
  default void check(CatalogChange change) throws CatalogException {
    checkAll(List.of(change));
  }

  /** Like {@link #check}, for changes that would be applied in this order. */
  void checkAll(List<CatalogChange> changes) throws CatalogException;

  /** The author of an applied record; null if it has none. */
  @Nullable RecordAuthor author(long recordNumber) throws CatalogException;

  /** A record number before which all records are older than this time. */
  long firstRecordSince(Instant time) throws CatalogException;

  /** The payload of an applied record; null if it was not kept. */
  byte @Nullable [] record(long recordNumber) throws CatalogException;

  /** Whether the catalog keeps the payloads of all records that were applied. */
  boolean keepsAllRecords() throws CatalogException;

  /**
   * Keeps the payload of a record that was applied without it. Does nothing if it is kept already.
   */
  void keepRecord(long recordNumber, byte[] payload) throws CatalogException;

  /**
   * The lost records that no administrator has accepted, in ascending order. Until then, the images
   * that they may have changed are reported with an owner and grants that match no user.
   */
  List<Long> unacceptedLosses() throws CatalogException;

  /** The id for an image that does not exist yet. */
  long nextImageId() throws CatalogException;

  /** The next version number of a known or new image. It skips those that lost records may hold. */
  long nextVersionNumber(long imageId) throws CatalogException;

  /** Whether a version of an image, even a removed one, was created in this millisecond. */
  boolean hasVersionCreatedAt(long imageId, Instant time) throws CatalogException;

  /** All images by name (in the order of its bytes), those without a present version included. */
  List<Image> images() throws CatalogException;

  /** The image of that name, or null. It may have no present version. */
  @Nullable Image image(String name) throws CatalogException;

  /** The image with that id, or null. It may have no present version. */
  @Nullable Image image(long imageId) throws CatalogException;

  /**
   * The versions of an image, oldest first, which after a merge is not by number; none if no image
   * has the id.
   */
  List<Version> versions(long imageId, boolean includeRemoved) throws CatalogException;

  /**
   * The label that must be set before a received version is added, so that it keeps its place among
   * its neighbors; null if none is needed.
   *
   * @param arrival the time of the record that will add it
   */
  @Nullable ImageLabel orderLabel(
      CatalogChange.VersionAdded added, Instant arrival, Neighbors neighbors)
      throws CatalogException;

  /**
   * For each version with a {@link ParentLabels parent label}, the ancestor that it names.
   *
   * @param imageId the image of those versions; null for all images
   */
  Map<VersionId, VersionId> lateParents(@Nullable Long imageId) throws CatalogException;

  /** Up to {@code limit} present versions of an image, newest first. */
  List<Version> newestVersions(long imageId, long limit) throws CatalogException;

  /** The versions with this manifest, removed ones included, by image id and number. */
  List<Version> versionsWithManifest(byte[] manifest) throws CatalogException;

  /** The present versions of all images, by image id and number; much faster than per image. */
  List<Version> presentVersions() throws CatalogException;

  /** An image and its default version. */
  record ImageDefault(Image image, Version version) {}

  /** The images that have a version, by name, as of one moment. */
  List<ImageDefault> defaults() throws CatalogException;

  /** A version, present or removed, or null if there never was one. */
  @Nullable Version version(VersionId id) throws CatalogException;

  /** What was recorded about a version, which may have been removed. */
  VersionStatus status(VersionId id) throws CatalogException;

  /** The recorded statuses of all present versions. */
  Map<VersionId, VersionStatus> statuses() throws CatalogException;

  /** Up to {@code limit} attempts to patch an image, the last recorded first. */
  List<PatchAttempt> attempts(long imageId, long limit) throws CatalogException;

  /** Whether options of {@code patch} were ever saved with any image. */
  boolean hasSavedOptions() throws CatalogException;

  /** An image's own options; null if none were ever saved. */
  @Nullable SavedOptions savedOptions(long imageId) throws CatalogException;

  /** The version that created an image, even if it was removed; null for an unknown image. */
  @Nullable Version firstVersion(long imageId) throws CatalogException;

  /** See {@link CatalogChange.DefaultSet#isAutomatic}. False if the image is not pinned. */
  boolean isPinAutomatic(long imageId) throws CatalogException;

  /** The file systems of a version, by disk and partition. */
  List<VersionFileSystem> fileSystems(VersionId id) throws CatalogException;

  /**
   * Up to {@code limit} present versions with this file system UUID, newest first. Only the 1,000
   * that were added or reindexed last are searched, including removed ones.
   */
  List<Version> newestVersionsWithFileSystem(String uuid, long limit) throws CatalogException;

  /** The versions derived from a version, removed ones included, in the order they were added. */
  List<Version> children(VersionId parent) throws CatalogException;

  /** Visits all versions, including removed ones, parents before children. */
  void eachVersion(Consumer<Version> visitor) throws CatalogException;

  /** All live images by name (in the order of its bytes). */
  List<LiveEntry> liveImages() throws CatalogException;

  /** The ids of each VM's live images, if it has several, in ascending order. */
  List<List<Long>> liveGroups() throws CatalogException;

  /**
   * The manifests of all present versions, in the order the versions were added, then those that
   * only live images need.
   */
  List<Root> roots() throws CatalogException;

  /**
   * A value that almost certainly changes when the {@link #roots} do. Its cost depends only on the
   * number of images.
   */
  long rootsStamp() throws CatalogException;

  /** Sums over the present versions. */
  CatalogTotals totals() throws CatalogException;

  /** The cached SHA-256 of an object's contents, or null. A rebuild empties this cache. */
  byte @Nullable [] digest(byte[] object) throws CatalogException;

  /** Caches the SHA-256 of an object's contents. Both arguments have 32 bytes. */
  void putDigest(byte[] object, byte[] sha256) throws CatalogException;

  /** A cursor over the rows as text. No other method may be called until it is closed. */
  interface RowCursor extends AutoCloseable {
    /** The next row in the form of {@link CanonicalRow}, or null after the last. */
    @Nullable String next() throws CatalogException;

    @Override
    void close() throws CatalogException;
  }

  /** A snapshot of all rows derived from records, by table and key, for comparing catalogs. */
  RowCursor rows() throws CatalogException;

  default void dump(Consumer<String> row) throws CatalogException {
    try (RowCursor rows = rows()) {
      for (String next = rows.next(); next != null; next = rows.next()) {
        row.accept(next);
      }
    }
  }

  /** Describes the first difference from another catalog; null if they are equal. */
  default @Nullable String firstDifference(Catalog other) throws CatalogException {
    try (RowCursor mine = rows();
        RowCursor others = other.rows()) {
      while (true) {
        String row = mine.next();
        String otherRow = others.next();
        if (!Objects.equals(row, otherRow)) {
          return CanonicalRow.shortened(row)
              + System.lineSeparator()
              + CanonicalRow.shortened(otherRow);
        }
        if (row == null) {
          return null;
        }
      }
    }
  }

  /** Checks all stored data; throws {@link CatalogDamagedException} on damage. */
  void checkIntegrity() throws CatalogException;

  /** The part of {@link #checkIntegrity} that equality with an intact catalog does not imply. */
  void checkStructure() throws CatalogException;

  @Override
  void close() throws CatalogException;
}
