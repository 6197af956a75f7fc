package io.intarsia.cluster.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.outage.Outages;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL connection pool that follows the primary across failovers. Thread-safe. */
public final class Database implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 8;
  private static final long CONNECT_MILLIS = 5000;

  private static final Pattern SCHEMA_OBJECTS =
      Pattern.compile(
          "(?:create table if not exists|alter table) (\\w+)(?: add column if not exists (\\w+))?");
  private static final String MISSING_TABLE = "42P01";

  /** An unresponsive host is abandoned after 1/n of the timeout, in case of a failover. */
  private static final int SOCKET_TIMEOUT_DIVISOR = 3;

  /** SQLSTATE classes for which a retry, possibly on another host, may succeed. */
  private static final Set<String> TRANSIENT = Set.of("08", "57", "25", "40", "53");

  /**
   * With the default timeout this gives 10 seconds, which exceeds the lease renewal interval of 8.
   */
  private static final int STABLE_DIVISOR = 6;

  private final HikariDataSource pool;
  private final Outages outages;
  private volatile boolean isUp;
  private volatile long upSinceNanos = System.nanoTime();

  private Database(HikariDataSource pool, Outages outages) {
    this.pool = pool;
    this.outages = outages;
  }

  @FunctionalInterface
  public interface Work<T> {
    /** Must be idempotent: it may be retried after a commit whose outcome is unknown. */
    T run(Connection connection) throws SQLException, IOException;
  }

  /** Takes a JDBC URL and connects on first use. */
  public static Database of(String url, String user, String password, Outages outages) {
    long socketTimeoutSeconds = Math.max(1, outages.timeout().toSeconds() / SOCKET_TIMEOUT_DIVISOR);
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setUsername(user);
    config.setPassword(password);
    config.setAutoCommit(false);
    config.setMaximumPoolSize(MAX_CONNECTIONS);
    config.setMinimumIdle(0);
    config.setConnectionTimeout(CONNECT_MILLIS);
    config.setInitializationFailTimeout(-1);
    config.addDataSourceProperty("targetServerType", "primary");
    config.addDataSourceProperty("connectTimeout", "3");
    config.addDataSourceProperty("socketTimeout", Long.toString(socketTimeoutSeconds));
    config.addDataSourceProperty("hostRecheckSeconds", "2");
    config.addDataSourceProperty("tcpKeepAlive", "true");
    // poolers such as PgBouncer may run the next transaction on another connection
    config.addDataSourceProperty("prepareThreshold", "0");
    return new Database(new HikariDataSource(config), outages);
  }

  /** Creates missing tables and columns. */
  void prepare() throws IOException {
    String script = schema();
    call(connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.execute(
            "select pg_advisory_xact_lock(782364)"); // serializes concurrent schema creation
        return statement.execute(script);
      }
    });
  }

  /** Upgrades an existing store's tables; takes no table lock if nothing is missing. */
  void upgrade() throws IOException {
    String[] parts =
        SCHEMA_OBJECTS
            .matcher(schema())
            .results()
            .map(part -> part.group(1) + "." + Objects.requireNonNullElse(part.group(2), "ctid"))
            .toArray(String[]::new);
    String check =
        "select bool_and(exists (select from pg_attribute where attrelid ="
            + " to_regclass(split_part(part, '.', 1)) and attname = split_part(part, '.', 2)))"
            + " from unnest(?) part";
    if (!query(check, row -> row.getBoolean(1), (Object) parts).getFirst()) {
      prepare();
    }
  }

  private static String schema() throws IOException {
    try (InputStream in = Database.class.getResourceAsStream("schema.sql")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Runs a transaction, retrying on failover; throws {@link ClusterException} if that fails. */
  public <T> T call(Work<T> work) throws IOException {
    try (Outages.Waiting waiting = outages.begin("the database", Duration.ZERO)) {
      while (true) {
        try (Connection connection = pool.getConnection()) {
          T result = run(connection, work);
          waiting.answered();
          if (!isUp) {
            upSinceNanos = System.nanoTime();
            isUp = true;
          }
          return result;
        } catch (SQLException e) {
          if (MISSING_TABLE.equals(e.getSQLState())) {
            throw new NoSuchFileException(
                "cluster database", null, "the store's tables are missing; check database.url");
          }
          if (!isTransient(e)) {
            throw new ClusterException(
                "database error: "
                    + reason(e)
                    + (e instanceof SQLTransientConnectionException
                        ? "; check [database] in the cluster file"
                        : ""),
                e);
          }
          isUp = false;
          if (!waiting.backOff()) {
            throw new ClusterException(
                "the database is not responding: " + reason(e) + "; try again later", e);
          }
          DebugLog.retry("a database transaction failed", e);
        }
      }
    }
  }

  /** Runs one idempotent statement as a transaction. */
  void update(String sql, Object... parameters) throws IOException {
    call(connection -> Statements.update(connection, sql, parameters));
  }

  /** Runs one query as a transaction. */
  <T> List<T> query(String sql, Statements.RowReader<T> reader, Object... parameters)
      throws IOException {
    return call(connection -> Statements.query(connection, sql, reader, parameters));
  }

  /** The first row of a query, or null. */
  <T> @Nullable T first(String sql, Statements.RowReader<T> reader, Object... parameters)
      throws IOException {
    List<T> found = query(sql, reader, parameters);
    return found.isEmpty() ? null : found.getFirst();
  }

  private static boolean isTransient(SQLException e) {
    String state = e.getSQLState();
    return (state == null || state.length() < 2)
        ? e instanceof SQLTransientConnectionException
        : TRANSIENT.contains(state.substring(0, 2));
  }

  /** The database's own message, rather than the pool's. */
  private static String reason(SQLException e) {
    Throwable cause = e instanceof SQLTransientConnectionException ? e.getCause() : null;
    return String.valueOf((cause == null ? e : cause).getMessage());
  }

  private static <T> T run(Connection connection, Work<T> work) throws SQLException, IOException {
    try {
      T result = work.run(connection);
      connection.commit();
      return result;
    } catch (SQLException | IOException | RuntimeException | Error e) {
      try {
        connection.rollback();
      } catch (SQLException closed) {
        e.addSuppressed(closed); // the original failure determines whether to retry
      }
      throw e;
    }
  }

  /** Whether the database has been up long enough for all live holders to renew their leases. */
  boolean isStable() {
    return System.nanoTime() - upSinceNanos > outages.timeout().toNanos() / STABLE_DIVISOR;
  }

  @Override
  public void close() {
    pool.close();
  }
}
