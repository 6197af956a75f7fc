package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTooOldException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.sqlite.JDBC;
import org.sqlite.SQLiteErrorCode;

/** Opens connections to a catalog's file. */
final class Opening {
  private static final long BUSY_TIMEOUT_MILLIS = 30_000;
  private static final long RETRY_NANOS = 5_000_000;

  private final Path file;
  private final Schema schema;
  private final CatalogCipher cipher;

  Opening(Path file, Schema schema, CatalogCipher cipher) {
    this.file = file.toAbsolutePath();
    this.schema = schema;
    this.cipher = cipher;
  }

  static Database inMemory(Schema schema, CatalogCipher cipher) throws CatalogException {
    Database database = empty(cipher);
    schema.complete(database);
    return database;
  }

  /** A database in memory without tables. */
  static Database empty(CatalogCipher cipher) throws CatalogException {
    return new Database(connect("jdbc:sqlite::memory:", "in memory"), "in memory", cipher, null);
  }

  Database forWriting() throws CatalogException {
    Database database = connect("mode=rwc");
    try {
      switch (schema.inspect(database)) {
        case READY -> {}
        case NEW -> {
          enterWal(database);
          schema.complete(database);
        }
        case BEHIND -> schema.complete(database);
      }
      return database;
    } catch (CatalogException | RuntimeException e) {
      database.closeBecause(e);
      throw e;
    }
  }

  /**
   * Opens read-write with changes forbidden if possible, because a read-only connection leaves the
   * WAL files behind. Otherwise it needs a writer's WAL index, or reads the file as immutable.
   */
  Database forReading() throws CatalogException {
    if (!Files.exists(file)) {
      throw new CatalogException("the store's image catalog is missing: " + file, null);
    }
    Path folder = file.getParent();
    if (folder != null && Files.isWritable(folder) && Files.isWritable(file)) {
      try {
        return inspected(connect("mode=rw"));
      } catch (CatalogException e) {
        rethrowUnlessReadOnly(e);
      }
    }
    try {
      return inspected(connect("mode=ro"));
    } catch (CatalogException e) {
      rethrowUnlessReadOnly(e);
      return inspected(withoutWalIndex(e));
    }
  }

  /** Opens exclusively, without the shared-memory file that a full disk cannot hold. */
  Database exclusive() throws CatalogException {
    Properties properties = new Properties();
    properties.setProperty("busy_timeout", Long.toString(BUSY_TIMEOUT_MILLIS));
    Database database =
        new Database(
            connect(url(file, "mode=rw"), file.toString(), properties),
            file.toString(),
            cipher,
            null);
    // before anything is read
    try (Rows rows = database.query("PRAGMA locking_mode = EXCLUSIVE")) {
      rows.next();
    } catch (CatalogException e) {
      database.closeBecause(e);
      throw e;
    }
    return inspected(database);
  }

  /** A WAL that was not checkpointed cannot be ignored, so both files are read from copies. */
  private Database withoutWalIndex(CatalogException why) throws CatalogException {
    Path log = Path.of(file + "-wal");
    if (!Files.isRegularFile(log)) {
      return connect("immutable=1");
    }
    Path scratch = ScratchCopy.of(file, log, why);
    return new Database(
        connect(url(scratch.resolve(file.getFileName()), "mode=rw"), file.toString()),
        file.toString(),
        cipher,
        scratch);
  }

  private Database inspected(Database database) throws CatalogException {
    try {
      switch (schema.inspect(database)) {
        case READY -> {}
        case NEW, BEHIND ->
            throw new CatalogTooOldException(
                "the catalog "
                    + file
                    + " is empty or was written by an older version of Intarsia; to upgrade the catalog, run any"
                    + " command that writes to the store, such as a check-in");
      }
      database.execute("PRAGMA query_only = TRUE");
      return database;
    } catch (CatalogException | RuntimeException e) {
      database.closeBecause(e);
      throw e;
    }
  }

  /** SQLite does not wait by itself when two processes do this to a new file at the same time. */
  private static void enterWal(Database database) throws CatalogException {
    long deadline = System.nanoTime() + BUSY_TIMEOUT_MILLIS * 1_000_000;
    while (true) {
      try (Rows rows = database.query("PRAGMA journal_mode = WAL")) {
        rows.next();
        return;
      } catch (CatalogException e) {
        if (primaryCode(e) != SQLiteErrorCode.SQLITE_BUSY.code || System.nanoTime() > deadline) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  private Database connect(String options) throws CatalogException {
    return new Database(
        connect(url(file, options), file.toString()), file.toString(), cipher, null);
  }

  private static Connection connect(String url, String name) throws CatalogException {
    Properties properties = new Properties();
    properties.setProperty("busy_timeout", Long.toString(BUSY_TIMEOUT_MILLIS));
    properties.setProperty("foreign_keys", "true");
    properties.setProperty("synchronous", "NORMAL");
    // Otherwise each insert runs a second query and leaves it open, which prevents VACUUM.
    properties.setProperty("jdbc.get_generated_keys", "false");
    return connect(url, name, properties);
  }

  private static Connection connect(String url, String name, Properties properties)
      throws CatalogException {
    try {
      return new JDBC().connect(url, properties);
    } catch (SQLException e) {
      throw Database.failure(name, e);
    }
  }

  /** Uses a URI, so that the file name may contain any bytes. */
  private static String url(Path file, String options) {
    return "jdbc:sqlite:file:" + file.toUri().getRawPath() + "?" + options;
  }

  /** Rethrows the error unless it means that SQLite may not write here. */
  private static void rethrowUnlessReadOnly(CatalogException e) throws CatalogException {
    int code = primaryCode(e);
    if (code != SQLiteErrorCode.SQLITE_CANTOPEN.code
        && code != SQLiteErrorCode.SQLITE_READONLY.code
        && code != SQLiteErrorCode.SQLITE_PERM.code) {
      throw e;
    }
  }

  private static int primaryCode(CatalogException e) {
    @Nullable Throwable cause = e.getCause();
    return cause instanceof SQLException sql ? Database.primaryCode(sql) : 0;
  }
}
