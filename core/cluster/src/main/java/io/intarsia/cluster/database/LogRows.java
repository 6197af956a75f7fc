package io.intarsia.cluster.database;

import io.intarsia.store.FileTrait;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The end of the recovery log, and the changes that it still lacks. Thread-safe. */
public record LogRows(CheckedDatabase database) {
  private static final String BLOB_KEYS = "(" + String.join("|", BlobStore.BLOB_FOLDERS) + ").*";

  /** The keys whose changes wait for the next entry, in a syntax that PostgreSQL shares. */
  private static final Pattern DEFERRED =
      Pattern.compile(
          Stream.of(StoreFile.values())
              .filter(kind -> kind.is(FileTrait.LOGGED_LATER))
              .map(kind ->
                  kind.names().isEmpty()
                      ? kind.folder() + ".*"
                      : String.join("|", kind.names()).replace(".", "[.]"))
              .collect(Collectors.joining("|", "^(", ")$")));

  /** The store's ID, from its header. */
  static final String STORE =
      "coalesce((select encode(substr(bytes, 17, 16), 'hex') from intarsia_value where key in"
          + " ('store', 'store.copy') order by key limit 1), '')";

  static final String HEAD = STORE + ", timeline, sent, staged, snapshot, key_change";
  static final String FORCE_ENTRY = "insert into intarsia_pending (key) values ('')";

  private static final String ROWS =
      "select key, stamp as number, bytes from intarsia_value where key !~ '^"
          + BLOB_KEYS
          + "' union all "
          + Changes.BLOBS;

  /**
   * The end of the log. An empty text means that there is none.
   *
   * @param store the store's ID
   * @param timeline increases whenever the database may have lost transactions
   * @param sent the last entry that is known to be in the bucket
   * @param staged the last entry; either {@code sent} or the one after it
   * @param snapshot the snapshot that new entries build on
   * @param keyChange the last entry that changed the keys, while the bucket may have the old ones
   */
  public record Head(
      String store, long timeline, String sent, String staged, String snapshot, String keyChange) {
    static Head read(ResultSet row) throws SQLException {
      return new Head(
          row.getString(1),
          row.getLong(2),
          row.getString(3),
          row.getString(4),
          row.getString(5),
          row.getString(6));
    }
  }

  /** An entry to upload. Unless {@code isNew}, an earlier transaction staged it. */
  public record Staged(Head head, String name, byte[] bytes, boolean isNew) {}

  /** Encodes changes as the entry that follows a head. */
  @FunctionalInterface
  public interface Encoder {
    Staged encode(Head head, List<Changes.Entry> changes) throws IOException;
  }

  /** Whether a change may be acknowledged before it is in the bucket. */
  public static boolean isDeferred(String key) {
    return DEFERRED.matcher(key).matches();
  }

  public Head head() throws IOException {
    return database.logRow(HEAD, Head::read);
  }

  /** Whether the bucket lacks a change that is not deferred or, optionally, is ten minutes old. */
  public boolean isDue(boolean includesOld) throws IOException {
    return database.logRow(
        "sent <> staged or snapshot = '' or key_change <> '' or exists (select from"
            + " intarsia_pending where key !~ ? or (? and at < now() - interval '10 minutes'))",
        row -> row.getBoolean(1),
        DEFERRED.pattern(),
        includesOld);
  }

  /** Makes the next {@link #stage} produce an entry even if nothing has changed. */
  public void forceEntry() throws IOException {
    database.unchecked().update(FORCE_ENTRY);
  }

  /**
   * Returns the entry that awaits its upload, or else makes one of the pending changes. Its bytes
   * are kept in the database, so that any host can complete the upload.
   */
  public Optional<Staged> stage(Encoder encoder) throws IOException {
    return database.call(connection -> {
      Staged last =
          Statements.query(
                  connection,
                  "select "
                      + HEAD
                      + ", coalesce(bytes, '') from intarsia_log where intarsia_checked() for update",
                  row ->
                      new Staged(Head.read(row), row.getString("staged"), row.getBytes(7), false))
              .getFirst();
      if (!last.name.equals(last.head.sent)) {
        return Optional.of(last);
      }
      List<Changes.Entry> changes = last.head.snapshot.isEmpty() ? List.of() : drain(connection);
      if (changes.isEmpty()) {
        return Optional.empty();
      }
      Staged next = encoder.encode(last.head, changes);
      boolean hasKeys = changes.stream().map(Changes.Entry::key).anyMatch(StoreFile.KEYS::matches);
      Statements.update(
          connection,
          "update intarsia_log set staged = ?, bytes = ?, key_change = ?",
          next.name,
          next.bytes,
          hasKeys ? next.name : last.head.keyChange);
      return Optional.of(next);
    });
  }

  /** This is one statement, so the log gets a state that the database really had. */
  private static List<Changes.Entry> drain(Connection connection) throws SQLException {
    return Statements.query(
        connection,
        "with drained as (delete from intarsia_pending returning key) select changed.key,"
            + " coalesce(number, ?), coalesce(bytes, '') from (select distinct key from drained)"
            + " changed left join lateral (select * from ("
            + ROWS
            + ") stored where stored.key = changed.key limit 1) found on true order by 1",
        Changes.Entry::read,
        Changes.Entry.DELETED);
  }

  /** Records that a staged entry is in the bucket. */
  public void markSent(String name) throws IOException {
    database
        .unchecked()
        .update("update intarsia_log set sent = staged, bytes = null where staged = ?", name);
  }

  /** Reads all values and blobs as they are at one moment. */
  public void readAll(Changes.Sink sink) throws IOException {
    new Changes(database).stream(ROWS, sink);
  }

  /** Makes the next entry build on a snapshot, unless it is superseded or of another timeline. */
  public void adopt(String snapshot, long timeline) throws IOException {
    database.call(connection -> {
      Statements.update(
          connection,
          "update intarsia_log set snapshot = ? where intarsia_checked() and timeline = ? and snapshot < ?",
          snapshot,
          timeline,
          snapshot);
      return Statements.update(connection, FORCE_ENTRY);
    });
  }

  /** Records that the bucket has nothing older than a snapshot. */
  public void markPruned(String snapshot) throws IOException {
    database
        .unchecked()
        .update("update intarsia_log set key_change = '' where key_change < ?", snapshot);
  }
}
