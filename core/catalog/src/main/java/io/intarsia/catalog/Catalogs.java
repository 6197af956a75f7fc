package io.intarsia.catalog;

import java.io.IOException;

/**
 * Where a store keeps its catalog: opens it, and puts a rebuilt one in its place. An implementation
 * translates its errors into those of this package, so that the library can go on without a catalog
 * that is damaged, full, read-only or too old.
 */
public interface Catalogs {
  /** What a catalog is opened for. */
  enum Mode {
    /** The catalog must exist. Works where nothing can be written, too. */
    READ_ONLY,
    /**
     * The catalog is created if it is missing, and brought to the current schema if it is older.
     */
    READ_WRITE
  }

  /** What reports call the catalog of a data key. */
  String name(int epoch);

  /**
   * Opens the catalog of a store.
   *
   * @throws CatalogTooOldException if its schema is older than this program and the mode is {@link
   *     Mode#READ_ONLY}
   * @throws CatalogTooNewException if its schema is newer than this program
   * @throws CatalogDamagedException if it is damaged, or is the catalog of another store
   * @throws CatalogException if it cannot be opened, or does not exist in {@link Mode#READ_ONLY}
   */
  Catalog open(CatalogKey key, Mode mode) throws CatalogException;

  /**
   * Opens the catalog for reading while no other process uses it: works where there is no room
   * left, too.
   */
  Catalog openAlone(CatalogKey key) throws CatalogException;

  /** What a rebuilt catalog is made of. */
  interface Source {
    /** Fills an empty catalog. */
    void fill(Catalog empty) throws IOException;

    /**
     * Refuses by an exception to replace a catalog that knows more than this source.
     *
     * @param lastRecord the last record that the catalog to be replaced has applied
     */
    void requireAll(long lastRecord) throws IOException;
  }

  /**
   * Replaces the catalog by one that is made anew. Other processes that have it open go on with the
   * new content, unless the old catalog was damaged.
   */
  void rebuild(CatalogKey key, Source source) throws IOException;

  /** Deletes the catalogs of older data keys. A process that has one open goes on with it. */
  void deleteBefore(int epoch) throws IOException;
}
