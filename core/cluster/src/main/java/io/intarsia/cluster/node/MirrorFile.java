package io.intarsia.cluster.node;

import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.Changes.Entry;
import io.intarsia.cluster.database.Changes.Mark;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.NodeRows.Agreement;
import io.intarsia.cluster.database.NodeRows.Filters;
import io.intarsia.cluster.database.Task;
import io.intarsia.sqlite.DamagedException;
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
    "PRAGMA journal_mode = WAL", // who reads does not wait while a list is fetched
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
  private static final String BEGIN = " WHERE key BETWEEN ?1 AND ?1 || char(1114111)";

  private final Sql writing;
  private final Sql reading;

  /** The shared settings, and the position in the change feed. */
  record State(Agreement agreement, Mark mark) {}

  /** Opens it, or makes an empty one in place of one that is damaged. */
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
    this.writing = opened;
    this.reading = other;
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
    } catch (DamagedException e) {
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

  /** The state, or null if the cluster's database was never asked. */
  @Nullable State state() throws IOException {
    return reading.first(
        "SELECT * FROM state",
        rows ->
            new State(
                new Agreement(rows.getBytes(1), new Filters(rows.getLong(2), rows.getDouble(3))),
                new Mark(rows.getLong(4), rows.getLong(5), rows.getString(6))));
  }

  List<NodeRows.Row> nodes() throws IOException {
    return reading.list("SELECT * FROM node", NodeRows.Row::read);
  }

  /** Runs the work in one transaction. */
  void change(Task work) throws IOException {
    writing.change(() -> {
      work.run();
      return null;
    });
  }

  void remove(String key) throws IOException {
    writing.update("DELETE FROM value WHERE key = ?", key);
    writing.update("DELETE FROM blob WHERE key = ?", key);
  }

  @FunctionalInterface
  interface Source {
    void read(Changes.Taker taker) throws IOException;
  }

  /**
   * Inserts in batches, which is five times faster; {@code isFullReload} replaces the whole table.
   */
  void put(String table, boolean isFullReload, Source source) throws IOException {
    List<Object> waiting = new ArrayList<>();
    source.read(
        new Changes.Taker() {
          @Override
          public void begin() throws IOException {
            waiting.clear();
            if (isFullReload) {
              writing.update("DELETE FROM " + table);
            }
          }

          @Override
          public void take(Entry entry) throws IOException {
            Collections.addAll(waiting, entry.key(), entry.number(), entry.bytes());
            if (waiting.size() == 3 * BATCH_ROWS) {
              insert(table, waiting);
            }
          }
        });
    if (!waiting.isEmpty()) {
      insert(table, waiting);
    }
  }

  private void insert(String table, List<Object> entries) throws IOException {
    String more = ", (?, ?, ?)".repeat(entries.size() / 3 - 1);
    writing.update(
        "INSERT OR REPLACE INTO " + table + " VALUES (?, ?, ?)" + more, entries.toArray());
    entries.clear();
  }

  void write(List<NodeRows.Row> nodesNow, Agreement common, Mark reached) throws IOException {
    writing.update("DELETE FROM node");
    for (NodeRows.Row node : nodesNow) {
      writing.update(
          "INSERT INTO node VALUES (?, ?, ?, ?, ?, ?)",
          node.id(),
          node.kind(),
          node.address(),
          node.state(),
          node.version(),
          node.cacheBytes());
    }
    writing.update("DELETE FROM state");
    writing.update(
        "INSERT INTO state VALUES (?, ?, ?, ?, ?, ?)",
        common.secret(),
        common.filters().cacheBytes(),
        common.filters().wrong(),
        reached.change(),
        reached.seconds(),
        reached.copy());
  }

  @Nullable Entry find(String table, String key) throws IOException {
    return reading.first(
        "SELECT number, bytes FROM " + table + " WHERE key = ?",
        rows -> new Entry(key, rows.getLong(1), rows.getBytes(2)),
        key);
  }

  List<String> keys(String prefix) throws IOException {
    return reading.list(
        "SELECT key FROM value" + BEGIN + " UNION ALL SELECT key FROM blob" + BEGIN + " ORDER BY 1",
        rows -> rows.getString(1),
        prefix);
  }

  /** Bytes of all whose keys begin with a prefix. */
  long bytes(String prefix) throws IOException {
    return reading.number("SELECT sum(length(bytes)) FROM value" + BEGIN, prefix)
        + reading.number("SELECT sum(number) FROM blob" + BEGIN, prefix);
  }

  @Override
  public void close() throws IOException {
    reading.close();
    writing.close();
  }
}
