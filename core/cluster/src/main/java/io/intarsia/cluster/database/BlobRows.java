package io.intarsia.cluster.database;

import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreFile;
import io.intarsia.store.index.IndexLayout;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The table of blobs, which maps each key to its S3 object. Thread-safe. */
public final class BlobRows {

  /** The listed objects that have no row. */
  private static final String ORPHANS =
      " from unnest(?, ?) listed (object, size) where not exists (select from intarsia_blob b"
          + " where b.key = substring(listed.object from '(.*)[.]') and b.object = listed.object) and not exists"
          + " (select from intarsia_deleted d where d.object = listed.object and not d.orphan)";

  private final CheckedDatabase database;
  private final ClusterCoordination coordination;
  private volatile int keepDays = GcPolicy.DEFAULT.keepDays();

  public BlobRows(CheckedDatabase database, ClusterCoordination coordination) {
    this.database = database;
    this.coordination = coordination;
  }

  /** The object that holds a blob's bytes, and its size. */
  public record Row(String object, long size) {
    private static Row read(ResultSet row) throws SQLException {
      return new Row(row.getString(1), row.getLong(2));
    }

    /** Almost certainly different for each object. */
    public long stamp() {
      return object.hashCode() | 1L;
    }
  }

  /** Sets the retention of objects whose blobs are deleted from now on. */
  public void keep(int days) {
    keepDays = days;
  }

  /**
   * The row of a blob, or null. Even an outdated database may supply it, so that VMs keep reading.
   */
  public @Nullable Row find(String key) throws IOException {
    String select =
        "select object, size from intarsia_blob where key = ? union all select '', 0 where not intarsia_checked() limit 1";
    List<Row> found =
        database.read(connection -> Statements.query(connection, select, Row::read, key));
    if (key.startsWith(IndexLayout.PREFIX)) {
      found.forEach(coordination::relyOn); // check-ins reuse what a segment lists
    }
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The first rows with keys in {@code [from, to)}. */
  NavigableMap<String, Row> between(String from, String to, int limit) throws IOException {
    NavigableMap<String, Row> found = new TreeMap<>();
    database
        .query(
            "select object, size, key from intarsia_blob where key >= ? and key < ? order by key"
                + " limit ?",
            row -> Map.entry(row.getString(3), Row.read(row)),
            from,
            to,
            limit)
        .forEach(entry -> found.put(entry.getKey(), entry.getValue()));
    return found;
  }

  /** Inserts a blob's row, checking in the same transaction that the writer's leases are valid. */
  public void insert(long session, String key, Row row, boolean replaces) throws IOException {
    int inserted =
        database.call(connection -> {
          coordination.requireWriter(connection, session);
          if (replaces) {
            delete(connection, key, row.object);
          }
          return Statements.update(
              connection,
              "insert into intarsia_blob (key, object, size) values (?, ?, ?)"
                  + " on conflict (key) do update set size = excluded.size"
                  + " where intarsia_blob.object = excluded.object",
              key,
              row.object,
              row.size);
        });
    if (inserted != 1) {
      throw new FileAlreadyExistsException(key);
    }
    coordination.relyOn(row);
  }

  /**
   * Records when the object may be deleted. Until then even older releases keep it, for a database
   * restored from a backup.
   */
  private int delete(Connection connection, String key, String exceptObject) throws SQLException {
    return Statements.update(
        connection,
        "with gone as (delete from intarsia_blob where key = ? and object <> ? returning key,"
            + " object, size), noted as ("
            + Changes.RECORD_DELETIONS
            + ") insert into intarsia_deleted (object, at, size) select object, now() +"
            + " make_interval(days => ?), size from gone on conflict do nothing",
        key,
        exceptObject,
        keepDays(key));
  }

  /**
   * Each commit leaves index segments and parity behind, and repair can rebuild them. They are kept
   * only for a node that restarts from its copy of the database.
   */
  private int keepDays(String key) {
    boolean isRebuilt = StoreFile.SEGMENT.matches(key) || StoreFile.PARITY.matches(key);
    return isRebuilt ? Math.min(1, keepDays) : keepDays;
  }

  /** Deletes a blob's row. Its object remains until {@link #unused} returns it. */
  public void delete(long session, String key) throws IOException {
    database.call(connection -> {
      coordination.requireWriter(connection, session);
      return delete(connection, key, "");
    });
  }

  /** A batch of deleted objects that are past retention and predate every live session. */
  public List<String> unused() throws IOException {
    return database.query(
        "select object from intarsia_deleted where at < coalesce((select min(begun) from"
            + " intarsia_session), now()) limit 1000",
        row -> row.getString(1));
  }

  /** Those of the objects that belong to no blob, not even a deleted one. */
  public List<Row> orphans(List<Row> objects) throws IOException {
    return database.read(connection -> orphans(connection, objects));
  }

  static List<Row> orphans(Connection connection, List<Row> objects) throws SQLException {
    return Statements.query(
        connection,
        CheckedDatabase.checked("select object, size" + ORPHANS),
        Row::read,
        names(objects),
        sizes(objects));
  }

  /** Starts the retention of orphans, and returns their size. A later insert cancels it. */
  public long retire(List<Row> objects) throws IOException {
    return database.call(connection -> {
      CheckedDatabase.require(connection);

      Statements.update(connection, "lock table intarsia_blob in share mode");
      return Statements.query(
              connection,
              "with retired as (insert into intarsia_deleted (orphan, object, size, at)"
                  + " select true, object, size,"
                  + " now() + make_interval(days => ?)"
                  + ORPHANS
                  + " on conflict do nothing returning size) select coalesce(sum(size), 0) from retired",
              row -> row.getLong(1),
              keepDays,
              names(objects),
              sizes(objects))
          .getFirst();
    });
  }

  private static String[] names(List<Row> objects) {
    return objects.stream().map(Row::object).toArray(String[]::new);
  }

  private static long[] sizes(List<Row> objects) {
    return objects.stream().mapToLong(Row::size).toArray();
  }

  /** The total size of deleted blobs whose objects are still in the bucket. */
  public long keptBytes() throws IOException {
    return database
        .query("select coalesce(sum(size), 0) from intarsia_deleted", row -> row.getLong(1))
        .getFirst();
  }

  /** Forgets objects that were deleted. */
  public void forget(List<String> objects) throws IOException {
    database
        .unchecked()
        .update(
            "delete from intarsia_deleted where object = any(?)",
            (Object) objects.toArray(String[]::new));
  }

  /** A few objects that the bucket should have. */
  public List<String> sample() throws IOException {
    return database.query("select object from intarsia_blob limit 3", row -> row.getString(1));
  }

  /** The keys that begin with a prefix, sorted. */
  public List<String> list(String prefix) throws IOException {
    return database.query(
        "select key from intarsia_blob where key >= ? and key < ? order by key",
        row -> row.getString(1),
        prefix,
        Values.after(prefix));
  }

  /** Bytes of the blobs, and of the values, whose keys begin with a prefix. */
  public long bytes(String prefix) throws IOException {
    return database
        .query(
            "select (select coalesce(sum(size), 0) from intarsia_blob where starts_with(key, ?))"
                + " + (select coalesce(sum(length(bytes)), 0) from intarsia_value where"
                + " starts_with(key, ?))",
            row -> row.getLong(1),
            prefix,
            prefix)
        .getFirst();
  }
}
