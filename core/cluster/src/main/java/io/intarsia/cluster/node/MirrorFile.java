package io.intarsia.cluster.node;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.Changes.Entry;
import io.intarsia.cluster.database.Changes.Mark;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.NodeRows.Agreement;
import io.intarsia.cluster.database.NodeRows.Filters;
import io.intarsia.cluster.database.Task;
import io.intarsia.sqlite.DamagedDatabaseException;
import io.intarsia.sqlite.Sql;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The SQLite file behind {@link DatabaseMirror}. Thread-safe. */
final class MirrorFile implements Closeable {
  private static final int BATCH_ROWS = 50;

  private static final String[] SETTINGS = {
    "PRAGMA busy_timeout = 10000",
    "PRAGMA journal_mode = WAL", // readers do not block during a refresh
    "PRAGMA synchronous = NORMAL",
    "PRAGMA journal_size_limit = 16777216",
    "PRAGMA cache_size = -8192" // KiB
  };

  private static final String TABLES =
      """
      CREATE TABLE IF NOT EXISTS value (
        key TEXT PRIMARY KEY, number INTEGER NOT NULL, bytes BLOB NOT NULL);
      CREATE TABLE IF NOT EXISTS blob (
        key TEXT PRIMARY KEY, number INTEGER NOT NULL, bytes BLOB NOT NULL) WITHOUT ROWID;
      CREATE TABLE IF NOT EXISTS node (
        id INTEGER, kind TEXT, address TEXT, state TEXT, version TEXT, cache_bytes INTEGER);
      CREATE TABLE IF NOT EXISTS state (
        secret BLOB, cache_bytes INTEGER, wrong REAL, change INTEGER, seconds INTEGER, copy TEXT);
      """;

  /** Keys that begin with the first parameter. */
  private static final String HAS_PREFIX = " WHERE key BETWEEN ?1 AND ?1 || char(1114111)";

  private final Sql writer;
  private final Sql reader;

  /** The shared settings, and the position in the change feed. */
  record State(Agreement agreement, Mark mark) {}

  /** Opens the file, replacing it with an empty one if it is damaged. */
  MirrorFile(Path file) throws IOException {
    Sql opened;
    Sql other;
    try {
      opened = open(file);
      other = new Sql(file, SETTINGS);
    } catch (FileSystemException e) {
      // WAL needs a shared-memory file, which a full disk cannot hold
      opened = new Sql(file, "PRAGMA locking_mode = EXCLUSIVE");
      other = opened;
    }
    this.writer = opened;
    this.reader = other;
  }

  private static Sql open(Path file) throws IOException {
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (FileAlreadyExistsException e) {
      // only the first start creates it
    }
    try {
      return checked(file);
    } catch (DamagedDatabaseException e) {
      DebugLog.retry("the node's copy of the database is damaged", e);
      for (String end : List.of("", "-wal", "-shm")) {
        Files.deleteIfExists(Path.of(file + end));
      }
      return open(file);
    }
  }

  private static Sql checked(Path file) throws IOException {
    Sql sql = new Sql(file, SETTINGS);
    try {
      sql.check();
      sql.execute(TABLES);
      return sql;
    } catch (IOException e) {
      sql.close();
      throw e;
    }
  }

  /** The state, or null if the mirror has never been filled. */
  @Nullable State state() throws IOException {
    return reader.first(
        "SELECT * FROM state",
        rows ->
            new State(
                new Agreement(rows.getBytes(1), new Filters(rows.getLong(2), rows.getDouble(3))),
                new Mark(rows.getLong(4), rows.getLong(5), rows.getString(6))));
  }

  List<NodeRows.Row> nodes() throws IOException {
    return reader.list("SELECT * FROM node", NodeRows.Row::read);
  }

  /** Runs the work in one transaction. */
  void change(Task work) throws IOException {
    writer.change(() -> {
      work.run();
      return null;
    });
  }

  void remove(String key) throws IOException {
    writer.update("DELETE FROM value WHERE key = ?", key);
    writer.update("DELETE FROM blob WHERE key = ?", key);
  }

  /**
   * Inserts in batches, which is five times faster; {@code isFullReload} replaces the whole table.
   */
  void put(String table, boolean isFullReload, IoConsumer<Changes.Sink> source) throws IOException {
    List<Object> batch = new ArrayList<>();
    source.accept(
        new Changes.Sink() {
          @Override
          public void begin() throws IOException {
            batch.clear();
            if (isFullReload) {
              writer.update("DELETE FROM " + table);
            }
          }

          @Override
          public void accept(Entry entry) throws IOException {
            Collections.addAll(batch, entry.key(), entry.number(), entry.bytes());
            if (batch.size() == 3 * BATCH_ROWS) {
              insert(table, batch);
            }
          }
        });
    if (!batch.isEmpty()) {
      insert(table, batch);
    }
  }

  private void insert(String table, List<Object> entries) throws IOException {
    String more = ", (?, ?, ?)".repeat(entries.size() / 3 - 1);
    writer.update(
        "INSERT OR REPLACE INTO " + table + " VALUES (?, ?, ?)" + more, entries.toArray());
    entries.clear();
  }

  void write(List<NodeRows.Row> nodesNow, Agreement agreement, Mark reached) throws IOException {
    writer.update("DELETE FROM node");
    for (NodeRows.Row node : nodesNow) {
      writer.update(
          "INSERT INTO node VALUES (?, ?, ?, ?, ?, ?)",
          node.id(),
          node.kind(),
          node.address(),
          node.state(),
          node.version(),
          node.cacheBytes());
    }
    writer.update("DELETE FROM state");
    writer.update(
        "INSERT INTO state VALUES (?, ?, ?, ?, ?, ?)",
        agreement.secret(),
        agreement.filters().cacheBytes(),
        agreement.filters().falsePositiveRate(),
        reached.change(),
        reached.seconds(),
        reached.copy());
  }

  @Nullable Entry find(String table, String key) throws IOException {
    return reader.first(
        "SELECT number, bytes FROM " + table + " WHERE key = ?",
        rows -> new Entry(key, rows.getLong(1), rows.getBytes(2)),
        key);
  }

  List<String> keys(String prefix) throws IOException {
    return reader.list(
        "SELECT key FROM value"
            + HAS_PREFIX
            + " UNION ALL SELECT key FROM blob"
            + HAS_PREFIX
            + " ORDER BY 1",
        rows -> rows.getString(1),
        prefix);
  }

  /** The last key of a value that begins with a prefix, or null. */
  @Nullable String lastValueKey(String prefix) throws IOException {
    return reader.first(
        "SELECT key FROM value" + HAS_PREFIX + " ORDER BY key DESC LIMIT 1",
        rows -> rows.getString(1),
        prefix);
  }

  /** The total size of the values and blobs whose keys have a prefix. */
  long bytes(String prefix) throws IOException {
    return reader.number("SELECT sum(length(bytes)) FROM value" + HAS_PREFIX, prefix)
        + reader.number("SELECT sum(number) FROM blob" + HAS_PREFIX, prefix);
  }

  @Override
  public void close() throws IOException {
    reader.close();
    writer.close();
  }
}
