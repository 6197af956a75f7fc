package io.intarsia.catalog;

import java.io.IOException;

/**
 * Opens and replaces a store's catalog. Implementations throw this package's exceptions, so that
 * the library can work around a damaged, full, read-only or outdated catalog.
 */
public interface Catalogs {
  /** Follows a catalog's name in that of the copy which verification compares it with. */
  String REFERENCE_SUFFIX = "-reference";

  /** A temporary catalog that can be kept for later, and compared with the store's. */
  interface Reference extends AutoCloseable {
    /** Empty at first. */
    Catalog catalog();

    /** Writes a copy under a name that is relative to the store, and unused or empty. */
    void save(String name) throws IOException;

    /** Replaces the content with such a copy; throws if that is damaged. */
    void load(String name) throws IOException;

    /** Whether the store's catalog has the same {@link Catalog#rows}, with the same checksums. */
    boolean matches() throws CatalogException;

    @Override
    default void close() throws CatalogException {
      catalog().close();
    }
  }

  Reference reference(CatalogKey key) throws CatalogException;

  enum Mode {
    /** The catalog must exist. Works where nothing can be written, too. */
    READ_ONLY,
    /**
     * The catalog is created if it is missing, and brought to the current schema if it is older.
     */
    READ_WRITE
  }

  /** The display name of the catalog of a data key. */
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

  /** Opens the catalog for exclusive reading, which works even on a full disk. */
  Catalog openExclusive(CatalogKey key) throws CatalogException;

  interface Source {
    void fill(Catalog empty) throws IOException;

    /** Throws if the old catalog, which is at {@code lastRecord}, is ahead of this source. */
    void requireAll(long lastRecord) throws IOException;
  }

  /** Rebuilds the catalog. Other processes see the new content, unless the old one was damaged. */
  void rebuild(CatalogKey key, Source source) throws IOException;

  /** Deletes the catalogs of older data keys; processes that have one open can keep using it. */
  void deleteBefore(int epoch) throws IOException;
}
