package io.intarsia.cluster.database;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.cluster.database.LogRows.Head;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Puts a database into service after it has been compared with the bucket, which begins a new
 * timeline. Each change is one transaction, and does nothing unless the head is still the one that
 * was compared. Thread-safe.
 */
public record Timelines(Database database) {
  private static final int BATCH_ROWS = 2000;
  private static final int BATCH_BYTES = 4 << 20;

  /** The head of any database, even an empty one. Its timeline is 0 if it keeps no log. */
  public Head head() throws IOException {
    return database.call(Timelines::head);
  }

  private static Head head(Connection connection) throws SQLException {
    if (!isTrue(connection, "select to_regclass('intarsia_value') is not null")) {
      return new Head("", 0, "", "", "", "");
    }
    // Without the triggers, the tables come from an older release or an unfinished restore.
    boolean keepsLog =
        isTrue(
            connection,
            "select count(*) = 2 and to_regclass('intarsia_log') is not null from pg_trigger where"
                + " tgname = 'intarsia_change' and tgrelid in (to_regclass('intarsia_value'),"
                + " to_regclass('intarsia_blob'))");
    String none = "select " + LogRows.STORE + ", 0 as timeline, '', '', '', ''";
    String stored = " union all select " + LogRows.HEAD + " from intarsia_log order by timeline";
    return Statements.query(connection, keepsLog ? none + stored : none, Head::read).getLast();
  }

  private static boolean isTrue(Connection connection, String query) throws SQLException {
    return Statements.query(connection, query, row -> row.getBoolean(1)).contains(true);
  }

  /** Whether the database has been restored from a dump since it was last in service. */
  public boolean isRestored() throws IOException {
    return database.call(connection ->
        head(connection).timeline() != 0
            && isTrue(connection, "select origin <> intarsia_current_origin() from intarsia_log"));
  }

  /** A few objects that the store's bucket must have. */
  public List<String> sampleObjects() throws IOException {
    return database.query(
        "select object from intarsia_blob order by random() limit 20", row -> row.getString(1));
  }

  /** Takes a database out of service on all hosts, unless it has been recovered meanwhile. */
  public void suspend(Head compared) throws IOException {
    database.update("update intarsia_log set run = '' where timeline = ?", compared.timeline());
  }

  /** Accepts a database that agrees with the bucket. */
  public void confirm(Head compared) throws IOException {
    begin(compared, 0, _ -> true);
  }

  /** Accepts a database that is newer than the bucket, whose log ends at {@code last}. */
  public boolean restartLog(Head compared, String last, long lastTimeline) throws IOException {
    return begin(compared, lastTimeline, connection -> moveHead(connection, last, ""));
  }

  /** Replaces all values and blobs with the result of the log that ends at {@code last}. */
  public boolean refill(
      Head compared, String last, long lastTimeline, String snapshot, IoConsumer<Changes.Sink> log)
      throws IOException {
    return begin(
        compared,
        lastTimeline,
        connection -> {
          Statements.update(connection, "truncate intarsia_value, intarsia_blob, intarsia_gone");
          Loader loader = new Loader(connection);
          log.accept(loader);
          loader.flush();
          Statements.update(connection, "truncate intarsia_pending");
          // The log may still have removed keys, and the leases belong to the replaced state.
          Statements.update(
              connection, "update intarsia_log set key_change = ?, origin = ''", last);
          return moveHead(connection, last, snapshot);
        });
  }

  private static int moveHead(Connection connection, String last, String snapshot)
      throws SQLException {
    return Statements.update(
        connection,
        "update intarsia_log set sent = ?, staged = ?, bytes = null, snapshot = ?",
        last,
        last,
        snapshot);
  }

