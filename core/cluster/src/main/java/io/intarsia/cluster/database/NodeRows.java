package io.intarsia.cluster.database;

import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes and servers of a cluster as rows, each valid for a time like a session. Thread-safe.
 */
public final class NodeRows {
  private static final int SECRET_BYTES = 32;

  private final Database database;

  public NodeRows(Database database) {
    this.database = database;
  }

  /**
   * A node or a server.
   *
   * @param id stable across restarts
   * @param kind {@link #NODE} or {@link #SERVER}
   * @param address HOST:PORT; only the host name if other hosts cannot connect
   * @param state {@link #ACTIVE}, {@link #UNREACHABLE} or {@link #GONE}
   * @param version of the peer protocol; nodes with different versions are not peers
   */
  public record Row(
      long id, String kind, String address, String state, String version, long cacheBytes) {
    public static final String NODE = "node";
    public static final String SERVER = "server";

    public static final String ACTIVE = "active";

    /** Its lease is current, but no other node can reach it. */
    public static final String UNREACHABLE = "unreachable";

    /** It has not renewed its row. */
    public static final String GONE = "gone";

    /** Whether other nodes can ask it. */
    public boolean servesNodes() {
      return kind.equals(NODE) && address.contains(":");
    }
  }

  /** Makes or renews a row, whatever state it names, and forgets what went long ago. */
  public void renew(Row row) throws IOException {
    database.call(connection -> {
      try (PreparedStatement old =
              connection.prepareStatement(
                  "with old as (delete from intarsia_node where until < now() - interval '7 days')"
                      + " delete from intarsia_gone where at < now() - interval '30 days'");
          PreparedStatement own =
              connection.prepareStatement(
                  "insert into intarsia_node (id, kind, address, state, version, cache_bytes,"
                      + " until) values (?, ?, ?, 'active', ?, ?, now() + "
                      + Leases.VALID
                      + ") on conflict (id) do update set address = excluded.address, version ="
                      + " excluded.version, cache_bytes = excluded.cache_bytes, until ="
                      + " excluded.until")) {
        old.executeUpdate();
        own.setLong(1, row.id);
        own.setString(2, row.kind);
        own.setString(3, row.address);
        own.setString(4, row.version);
        own.setLong(5, row.cacheBytes);
        return own.executeUpdate();
      }
    });
  }

  /** Notes whether other nodes reach one that renews its row. */
  public void reached(long id, boolean reached) throws IOException {
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              "update intarsia_node set unreachable = ? where id = ? and unreachable <> ?")) {
        statement.setBoolean(1, !reached);
        statement.setLong(2, id);
        statement.setBoolean(3, !reached);
        return statement.executeUpdate();
      }
    });
  }

  /** Deletes the row of a node that ends. */
  public void remove(long id) throws IOException {
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement("delete from intarsia_node where id = ?")) {
        statement.setLong(1, id);
        return statement.executeUpdate();
      }
    });
  }

  /** All of them, by kind and address; none if the store is older than nodes. */
  public List<Row> list() throws IOException {
    return read().stream().map(Seen::row).toList();
  }

  /** The nodes for display, with the time since each row was renewed. */
  List<StoreNode> seen() throws IOException {
    return read().stream().map(Seen::node).toList();
  }

  private record Seen(Row row, Duration silence) {
    StoreNode node() {
      return new StoreNode(
          Long.toHexString(row.id), row.kind, row.address, row.state, row.cacheBytes, silence);
    }
  }

  private List<Seen> read() throws IOException {
    try {
      return database.call(NodeRows::select);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private static List<Seen> select(Connection connection) throws SQLException {
    try (PreparedStatement statement =
            connection.prepareStatement(
                "select id, kind, address, case when until < now() then 'gone' when unreachable"
                    + " then 'unreachable' else 'active' end, version, cache_bytes, greatest(0,"
                    + " extract(epoch from now() - until + "
                    + Leases.VALID
                    + "))::bigint from intarsia_node order by kind, address, id");
        ResultSet rows = statement.executeQuery()) {
      List<Seen> nodes = new ArrayList<>();
      while (rows.next()) {
        Row row =
            new Row(
                rows.getLong(1),
                rows.getString(2),
                rows.getString(3),
                rows.getString(4),
                rows.getString(5),
                rows.getLong(6));
        nodes.add(new Seen(row, Duration.ofSeconds(rows.getLong(7))));
      }
      return nodes;
    }
  }

  /** The settings that all nodes share; the secret proves read access to the database. */
  public record Agreement(byte[] secret, Filters filters) {}

  /** Bloom filter sizing: a node's cache size and the false positive rate when it is full. */
  public record Filters(long cacheBytes, double wrong) {
    /** The default. */
    public static final Filters DEFAULT = new Filters(100L << 30, 0.01);
  }

  /** The first caller generates the secret. */
  public Agreement agreement() throws IOException {
    byte[] made = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(made);
    return database.call(connection -> {
      try (PreparedStatement insert =
              connection.prepareStatement(
                  "insert into intarsia_peer_secret (one, bytes) values (true, ?) on conflict do"
                      + " nothing");
          PreparedStatement select =
              connection.prepareStatement(
                  "select bytes, cache_bytes, wrong from intarsia_peer_secret left join"
                      + " intarsia_filter using (one)")) {
        insert.setBytes(1, made);
        insert.executeUpdate();
        try (ResultSet rows = select.executeQuery()) {
          rows.next();
          byte[] secret = rows.getBytes(1);
          long cacheBytes = rows.getLong(2);
          return new Agreement(
              secret,
              rows.wasNull() ? Filters.DEFAULT : new Filters(cacheBytes, rows.getDouble(3)));
        }
      }
    });
  }

  /** Sets what filters are made for. Nodes follow at their next heartbeat. */
  public void set(Filters filters) throws IOException {
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              "insert into intarsia_filter (one, cache_bytes, wrong) values (true, ?, ?) on"
                  + " conflict (one) do update set cache_bytes = excluded.cache_bytes, wrong ="
                  + " excluded.wrong")) {
        statement.setLong(1, filters.cacheBytes);
        statement.setDouble(2, filters.wrong);
        return statement.executeUpdate();
      }
    });
  }
}
