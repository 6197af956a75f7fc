package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogKey;
import io.intarsia.catalog.CatalogTooNewException;
import io.intarsia.catalog.Catalogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The catalogs of a store in its directory: an SQLite file for each data key. */
public record SqliteCatalogs(Path directory) implements Catalogs {
  private static final String NAME = "catalog";
  private static final String SUFFIX = ".db";
  private static final String REBUILT = "catalog-rebuilt.db";

  /** Preloads the driver and its native library, typically on a background thread. */
  public static void load() {
    try {
      Opening.empty(CatalogCipher.none()).close();
    } catch (CatalogException e) {
      // Opening a catalog will report the same error.
    }
  }

  /** A new, empty catalog in memory, gone when closed. */
  public static Catalog temporary(CatalogCipher cipher) throws CatalogException {
    return SqliteCatalog.openInMemory(cipher);
  }

  @Override
  public String name(int epoch) {
    return NAME + (epoch == 1 ? "" : "-" + epoch) + SUFFIX;
  }

  private Path file(CatalogKey key) {
    return directory.resolve(name(key.epoch()));
  }

  @Override
  public Catalog open(CatalogKey key, Mode mode) throws CatalogException {
    return open(file(key), key, mode);
  }

  private static SqliteCatalog open(Path file, CatalogKey key, Mode mode) throws CatalogException {
    SqliteCatalog opened = SqliteCatalog.open(file, mode, key.cipher());
    try {
      opened.requireStore(key.store(), mode);
      return opened;
    } catch (CatalogException | RuntimeException e) {
      try (opened) {
        throw e;
      }
    }
  }

  @Override
  public Reference reference(CatalogKey key) throws CatalogException {
    Database database = Opening.inMemory(Schema.CURRENT, key.cipher());
    return new ReferenceFile(SqliteCatalog.writable(database), database, file(key));
  }

  @Override
  public Catalog openExclusive(CatalogKey key) throws CatalogException {
    return SqliteCatalog.openExclusive(file(key), key.cipher());
  }

  @Override
  public void rebuild(CatalogKey key, Source source) throws IOException {
    Path rebuilt = directory.resolve("tmp").resolve(REBUILT);
    Files.deleteIfExists(rebuilt);
    try {
      try (Catalog catalog = open(rebuilt, key, Mode.READ_WRITE)) {
        source.fill(catalog);
      }
      takeOver(key, rebuilt, source);
    } finally {
      Files.deleteIfExists(rebuilt);
    }
  }

  /** Replaces the old catalog's rows, or its file if that is unusable. */
  private void takeOver(CatalogKey key, Path rebuilt, Source source) throws IOException {
    long last = 0;
    try (SqliteCatalog old = open(file(key), key, Mode.READ_WRITE)) {
      last = old.lastRecord();
      source.requireAll(last);
      old.checkIntegrity();
      old.takeOver(rebuilt);
    } catch (CatalogDamagedException | CatalogTooNewException e) {
      source.requireAll(last); // also of a damaged one, as far as it can be read
      Replacement.replace(file(key), rebuilt);
    }
  }

  @Override
  public void deleteBefore(int epoch) throws IOException {
    for (int older = 1; older < epoch; older++) {
      Path file = directory.resolve(name(older));
      Files.deleteIfExists(Path.of(file + REFERENCE_SUFFIX));
      if (Files.exists(file)) {
        // first the log, as for a catalog that is replaced
        Files.deleteIfExists(Path.of(file + "-wal"));
        Files.deleteIfExists(Path.of(file + "-shm"));
        Files.deleteIfExists(file);
      }
    }
  }
}