  private boolean begin(Head compared, long lastTimeline, Database.Work<?> change)
      throws IOException {
    if (compared.timeline() == 0) {
      database.upgrade();
    }
    return database.call(connection -> {
      Statements.query(connection, "select pg_advisory_xact_lock(782364)", _ -> true);
      if (!head(connection).equals(compared)) {
        return false;
      }
      if (compared.timeline() == 0) {
        install(connection);
      }
      change.run(connection);
      // The clock separates timelines that began from the same dump.
      Statements.update(
          connection,
          "update intarsia_log set timeline = greatest(timeline + 1, ?, (extract(epoch from"
              + " clock_timestamp()) * 1000)::bigint), run = intarsia_current_run()",
          lastTimeline + 1);
      String noteOrigin =
          "update intarsia_log set origin = intarsia_current_origin() where origin <>"
              + " intarsia_current_origin()";
      if (Statements.update(connection, noteOrigin) == 1) {
        endLeases(connection);
        dropJournals(connection);
      }
      return true;
    });
  }

  /** Keeps the leases, because hosts of an older release may be at work. */
  private static void install(Connection connection) throws SQLException, IOException {
    try (InputStream in = Timelines.class.getResourceAsStream("recovery-log.sql");
        Statement statement = connection.createStatement()) {
      statement.execute(
          new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8));
      statement.execute("update intarsia_log set origin = intarsia_current_origin()");
    }
    moveHead(connection, "", "");
  }

  /** A writer from before a restore may rely on blobs whose rows are gone, so it must fail. */
  private static void endLeases(Connection connection) throws SQLException {
    Statements.update(connection, "delete from intarsia_session");
    Statements.update(
        connection,
        "insert into intarsia_lock (name, token) select unnest(?), timeline * 1000 from"
            + " intarsia_log on conflict (name) do update set token = excluded.token, holder ="
            + " null",
        (Object) Stream.of(Coordination.Lock.values()).map(Enum::name).toArray(String[]::new));
  }

  /** Restored journals lack flushed writes, and may name deleted objects. Their hosts redo them. */
  private static void dropJournals(Connection connection) throws SQLException {
    if (isTrue(connection, "select to_regclass('intarsia_journal') is not null")) {
      Statements.update(connection, "truncate intarsia_journal, intarsia_journal_entry");
    }
  }

  /** Applies rows in batches. */
  private static final class Loader implements Changes.Sink {
    private final Connection connection;
    private final Map<String, Changes.Entry> batch = new HashMap<>();
    private long batchBytes;

    Loader(Connection connection) {
      this.connection = connection;
    }

    @Override
    public void accept(Changes.Entry entry) throws IOException {
      batch.put(entry.key(), entry);
      batchBytes += entry.bytes().length;
      if (batch.size() >= BATCH_ROWS || batchBytes >= BATCH_BYTES) {
        try {
          flush();
        } catch (SQLException e) {
          throw new ClusterException("cannot refill the database: " + e.getMessage(), e);
        }
      }
    }

    void flush() throws SQLException {
      Object keys = batch.keySet().toArray(String[]::new);
      Statements.update(connection, "delete from intarsia_value where key = any(?)", keys);
      Statements.update(connection, "delete from intarsia_blob where key = any(?)", keys);
      insert("intarsia_value (key, stamp, bytes) select key, number, bytes", false);
      insert(
          "intarsia_blob (key, size, object) select key, number, convert_from(bytes, 'UTF8')",
          true);
      batch.clear();
      batchBytes = 0;
    }

    private void insert(String target, boolean blobs) throws SQLException {
      List<Changes.Entry> rows =
          batch.values().stream()
              .filter(row -> !row.isDeleted() && BlobStore.isBlob(row.key()) == blobs)
              .toList();
      Statements.update(
          connection,
          "insert into " + target + " from unnest(?, ?, ?) batch (key, number, bytes)",
          rows.stream().map(Changes.Entry::key).toArray(String[]::new),
          rows.stream().mapToLong(Changes.Entry::number).toArray(),
          rows.stream()
              .map(row -> blobs ? row.row().object().getBytes(StandardCharsets.UTF_8) : row.bytes())
              .toArray(byte[][]::new));
    }
  }
}
