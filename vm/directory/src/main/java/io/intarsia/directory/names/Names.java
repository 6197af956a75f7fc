package io.intarsia.directory.names;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.sqlite.DamagedDatabaseException;
import io.intarsia.sqlite.InUseException;
import io.intarsia.sqlite.Sql;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The metadata database. Changes are atomic, and durable after {@link #sync}. Thread-safe. */
public final class Names implements Closeable {
  /** The number of the top directory. */
  public static final long TOP = 1;

  private static final int ID_BATCH_SIZE = 1000;

  /**
   * The first three exclude other processes: the lock is taken at the first access and then held.
   */
  private static final String[] SETTINGS = {
    "PRAGMA busy_timeout = 1000", // the last process may be about to end
    "PRAGMA locking_mode = EXCLUSIVE",
    "PRAGMA journal_mode = WAL",
    "PRAGMA wal_autocheckpoint = 10000", // pages: each time costs some syncs of the disk
    "PRAGMA cache_size = -16384" // KiB
  };

  private final Sql sql;
  private final NodeRows nodes;
  private boolean unsynced;
  private volatile boolean isChanged;
  private long lastId;

  /** IDs up to this one are never reused, even by a later process. */
  private long reservedId;

  private Names(Sql sql) {
    this.sql = sql;
    this.nodes = new NodeRows(sql);
  }

  /** Creates the database of an empty directory, whose versions will belong to {@code image}. */
  public static Names create(Path file, String image, int user, int group) throws IOException {
    DirectoryOwner.createFile(file);
    return open(
        file,
        names -> {
          names.change(() -> {
            new Schema(names.sql).create(image);
            Tree.NewNode top = new Tree.NewNode(Node.DIRECTORY | 0755, 0, user, group, 0, null);
            return names.nodes.insert(Node.of(TOP, top, TOP, 0));
          });
          names.prepareChanges();
        });
  }

  /**
   * Opens an existing database. It may be changed only after {@link #prepareChanges}.
   *
   * @throws InUseException if another process has it open
   * @throws DamagedDatabaseException if it is empty or damaged
   */
  public static Names open(Path file) throws IOException {
    return open(file, names -> new Schema(names.sql).requireKnown(file));
  }

  private static Names open(Path file, IoConsumer<Names> setup) throws IOException {
    Names names = new Names(new Sql(file, SETTINGS));
    try {
      setup.accept(names);
      return names;
    } catch (IOException | RuntimeException e) {
      names.close();
      throw e;
    }
  }

  /** Upgrades the format, after which earlier releases refuse the database. */
  public void prepareChanges() throws IOException {
    Schema schema = new Schema(sql);
    if (!schema.isCurrent()) {
      change(() -> {
        schema.upgrade();
        return true;
      });
    }
    skipIdsTo(
        sql.number(
            "SELECT max((SELECT max(id) FROM node), (SELECT max(written) FROM node),"
                + " ifnull((SELECT max(max(id, written)) FROM content), 0),"
                + " ifnull((SELECT max(value) FROM attribute WHERE node = 0), 0))"));
  }

  /** Makes {@link #newId} return only higher numbers. */
  public void skipIdsTo(long id) {
    sql.lock().lock();
    try {
      if (id > lastId) {
        lastId = id;
        reservedId = id;
      }
    } finally {
      sql.lock().unlock();
    }
  }

  /** Reads the whole database; throws {@link DamagedDatabaseException} if it is damaged. */
  public void check() throws IOException {
    sql.check();
  }

  /** Whether there are changes that call for a new checkpoint. */
  public boolean isChanged() {
    return isChanged;
  }

  public void markChanged() {
    isChanged = true;
  }

  /** Copies the database for a checkpoint, and resets {@link #isChanged}. */
  public void copyTo(Path file) throws IOException {
    locked(() -> {
      sync();
      sql.copyTo(file);
      isChanged = false;
      return file;
    });
  }

  /** Runs the work in one transaction. */
  <T> @Nullable T change(Sql.Work<T> work) throws IOException {
    return locked(() -> {
      markChanged();
      return changeQuietly(work);
    });
  }

  /** A transaction that is not worth a new checkpoint. */
  <T> @Nullable T changeQuietly(Sql.Work<T> work) throws IOException {
    return locked(() -> {
      try {
        return transaction(work);
      } finally {
        nodes.forgetAll();
      }
    });
  }

  /** For callers that hold the lock and pass each changed row to {@link #nodes}. */
  <T> @Nullable T changeKnown(Sql.Work<T> work) throws IOException {
    markChanged();
    return transaction(work);
  }

  private <T> @Nullable T transaction(Sql.Work<T> work) throws IOException {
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
        transaction(() -> null);
      }
      if (unsynced) {
        // a synchronous commit also syncs all earlier ones, but only if it writes a page; SQLite
        // skips unchanged rows but always writes this number
        sql.update("PRAGMA synchronous = FULL");
        sql.update("PRAGMA application_id = " + Schema.APPLICATION);
        sql.update("PRAGMA synchronous = NORMAL");
        unsynced = false;
      }
    } finally {
      sql.lock().unlock();
    }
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
