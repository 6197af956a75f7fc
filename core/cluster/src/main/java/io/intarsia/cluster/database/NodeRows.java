package io.intarsia.cluster.database;

import io.intarsia.store.RecordLog;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The table of a cluster's nodes and servers. Each row is a lease, like a session. Thread-safe. */
public record NodeRows(Database database) {
  private static final int SECRET_BYTES = 32;
  private static final String HAS_OVERLAYS =
      "exists (select from intarsia_overlay where host = n.id)";

  private static final String IS_STOPPED = "state = 'stopped'";

  /** Releases before 0.8.0 have the same peer protocol version, but report no record format. */
  private static final String PEER_VERSION =
      "case when version = '' or record_version_until >= until then version else '%s' end"
          .formatted(Row.OUTDATED);

  private static final String RENEW =
      """
      with old as (
        delete from intarsia_node n where until < now() - interval '7 days' and id <> ? and not %1$s),
      feed as (delete from intarsia_gone where at < now() - interval '30 days')
      insert into intarsia_node (id, kind, address, state, version, cache_bytes, open_disks,
        commit_interval, commit_delay, until, record_version, record_version_until)
      values (?, ?, ?, 'active', ?, ?, nullif(?, ''), nullif(?, -1), ?, now() + %2$s, %3$s, now() + %2$s)
      on conflict (id) do update set address = excluded.address, state = excluded.state,
        version = excluded.version, cache_bytes = excluded.cache_bytes,
        open_disks = excluded.open_disks, commit_interval = excluded.commit_interval,
        commit_delay = excluded.commit_delay, until = excluded.until,
        record_version = excluded.record_version, record_version_until = excluded.until
      """
          .formatted(HAS_OVERLAYS, Leases.VALID, RecordLog.NEWEST_VERSION);

  private static final String LIST =
      """
      select id, kind, address,
        case when %1$s then 'stopped' when until < now() then 'gone'
          when unreachable then 'unreachable' else 'active' end state,
        %4$s as version, cache_bytes, until - %3$s beat
      from intarsia_node n where %2$s or not %1$s order by kind, address, id
      """
          .formatted(IS_STOPPED, HAS_OVERLAYS, Leases.VALID, PEER_VERSION);

  /** Reports that ended long before a node's heartbeats are not that node's. */
  private static final String WITH_WRITES =
      """
      with written as (
        select host, sum(bytes)::bigint bytes, min(since) filter (where bytes > 0) since,
          bool_or(open) open
        from intarsia_overlay group by host)
      select n.id, n.kind, n.address, n.state, n.version, n.cache_bytes,
        running.open_disks,
        extract(epoch from now() - beat)::bigint,
        case when bytes > 0 then bytes
          when n.state <> 'gone' and reported > beat - %2$s and (open is not true or reported > now() - %2$s) then 0 end,
        extract(epoch from now() - since)::bigint, running.commit_interval, running.commit_delay
      from (%1$s) n left join intarsia_host using (id) left join written on host = id
        left join intarsia_node running on running.id = n.id and running.until >= now()
      order by n.kind, n.address, n.id
      """
          .formatted(LIST, Leases.VALID);

  /**
   * A node or a server.
   *
   * @param id stable across restarts
   * @param kind {@link #NODE} or {@link #SERVER}
   * @param address HOST:PORT; only the host name if other hosts cannot connect
   * @param state {@link #ACTIVE}, {@link #UNREACHABLE}, {@link #GONE} or {@code stopped}
   * @param version of the peer protocol; nodes with different versions are not peers
   */
  public record Row(
      long id, String kind, String address, String state, String version, long cacheBytes) {
    public static final String NODE = "node";
    public static final String SERVER = "server";

    public static final String ACTIVE = "active";

    /** Its lease is current, but no other node can reach it. */
    public static final String UNREACHABLE = "unreachable";

    /** Its lease has expired. */
    public static final String GONE = "gone";

    /** The version of a node that is too old to be a peer. */
    static final String OUTDATED = "0";

    /** Why this node is neither read from nor sent messages; null unless it is too old. */
    public @Nullable String refusal() {
      return version.equals(OUTDATED)
          ? "the node %s runs a release before 0.8.0; upgrade it".formatted(address)
          : null;
    }

    /** Whether it accepts requests from other nodes. */
    public boolean servesNodes() {
      return kind.equals(NODE) && address.contains(":");
    }

    /** Reads the first columns of a result, which are in the order of the components. */
    public static Row read(ResultSet row) throws SQLException {
      return new Row(
          row.getLong(1),
          row.getString(2),
          row.getString(3),
          row.getString(4),
          row.getString(5),
          row.getLong(6));
    }
  }

  /**
   * Inserts or renews a row, ignoring its state, and deletes long-expired nodes and feed entries.
   */
  public void renew(Row row) throws IOException {
    renew(row, "", null);
  }

