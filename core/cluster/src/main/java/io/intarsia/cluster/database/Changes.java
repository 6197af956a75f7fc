package io.intarsia.cluster.database;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;

/**
 * What the database has written since a transaction, for hosts that keep a copy of its list. Rows
 * have the number of the transaction that wrote them. Thread-safe.
 */
public final class Changes {
  /** Notes the keys of {@code gone}. */
  static final String NOTING =
      "insert into intarsia_gone (key) select key from gone on conflict (key) do update set change"
          + " = excluded.change, at = excluded.at";

  private static final int BATCH_ROWS = 2000;

  private final Database database;

  public Changes(Database database) {
    this.database = database;
  }

  /**
   * How far the database is.
   *
   * @param change all transactions with lower numbers have ended
   * @param seconds since 1970, on its clock
   * @param copy another one after a backup was restored, and after a failover: changes that were
   *     seen may be gone
   */
  public record Mark(long change, long seconds, String copy) {
    /** Of a host that has seen nothing. */
    public static final Mark NONE = new Mark(0, 0, "");
  }

  /**
   * A value or a blob.
   *
   * @param number stamp of the value, or size of the blob
   * @param bytes of the value, or the name of the blob's object without the key that it begins with
   */
  public record Entry(String key, long number, byte[] bytes) {
    /** The row of a blob. */
    public BlobRows.Row row() {
      String name = new String(bytes, StandardCharsets.UTF_8);
      return new BlobRows.Row(name.startsWith(".") ? key + name : name, number);
    }
  }

  /** Takes rows in the order of their keys. */
  @FunctionalInterface
  public interface Taker {
    /** The first row comes next, perhaps once more: the database may fail over meanwhile. */
    default void begin() throws IOException {}

    void take(Entry entry) throws IOException;
  }

  /** How far the database is now. */
  public Mark mark() throws IOException {
    return database.call(connection -> {
      try (PreparedStatement statement =
              connection.prepareStatement(
                  "select pg_snapshot_xmin(pg_current_snapshot())::text::bigint,"
                      + " extract(epoch from now())::bigint, concat_ws('-', (select"
                      + " system_identifier from pg_control_system()),"
                      + " left(pg_walfile_name(pg_current_wal_lsn()), 8), (select oid from"
                      + " pg_database where datname = current_database()),"
                      + " to_regclass('intarsia_blob')::oid)");
          ResultSet rows = statement.executeQuery()) {
        rows.next();
        return new Mark(rows.getLong(1), rows.getLong(2), rows.getString(3));
      }
    });
  }

  /**
   * Numbers the rows anew that seem to come from the future: they were restored from a backup of
   * another PostgreSQL, whose transactions had higher numbers.
   */
  public void renumber() throws IOException {
    for (String table : List.of("intarsia_value", "intarsia_blob", "intarsia_gone")) {
      database.call(connection -> {
        try (PreparedStatement statement =
            connection.prepareStatement(
                "update "
                    + table
                    + " set change = default where change >= (select"
                    + " pg_snapshot_xmax(pg_current_snapshot()))")) {
          return statement.executeUpdate();
        }
      });
    }
  }

  /**
   * Reads the values that were written since.
   *
   * @param since {@link Mark#change}; 0 for all
   */
  public void values(long since, Taker taker) throws IOException {
    read("select key, stamp, bytes from intarsia_value", since, taker);
  }

  /** The same of the blobs. */
  public void blobs(long since, Taker taker) throws IOException {
    read(
        "select key, size, convert_to(case when starts_with(object, key) then"
            + " substr(object, length(key) + 1) else object end, 'UTF8') from intarsia_blob",
        since,
        taker);
  }

  private void read(String select, long since, Taker taker) throws IOException {
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              select + (since == 0 ? "" : " where change >= ?::text::xid8") + " order by key")) {
        statement.setFetchSize(BATCH_ROWS);
        if (since != 0) {
          statement.setString(1, Long.toString(since));
        }
        try (ResultSet rows = statement.executeQuery()) {
          taker.begin();
          while (rows.next()) {
            taker.take(new Entry(rows.getString(1), rows.getLong(2), rows.getBytes(3)));
          }
        }
        return true;
      }
    });
  }

  /** Reads the keys that were deleted since. Some of them may be there again. */
  public void gone(long since, Taker taker) throws IOException {
    read("select key, 0, ''::bytea from intarsia_gone", since, taker);
  }
}
