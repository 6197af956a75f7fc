package io.intarsia.cluster.database;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.ChangedException;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The table of a store's small values. Thread-safe. */
public final class Values {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Statements.RowReader<Long> NUMBER = row -> row.getLong(1);

  /** Records are read sequentially, so this many are prefetched. */
  private static final int PREFETCH_ROWS = 500;

  private static final int LISTED_ROWS = 2000;

  private final CheckedDatabase database;
  private final ClusterCoordination coordination;
  private final Map<String, byte[]> prefetched = new ConcurrentHashMap<>();

  /** Records that were seen to exist. Like a prefetched record, each answers one request. */
  private final Set<String> listed = ConcurrentHashMap.newKeySet();

  public Values(CheckedDatabase database, ClusterCoordination coordination) {
    this.database = database;
    this.coordination = coordination;
  }

  public void prepare() throws IOException {
    database.unchecked().prepare();
  }

  /** Upgrades the tables of a store created by an older release. */
  public void upgrade() throws IOException {
    database.unchecked().upgrade();
  }

  public byte[] read(String key) throws IOException {
    byte[] known = prefetched.remove(key);
    if (known != null) {
      return known;
    }
    int limit = key.startsWith(RecordFile.PREFIX) ? PREFETCH_ROWS : 1;
    List<Map.Entry<String, byte[]>> rows =
        database.query(
            "select key, bytes from intarsia_value where key >= ? and key < ? order by key"
                + " limit ?",
            row -> Map.entry(row.getString(1), row.getBytes(2)),
            key,
            limit == 1 ? key + "\u0001" : RecordFile.PREFIX + "a",
            limit);
    prefetched.clear();
    byte[] found = null;
    for (Map.Entry<String, byte[]> row : rows) {
      if (row.getKey().equals(key)) {
        found = row.getValue();
      } else {
        prefetched.put(row.getKey(), row.getValue());
      }
    }
    if (found == null) {
      throw new NoSuchFileException(key);
    }
    return found;
  }

  /** The next batch of records after a key, with their stamps. */
  public List<Changes.Entry> recordsAfter(String key) throws IOException {
    return database.query(
        "select key, stamp, bytes from intarsia_value where key > ? and key < ? order by key limit ?",
        Changes.Entry::read,
        key,
        after(RecordFile.PREFIX),
        PREFETCH_ROWS);
  }

  public boolean exists(String key) throws IOException {
    if (!key.startsWith(RecordFile.PREFIX)) {
      return stamp(key) != null;
    }
    if (listed.remove(key)) {
      return true;
    }
    List<String> keys =
        database.query(
            "select key from intarsia_value where key >= ? and key < ? order by key limit ?",
            row -> row.getString(1),
            key,
            after(RecordFile.PREFIX),
            LISTED_ROWS);
    listed.clear();
    keys.stream().filter(other -> !other.equals(key)).forEach(listed::add);
    return keys.contains(key);
  }

  /** The stamp of a value, or null if there is none. */
  public @Nullable Long stamp(String key) throws IOException {
    return database.first("select stamp from intarsia_value where key = ?", NUMBER, key);
  }

  /** A change: its timeline, and the new stamp unless the value was deleted. */
  public record Written(long timeline, @Nullable Long stamp) {}

  /** Implements {@link BlobStore#replace}, checking the writer's leases in the same transaction. */
  public Optional<Written> replace(long session, String key, long before, byte @Nullable [] bytes)
      throws IOException {
    long stamp = RANDOM.nextLong(1, Long.MAX_VALUE);
    prefetched.remove(key);
    listed.remove(key);
    return database.call(connection -> {
      long timeline = coordination.requireWriter(connection, session);
      return replace(connection, key, before, stamp, bytes)
          ? Optional.of(new Written(timeline, bytes == null ? null : stamp))
          : Optional.empty();
    });
  }

  /** Implements {@link BlobStore#createAll}. All values get the same stamp. */
  public Optional<Written> createAll(long session, SequencedMap<String, byte[]> created)
      throws IOException {
    long stamp = RANDOM.nextLong(1, Long.MAX_VALUE);
    created.keySet().forEach(prefetched::remove);
    created.keySet().forEach(listed::remove);
    return database.call(connection -> {
      long timeline = coordination.requireWriter(connection, session);
      boolean isFirst = true;
      for (Map.Entry<String, byte[]> value : created.entrySet()) {
        if (!replace(connection, value.getKey(), BlobStore.ABSENT, stamp, value.getValue())) {
          if (isFirst) {
            return Optional.empty();
          }
          throw new ChangedException(value.getKey()); // rolls back the others
        }
        isFirst = false;
      }
      return Optional.of(new Written(timeline, stamp));
    });
  }

  private static boolean replace(
      Connection connection, String key, long before, long stamp, byte @Nullable [] bytes)
      throws SQLException {
    Long current = lockedStamp(connection, key);
    if (current != null && current == stamp) {
      return true; // done by an earlier attempt whose outcome was unknown
    }
    if ((current == null ? BlobStore.ABSENT : current) != before) {
      return current == null && bytes == null; // deleted by such a transaction, or by others
    }
    return write(connection, key, stamp, bytes, current != null);
  }

  private static @Nullable Long lockedStamp(Connection connection, String key) throws SQLException {
    String select = "select stamp from intarsia_value where key = ? for update";
    return Statements.query(connection, select, NUMBER, key).stream().findFirst().orElse(null);
  }

  /** Returns false if another process created the value concurrently. */
  private static boolean write(
      Connection connection, String key, long stamp, byte @Nullable [] bytes, boolean exists)
      throws SQLException {
    if (bytes == null) {
      String delete = "with gone as (delete from intarsia_value where key = ? returning key) ";
      return Statements.update(connection, delete + Changes.RECORD_DELETIONS, key) == 1 || !exists;
    }
    String change =
        exists
            ? "update intarsia_value set stamp = ?, bytes = ?, change = default where key = ?"
            : "insert into intarsia_value (stamp, bytes, key) values (?, ?, ?) on conflict do nothing";
    return Statements.update(connection, change, stamp, bytes, key) == 1;
  }

  /** An ASCII upper bound for the keys with a prefix, which must end with {@code /}. */
  static String after(String prefix) {
    int last = prefix.length() - 1;
    return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
  }

  public List<String> list(String prefix) throws IOException {
    return database.query(
        "select key from intarsia_value where key >= ? and key < ? order by key",
        row -> row.getString(1),
        prefix,
        after(prefix));
  }

  /** The last key that begins with a prefix; an empty list if there is none. */
  public List<String> last(String prefix) throws IOException {
    return database.query(
        "select key from intarsia_value where key >= ? and key < ? order by key desc limit 1",
        row -> row.getString(1),
        prefix,
        after(prefix));
  }

  /** Length of a value; null if there is none. */
  public @Nullable Long size(String key) throws IOException {
    return database.first("select length(bytes) from intarsia_value where key = ?", NUMBER, key);
  }
}
