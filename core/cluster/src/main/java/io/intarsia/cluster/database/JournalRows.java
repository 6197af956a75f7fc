package io.intarsia.cluster.database;

import io.intarsia.cluster.outage.UnavailableException;
import io.intarsia.store.session.Journals.Entry;
import io.intarsia.store.session.Journals.Head;
import io.intarsia.store.session.Journals.Position;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The tables of the journals, as specified in docs/internals/formats/journal.md. Thread-safe. */
public final class JournalRows implements AutoCloseable {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A page of entries takes at most 16 MiB. */
  private static final int PAGE_ROWS = 32;

  private static final String WAIT_IS_RECENT = "waited_at > now() - interval '5 minutes'";

  private static final String HEAD =
      """
      live, writer, timeline, first_entry, end_entry, next_entry, disk_bytes, bytes, fenced,
      extract(epoch from now() - at)::bigint, case when %s then waited else 0 end,
      timeline not in (select l.timeline from intarsia_log l where run = intarsia_current_run())
      """
          .formatted(WAIT_IS_RECENT);

  private static final String CLAIM =
      """
      insert into intarsia_journal as j (live, writer, timeline) values (?, ?, ?)
      on conflict (live) do update set fenced = false, timeline = excluded.timeline,
        writer = case when j.writer = ? and j.next_entry between ? and ?
                      then j.writer else excluded.writer end
      returning %s
      """
          .formatted(HEAD);

  /**
   * The warning that {@link #requireReplicated} needs must be sent, whatever the server's setting.
   */
  private static final String APPEND =
      "select intarsia_append(?, ?, ?, ?, ?, ?, ?, ?, ?), set_config('client_min_messages',"
          + " 'warning', true)";

  private static final String FENCE =
      """
      insert into intarsia_journal (live, fenced) select unnest(?::bigint[]), true order by 1
      on conflict (live) do update set fenced = true returning %s
      """
          .formatted(HEAD);

  private static final String TRIM =
      """
      with gone as (
        delete from intarsia_journal_entry e where live = ?
          and (layer < ? or number < (select first_entry from intarsia_journal where live = e.live))
        returning live, size, object),
      counted as (
        update intarsia_journal j set bytes = bytes - freed
        from (select live, sum(size) freed from gone group by live) g where j.live = g.live)
      select object from gone where object <> ''
      """;

  private static final String DELETE =
      """
      with head as (delete from intarsia_journal where live = ?),
      gone as (delete from intarsia_journal_entry where live = ? returning object)
      select object from gone where object <> ''
      """;

  /** A writer uploads an object before it appends the entry. */
  private static final String UNUSED =
      """
      select object from unnest(?::text[], ?::bigint[], ?::bigint[], ?::bigint[]) o (object, live, writer, number)
      where not exists (select from intarsia_journal_entry e
                        where (e.live, e.number, e.object) = (o.live, o.number, o.object))
        and not exists (select from intarsia_journal j
                        where (j.live, j.writer) = (o.live, o.writer) and j.next_entry <= o.number)
      """;

  private final CheckedDatabase database;
  private final ClusterCoordination coordination;

  /** Appends have their own connections, so that they never delay reads or heartbeats. */
  private @Nullable CheckedDatabase appends;

  private boolean isClosed;

  public JournalRows(CheckedDatabase database, ClusterCoordination coordination) {
    this.database = database;
    this.coordination = coordination;
  }

  private static Head head(ResultSet row) throws SQLException {
    return new Head(
        row.getLong(1),
        row.getLong(2),
        row.getLong(3),
        row.getBoolean(12),
        row.getLong(4),
        row.getLong(5),
        row.getLong(6),
        row.getLong(7),
        row.getLong(8),
        row.getBoolean(9),
        HostRows.seconds(row, 10),
        HostRows.seconds(row, 11));
  }

  private static long[] array(List<Long> ids) {
    return ids.stream().mapToLong(Long::longValue).toArray();
  }

  public List<Head> heads(List<Long> live) throws IOException {
    String select = "select " + HEAD + " from intarsia_journal where live = any(?)";
    Database plain = database.unchecked();
    return HostRows.upgrading(plain, () -> plain.query(select, JournalRows::head, array(live)));
  }

  public List<Long> list() throws IOException {
    return database.query("select live from intarsia_journal", row -> row.getLong(1));
  }

