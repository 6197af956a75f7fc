package io.intarsia.directory.names;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.sqlite.InUseException;
import io.intarsia.sqlite.Sql;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The metadata database. Changes are atomic, and durable after {@link #sync}. Thread-safe. */
public final class Names implements Closeable {
  /** The number of the top directory. */
  public static final long TOP = 1;

  private static final int APPLICATION = 0x494E5444; // INTD
  private static final int VERSION = 1;
  private static final int ID_BATCH_SIZE = 1000;
  private static final String TABLES =
      """
      CREATE TABLE node (
        id INTEGER PRIMARY KEY, mode INTEGER NOT NULL, user INTEGER NOT NULL,
        user_group INTEGER NOT NULL, links INTEGER NOT NULL, size INTEGER NOT NULL,
        accessed INTEGER NOT NULL, modified INTEGER NOT NULL, changed INTEGER NOT NULL,
        device INTEGER NOT NULL, above INTEGER NOT NULL, target BLOB,
        written INTEGER NOT NULL, first_layer INTEGER NOT NULL,
        content INTEGER NOT NULL, content_bytes INTEGER NOT NULL);
      CREATE INDEX node_content ON node (content) WHERE content <> 0;
      CREATE INDEX node_unnamed ON node (links) WHERE links = 0;
      CREATE TABLE entry (
        id INTEGER PRIMARY KEY, directory INTEGER NOT NULL, name BLOB NOT NULL,
        node INTEGER NOT NULL, UNIQUE (directory, name));
      CREATE INDEX entry_listing ON entry (directory, id);
      CREATE TABLE attribute (
        node INTEGER NOT NULL, name BLOB NOT NULL, value BLOB NOT NULL,
        PRIMARY KEY (node, name)) WITHOUT ROWID;
      CREATE TABLE content (
        id INTEGER PRIMARY KEY, written INTEGER NOT NULL, version INTEGER NOT NULL,
        manifest TEXT NOT NULL, size INTEGER NOT NULL, data_bytes INTEGER NOT NULL);
      CREATE TABLE directory (image BLOB NOT NULL);
      """;

  /** A partial index, because it is scanned constantly and there may be many small files. */
  private static final String INDEX =
      "CREATE INDEX IF NOT EXISTS node_large ON node (id) WHERE " + Contents.LARGE;

  /**
   * The first three exclude other processes: the lock is taken at the first access and then held.
   */
  private static final String[] SETTINGS = {
    "PRAGMA busy_timeout = 10000", // the last process may be about to end
    "PRAGMA locking_mode = EXCLUSIVE",
    "PRAGMA journal_mode = WAL",
    "PRAGMA wal_autocheckpoint = 10000", // pages: each time costs some syncs of the disk
    "PRAGMA cache_size = -16384" // KiB
  };

  private final Sql sql;
  private final NodeRows nodes;
  private boolean unsynced;
  private long lastId;

  /** IDs up to this one are never reused, even by a later process. */
  private long reservedId;

  private Names(Sql sql) {
    this.sql = sql;
    this.nodes = new NodeRows(sql);
  }

  /** Opens or creates the database; throws {@link InUseException} if another process has it. */
  public static Names open(Path file, byte[] image, int user, int group) throws IOException {
    boolean isNew = !Files.exists(file);
    DirectoryOwner.createFile(file);
    Names names = new Names(new Sql(file, SETTINGS));
    try {
      long version = names.sql.number("PRAGMA user_version");
      if (version == 0) {
        names.change(() -> {
          names.sql.execute(TABLES);
          names.sql.update("INSERT INTO directory VALUES (?)", (Object) image);
          Tree.NewNode top = new Tree.NewNode(Node.DIRECTORY | 0755, 0, user, group, 0, null);
          names.nodes.insert(Node.of(TOP, top, TOP, 0));
          names.sql.execute(
              "PRAGMA application_id = " + APPLICATION + "; PRAGMA user_version = " + VERSION);
          return isNew;
        });
      } else if (version != VERSION || names.sql.number("PRAGMA application_id") != APPLICATION) {
        throw new IOException(file + " is damaged, or was written by a newer Intarsia release");
      }
      names.sql.execute("DROP INDEX IF EXISTS node_written; " + INDEX);
      names.lastId =
          names.sql.number(
              "SELECT max((SELECT max(id) FROM node), (SELECT max(written) FROM node),"
                  + " ifnull((SELECT max(max(id, written)) FROM content), 0),"
                  + " ifnull((SELECT max(value) FROM attribute WHERE node = 0), 0))");
      names.reservedId = names.lastId;
      return names;
    } catch (IOException | RuntimeException e) {
      names.close();
      throw e;
    }
  }

  /** Runs the work in one transaction. */
  <T> @Nullable T change(Sql.Work<T> work) throws IOException {
    return locked(() -> {
      try {
        return changeKnown(work);
      } finally {
        nodes.forgetAll();
      }
    });
  }

  /** For callers that hold the lock and pass each changed row to {@link #nodes}. */
  <T> @Nullable T changeKnown(Sql.Work<T> work) throws IOException {
    unsynced = true;
    return nodes.change(work);
  }

  /** Runs the work while holding the database lock. */
  <T> @Nullable T locked(Sql.Work<T> work) throws IOException {
    sql.lock().lock();
    try {
      return work.run();
    } finally {
      sql.lock().unlock();
    }
  }

  NodeRows nodes() {
    return nodes;
  }

  Sql sql() {
    return sql;
  }

  /** An id that was never used, since NFS clients may still hold old ones. */
  public long newId() throws IOException {
    sql.lock().lock();
    try {
      if (lastId == reservedId) {
        reservedId += ID_BATCH_SIZE;
        sql.update(
            "INSERT OR REPLACE INTO attribute VALUES (0, ?, ?)",
            "reserved".getBytes(StandardCharsets.US_ASCII),
            reservedId);
      }
      return ++lastId;
    } finally {
      sql.lock().unlock();
    }
  }

  /** Returns when all changes before the call are durable. */
  public void sync() throws IOException {
    sql.lock().lock();
    try {
      if (nodes.hasDeferred()) {
        changeKnown(() -> null);
      }
      if (unsynced) {
        // a synchronous commit also syncs all earlier ones, but only if it writes a page; SQLite
        // skips unchanged rows but always writes this number
        sql.update("PRAGMA synchronous = FULL");
        sql.update("PRAGMA application_id = " + APPLICATION);
        sql.update("PRAGMA synchronous = NORMAL");
        unsynced = false;
      }
    } finally {
      sql.lock().unlock();
    }
  }

  /** The image that has the contents of this directory. */
  public byte[] image() throws IOException {
    return Objects.requireNonNull(
        sql.first("SELECT image FROM directory", rows -> rows.getBytes(1)));
  }

  /** Nanoseconds since 1970. */
  public static long now() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000_000L + now.getNano();
  }

  /** Throws {@link ErrnoException} if the node no longer exists. */
  public Node node(long id) throws IOException {
    Node node = find(id);
    if (node == null) {
      throw new ErrnoException(ErrnoException.ENOENT);
    }
    return node;
  }

  public @Nullable Node find(long id) throws IOException {
    return locked(() -> nodes.find(id));
  }

  @Override
  public void close() throws IOException {
    sql.close();
  }
}