  /**
   * Renews a node's row, and returns all rows.
   *
   * @param openDisks see {@link StoreNode#openDisks}; empty if unknown
   */
  public List<Row> renew(Row row, String openDisks, StoreNode.@Nullable Commits commits)
      throws IOException {
    return HostRows.upgrading(
        database,
        () ->
            database.call(connection -> {
              Statements.update(
                  connection,
                  RENEW,
                  row.id,
                  row.id,
                  row.kind,
                  row.address,
                  row.version,
                  row.cacheBytes,
                  openDisks,
                  commits == null ? -1L : commits.interval().toSeconds(),
                  commits == null ? 0L : commits.delay().toSeconds());
              return Statements.query(connection, LIST, Row::read);
            }));
  }

  /** Records whether other nodes can reach a node whose lease is current. */
  public void reached(long id, boolean reached) throws IOException {
    database.update(
        "update intarsia_node set unreachable = ? where id = ? and unreachable <> ?",
        !reached,
        id,
        !reached);
  }

  /**
   * Records that a node is shutting down. It is no longer a peer. If its host has live images, it
   * stays listed, and counts as running for one more lease, in case it is only restarting.
   */
  public void stop(long id) throws IOException {
    database.call(connection -> {
      Statements.update(
          connection, "delete from intarsia_node n where id = ? and not " + HAS_OVERLAYS, id);
      return Statements.update(
          connection,
          "update intarsia_node set state = 'stopped', version = '', open_disks = null, commit_interval = null, until = now() + "
              + Leases.VALID
              + ", record_version_until = now() + "
              + Leases.VALID
              + " where id = ?",
          id);
    });
  }

  /**
   * Deletes a row. Its host's reports remain, except those of no writes that it did not vouch for.
   */
  public void remove(long id) throws IOException {
    database.update(
        "with node as (delete from intarsia_node where id = ? returning *) delete from intarsia_overlay using node where host = id and bytes = 0 and not "
            + IS_STOPPED,
        id);
  }

  /** All rows, ordered by kind and address; empty if the database has no store. */
  public List<Row> list() throws IOException {
    return read(LIST, Row::read);
  }

  /** See {@link io.intarsia.store.session.StoreHost#olderNodes}. */
  List<String> older(int recordVersion) throws IOException {
    String select =
        """
        select address from intarsia_node n where (%s or not %s)
          and (record_version >= ? and record_version_until >= until) is not true order by address
        """
            .formatted(HAS_OVERLAYS, IS_STOPPED);
    return HostRows.upgrading(
        database, () -> database.query(select, row -> row.getString(1), recordVersion));
  }

  /** The nodes for display, with what they have reported. */
  public List<StoreNode> seen() throws IOException {
    return read(WITH_WRITES, NodeRows::node);
  }

  private static StoreNode node(ResultSet found) throws SQLException {
    Row row = Row.read(found);
    return new StoreNode(
        Long.toHexString(row.id),
        row.kind,
        row.address,
        row.state,
        row.cacheBytes,
        HostRows.seconds(found, 8),
        found.getString(7),
        found.getObject(9, Long.class),
        found.getObject(10) == null ? null : HostRows.seconds(found, 10),
        found.getObject(11) == null
            ? null
            : new StoreNode.Commits(HostRows.seconds(found, 11), HostRows.seconds(found, 12)));
  }

  private <T> List<T> read(String select, Statements.RowReader<T> reader) throws IOException {
    try {
      return HostRows.upgrading(database, () -> database.query(select, reader));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** The settings that all nodes share; the secret proves read access to the database. */
  public record Agreement(byte[] secret, Filters filters) {}

  /** Bloom filter sizing: a node's cache size and the false positive rate when it is full. */
  public record Filters(long cacheBytes, double falsePositiveRate) {
    /** The default. */
    public static final Filters DEFAULT = new Filters(100L << 30, 0.01);
  }

  /** The first caller generates the secret. */
  public Agreement agreement() throws IOException {
    byte[] generated = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(generated);
    return database.call(connection -> {
      Statements.update(
          connection,
          "insert into intarsia_peer_secret (one, bytes) values (true, ?) on conflict do"
              + " nothing",
          generated);
      String select =
          "select bytes, cache_bytes, wrong from intarsia_peer_secret left join"
              + " intarsia_filter using (one)";
      return Statements.query(connection, select, NodeRows::readAgreement).getFirst();
    });
  }

  private static Agreement readAgreement(ResultSet row) throws SQLException {
    byte[] secret = row.getBytes(1);
    long cacheBytes = row.getLong(2);
    return new Agreement(
        secret, row.wasNull() ? Filters.DEFAULT : new Filters(cacheBytes, row.getDouble(3)));
  }

  /** Restores the settings that running nodes use, unless the database has its own. */
  public void offer(Agreement known) throws IOException {
    database.update(
        "with secret as (insert into intarsia_peer_secret values (true, ?) on conflict do nothing"
            + " returning one) insert into intarsia_filter select one, ?, ? from secret on conflict do nothing",
        known.secret,
        known.filters.cacheBytes,
        known.filters.falsePositiveRate);
  }

  /** Sets the Bloom filter sizing. Nodes apply it at their next heartbeat. */
  public void set(Filters filters) throws IOException {
    database.update(
        "insert into intarsia_filter (one, cache_bytes, wrong) values (true, ?, ?) on"
            + " conflict (one) do update set cache_bytes = excluded.cache_bytes, wrong ="
            + " excluded.wrong",
        filters.cacheBytes,
        filters.falsePositiveRate);
  }
}