  /** Implements {@link io.intarsia.store.session.Journals#claim}. */
  public Head claim(long live, @Nullable Position known, boolean mayBeAppended) throws IOException {
    long fresh = RANDOM.nextLong(1, Long.MAX_VALUE);
    Position at = known == null ? new Position(live, fresh, 0) : known;
    return database.call(connection -> {
      long timeline = coordination.requireWriter(connection, 0);
      return Statements.query(
              connection,
              CLAIM,
              JournalRows::head,
              live,
              fresh,
              timeline,
              at.writer(),
              at.number(),
              at.number() + (mayBeAppended ? 1 : 0))
          .getFirst();
    });
  }

  /** Implements {@link io.intarsia.store.session.Journals#append}. */
  public boolean append(Position at, Entry entry, long first, long diskBytes) throws IOException {
    Object[] parameters = {
      at.live(),
      at.writer(),
      at.number(),
      entry.layer(),
      entry.size(),
      entry.bytes(),
      entry.object(),
      first,
      diskBytes
    };
    return appends()
        .read(connection -> {
          try (PreparedStatement call = connection.prepareStatement(APPEND)) {
            Statements.bind(call, parameters);
            try (ResultSet row = call.executeQuery()) {
              requireReplicated(call.getWarnings());
              return row.next() && row.getBoolean(1);
            }
          }
        });
  }

  /** A commit whose wait for the standby was canceled succeeds, with only a warning. */
  private static void requireReplicated(@Nullable SQLWarning first) throws UnavailableException {
    for (SQLWarning each = first; each != null; each = each.getNextWarning()) {
      if (String.valueOf(each.getSQLState()).matches("01000|57...")) {
        throw UnavailableException.outage("database warning: " + each.getMessage(), each);
      }
    }
  }

  private synchronized CheckedDatabase appends() throws ClosedChannelException {
    if (isClosed) {
      throw new ClosedChannelException();
    }
    if (appends == null) {
      appends = new CheckedDatabase(database.unchecked().withOwnPool(), database.check());
    }
    return appends;
  }

  public List<Head> fence(List<Long> live) throws IOException {
    return database.call(connection -> {
      CheckedDatabase.require(connection);
      return Statements.query(connection, FENCE, JournalRows::head, array(live));
    });
  }

  /** The next few entries to replay, from a number on. */
  public List<Entry> entries(Head head, int firstLayer, long from) throws IOException {
    return database.query(
        "select number, layer, size, bytes, object from intarsia_journal_entry where live = ? and"
            + " number >= ? and number < ? and layer >= ? order by number limit ?",
        row ->
            new Entry(
                row.getLong(1), row.getInt(2), row.getInt(3), row.getBytes(4), row.getString(5)),
        head.live(),
        from,
        head.end(),
        firstLayer,
        PAGE_ROWS);
  }

  /** Deletes obsolete entries, and returns their objects. */
  public List<String> trim(long live, int firstLayer) throws IOException {
    return deleting(TRIM, live, firstLayer);
  }

  /** Deletes a journal, and returns its objects. */
  public List<String> delete(long live) throws IOException {
    return deleting(DELETE, live, live);
  }

  private List<String> deleting(String statement, Object... parameters) throws IOException {
    return database.call(connection -> {
      CheckedDatabase.require(connection);
      return Statements.query(connection, statement, row -> row.getString(1), parameters);
    });
  }

  /** Those of the objects, each with the position it was staged for, that will never be read. */
  public List<String> unused(Map<String, Position> objects) throws IOException {
    return database.query(
        UNUSED,
        row -> row.getString(1),
        objects.keySet().toArray(String[]::new),
        objects.values().stream().mapToLong(Position::live).toArray(),
        objects.values().stream().mapToLong(Position::writer).toArray(),
        objects.values().stream().mapToLong(Position::number).toArray());
  }

  public void reportWait(long live, Duration wait) throws IOException {
    database
        .unchecked()
        .update(
            "update intarsia_journal set waited = ?, waited_at = now() where live = ? and (waited"
                + " <= ? or not "
                + WAIT_IS_RECENT
                + ")",
            wait.toSeconds(),
            live,
            wait.toSeconds());
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (appends != null) {
      appends.unchecked().close();
    }
  }
}
