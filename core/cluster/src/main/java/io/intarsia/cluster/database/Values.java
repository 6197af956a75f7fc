package io.intarsia.cluster.database;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The small values of a store as rows. Thread-safe. */
public final class Values {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Records are read sequentially, so this many are prefetched. */
  private static final int AHEAD = 500;

  private final Database database;
  private final ClusterCoordination coordination;
  private final Map<String, byte[]> ahead = new ConcurrentHashMap<>();

  public Values(Database database, ClusterCoordination coordination) {
    this.database = database;
    this.coordination = coordination;
  }

  public void prepare() throws IOException {
    database.prepare();
  }

  /** Upgrades the tables of a store created by an older release. */
  public void upgrade() throws IOException {
    database.upgrade();
  }

  public byte[] read(String key) throws IOException {
    byte[] known = ahead.remove(key);
    if (known != null) {
      return known;
    }
    int most = key.startsWith(RecordFile.PREFIX) ? AHEAD : 1;
    byte[] read =
        database.call(connection -> {
          try (PreparedStatement statement =
              connection.prepareStatement(
                  "select key, bytes from intarsia_value where key >= ? and key < ? order by key"
                      + " limit ?")) {
            statement.setString(1, key);
            statement.setString(2, most == 1 ? key + "\u0001" : RecordFile.PREFIX + "a");
            statement.setInt(3, most);
            return first(key, statement);
          }
        });
    return read;
  }

  private byte[] first(String key, PreparedStatement statement) throws SQLException, IOException {
    ahead.clear();
    byte[] first = null;
    try (ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        if (rows.getString(1).equals(key)) {
          first = rows.getBytes(2);
        } else {
          ahead.put(rows.getString(1), rows.getBytes(2));
        }
      }
    }
    if (first == null) {
      throw new NoSuchFileException(key);
    }
    return first;
  }

  /** The stamp of a value, or null if there is none. */
  public @Nullable Long stamp(String key) throws IOException {
    List<Long> found =
        database.call(connection -> {
          try (PreparedStatement statement =
              connection.prepareStatement("select stamp from intarsia_value where key = ?")) {
            statement.setString(1, key);
            try (ResultSet rows = statement.executeQuery()) {
              return rows.next() ? List.of(rows.getLong(1)) : List.<Long>of();
            }
          }
        });
    return found.isEmpty() ? null : found.getFirst();
  }

  /** Implements {@link BlobStore#replace}, checking the writer's leases in the same transaction. */
  public boolean replace(long session, String key, long before, byte @Nullable [] bytes)
      throws IOException {
    long stamp = RANDOM.nextLong(1, Long.MAX_VALUE);
    ahead.remove(key);
    return database.call(connection -> {
      Leases.require(connection, session, coordination.heldHere());
      Long now = lockedStamp(connection, key);
      if (now != null && now == stamp) {
        return true; // done by an earlier attempt whose outcome was unknown
      }
      if ((now == null ? BlobStore.ABSENT : now) != before) {
        return now == null && bytes == null; // deleted by such a transaction, or by others
      }
      return write(connection, key, stamp, bytes, now != null);
    });
  }

  private static @Nullable Long lockedStamp(Connection connection, String key) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("select stamp from intarsia_value where key = ? for update")) {
      statement.setString(1, key);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? rows.getLong(1) : null;
      }
    }
  }

  /** False if another process made the value at the same time. */
  private static boolean write(
      Connection connection, String key, long stamp, byte @Nullable [] bytes, boolean exists)
      throws SQLException {
    String change =
        bytes == null
            ? "with gone as (delete from intarsia_value where key = ? returning key) "
                + Changes.NOTING
            : exists
                ? "update intarsia_value set stamp = ?, bytes = ?, change = default where key = ?"
                : "insert into intarsia_value (stamp, bytes, key) values (?, ?, ?)"
                    + " on conflict do nothing";
    try (PreparedStatement statement = connection.prepareStatement(change)) {
      int at = 1;
      if (bytes != null) {
        statement.setLong(at++, stamp);
        statement.setBytes(at++, bytes);
      }
      statement.setString(at, key);
      return statement.executeUpdate() == 1 || (bytes == null && !exists);
    }
  }

  /** An ASCII upper bound for the keys with a prefix, which must end with {@code /}. */
  static String after(String prefix) {
    int last = prefix.length() - 1;
    return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
  }

  public List<String> list(String prefix) throws IOException {
    return database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              "select key from intarsia_value where key >= ? and key < ? order by key")) {
        statement.setString(1, prefix);
        statement.setString(2, after(prefix));
        List<String> keys = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery()) {
          while (rows.next()) {
            keys.add(rows.getString(1));
          }
        }
        return keys;
      }
    });
  }

  /** Length of a value; null if there is none. */
  public @Nullable Long size(String key) throws IOException {
    List<Long> found =
        database.call(connection -> {
          try (PreparedStatement statement =
              connection.prepareStatement(
                  "select length(bytes) from intarsia_value where key = ?")) {
            statement.setString(1, key);
            try (ResultSet rows = statement.executeQuery()) {
              return rows.next() ? List.of(rows.getLong(1)) : List.<Long>of();
            }
          }
        });
    return found.isEmpty() ? null : found.getFirst();
  }
}
