package io.intarsia.catalog;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The catalog: images, versions and where they come from, as the fold over a store's numbered
 * records. It holds ids, never bytes of images, and it can be rebuilt by applying all records from
 * 1 to an empty catalog. It keeps what each record says, so that a record that is lost can be
 * written again.
 *
 * <p>Several processes may have the same catalog open. What a method returns was true in one
 * moment; a caller that decides on it holds the store's commit lock. An instance may be used by
 * several threads, one at a time.
 */
public interface Catalog extends AutoCloseable {

  /** Number of the last record that was applied, 0 at the beginning. */
  long lastRecord() throws CatalogException;

  /**
   * Applies a record, in one transaction that also sets the last record.
   *
   * @param recordNumber number of the record, from 1
   * @param author who made it; null for a record of a release that did not say it
   * @param payload what the record says, byte for byte: it is kept
   * @return false if the record had been applied before, by another process perhaps, and nothing
   *     was done; true if it was applied now
   * @throws CatalogOrderException if the record before it has not been applied
   * @throws ChangeRefusedException if the change contradicts the catalog
   */
  boolean apply(
      long recordNumber, CatalogChange change, @Nullable RecordAuthor author, byte[] payload)
      throws CatalogException;

  /** The same, of a record that does not say who made it. */
  default boolean apply(long recordNumber, CatalogChange change, byte[] payload)
      throws CatalogException {
    return apply(recordNumber, change, null, payload);
  }

  /**
   * Finds out whether a change could be applied now, and leaves everything as it is. Asked under
   * the commit lock before the record is written.
   *
   * @throws ChangeRefusedException if the change contradicts the catalog
   */
  void check(CatalogChange change) throws CatalogException;

  /** Who made an applied record; null if it does not say that. */
  @Nullable RecordAuthor author(long recordNumber) throws CatalogException;

  /** What an applied record says; null if that is not kept. */
  byte @Nullable [] record(long recordNumber) throws CatalogException;

  /** Whether the catalog keeps the payloads of all records that were applied. */
  boolean keepsAllRecords() throws CatalogException;

  /**
   * Keeps the payload of a record that was applied without it. Does nothing if it is kept already.
   */
  void keepRecord(long recordNumber, byte[] payload) throws CatalogException;

  /** The id for an image that does not exist yet. */
  long nextImageId() throws CatalogException;

  /** The number for the next version of an image; 1 if no image has the id. */
  long nextVersionNumber(long imageId) throws CatalogException;

  /** All images by name (in the order of its bytes), those without a present version included. */
  List<Image> images() throws CatalogException;

  /** The image of that name, or null. It may have no present version. */
  @Nullable Image image(String name) throws CatalogException;

  /** The image with that id, or null. It may have no present version. */
  @Nullable Image image(long imageId) throws CatalogException;

  /** The versions of an image by number; none if no image has the id. */
  List<Version> versions(long imageId, boolean includeRemoved) throws CatalogException;

  /**
   * The present versions of all images, by the id of the image and by number. That takes a fraction
   * of the time of asking image by image.
   *
   * @param defaultOnly whether only the default version of each image is wanted
   */
  List<Version> presentVersions(boolean defaultOnly) throws CatalogException;

  /** A version, present or removed, or null if there never was one. */
  @Nullable Version version(VersionId id) throws CatalogException;

  /** The file systems of a version, by disk and partition. */
  List<VersionFileSystem> fileSystems(VersionId id) throws CatalogException;

  /**
   * The present versions that hold a file system with this UUID, the one added last first.
   *
   * @param limit how many at most
   */
  List<Version> newestVersionsWithFileSystem(String uuid, long limit) throws CatalogException;

  /** The versions derived from a version, removed ones included, in the order they were added. */
  List<Version> children(VersionId parent) throws CatalogException;

  /** Hands out all versions, removed ones included, each after the one it was derived from. */
  void eachVersion(Consumer<Version> visitor) throws CatalogException;

  /** All live images by name (in the order of its bytes). */
  List<LiveEntry> liveImages() throws CatalogException;

  /**
   * The manifests of all present versions, in the order the versions were added, then those that
   * only live images need.
   */
  List<Root> roots() throws CatalogException;

  /** Sums over the present versions. */
  CatalogTotals totals() throws CatalogException;

  /**
   * The remembered SHA-256 of what an object stands for, or null if none is. Digests are a cache:
   * they do not come from records and are not kept by a rebuild.
   *
   * @param object fingerprint of the object, 32 bytes
   */
  byte @Nullable [] digest(byte[] object) throws CatalogException;

  /**
   * Remembers the SHA-256 of what an object stands for.
   *
   * @param object fingerprint of the object, 32 bytes
   * @param sha256 32 bytes
   */
  void putDigest(byte[] object, byte[] sha256) throws CatalogException;

  /** The rows of a catalog one by one, as text. No other method is called until it is closed. */
  interface RowCursor extends AutoCloseable {
    /** The next row in the form of {@link CanonicalRow}, or null after the last. */
    @Nullable String next() throws CatalogException;

    @Override
    void close() throws CatalogException;
  }

  /**
   * Everything that comes from records as of one moment, by table and key. Catalogs with the same
   * rows are equal, whatever keeps them.
   */
  RowCursor rows() throws CatalogException;

  /** Hands out all {@link #rows}. */
  default void dump(Consumer<String> row) throws CatalogException {
    try (RowCursor rows = rows()) {
      for (String next = rows.next(); next != null; next = rows.next()) {
        row.accept(next);
      }
    }
  }

  /**
   * Compares all that comes from records with another catalog.
   *
   * @return null if both are equal, else what differs first, for people
   */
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

  /**
   * Looks at everything that is stored.
   *
   * @throws CatalogDamagedException if something is wrong, saying what
   */
  void checkIntegrity() throws CatalogException;

  /** Closing twice does nothing. */
  @Override
  void close() throws CatalogException;
}
