package io.intarsia.cluster.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Retrying;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import io.intarsia.cluster.outage.UnavailableException;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL connection pool that follows the primary across failovers. Thread-safe. */
public final class Database implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 8;
  private static final long CONNECT_MILLIS = 5000;

  private static final Pattern SCHEMA_OBJECTS =
      Pattern.compile(
          "(?:create table if not exists|alter table) (\\w+)(?: add column if not exists (\\w+))?");

  /** An unresponsive host is abandoned after 1/n of the timeout, in case of a failover. */
  private static final int SOCKET_TIMEOUT_DIVISOR = 3;

  /** Short, because lock holders must renew their leases soon after an outage. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /**
   * Waiting for a row ends well before the socket times out, which would leave the server waiting.
   */
  private static final int LOCK_TIMEOUT_DIVISOR = 12;

  /**
   * With the default timeout this gives 10 seconds, which exceeds the lease renewal interval of 8.
   */
  private static final int STABLE_DIVISOR = 6;

  /**
   * The driver would repeat its errors on standard error. A logger keeps its level only while it is
   * referenced.
   */
  private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");

  private final HikariDataSource pool;
  private final Outages outages;
  private final Credentials<Login> logins;
  private volatile boolean isUp;
  private volatile long upSinceNanos = System.nanoTime();

  private Database(HikariDataSource pool, Credentials<Login> logins, Outages outages) {
    this.pool = pool;
    this.logins = logins;
    this.outages = outages;
  }

  public record Login(String user, String password) {}

  @FunctionalInterface
  public interface Work<T> {
    /** Must be idempotent: it may be retried after a commit whose outcome is unknown. */
    T run(Connection connection) throws SQLException, IOException;
  }

  /** Takes a JDBC URL and connects on first use. */
  public static Database of(String url, Credentials<Login> logins, Outages.Policy policy) {
    long socketTimeoutSeconds = Math.max(1, policy.timeout().toSeconds() / SOCKET_TIMEOUT_DIVISOR);
    DRIVER_LOG.setLevel(Level.OFF);
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setCredentialsProvider(() -> {
      Login login = logins.current();
      return com.zaxxer.hikari.util.Credentials.of(login.user, login.password);
    });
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
    return new Database(
        new HikariDataSource(config), logins, new Outages("the database", MAX_PAUSE, policy));
  }

  /** The same database through other connections. Closing either ends the waits of both. */
  Database withOwnPool() {
    HikariConfig config = new HikariConfig();
    pool.copyStateTo(config);
    return new Database(new HikariDataSource(config), logins, outages);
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

  /**
   * Runs a transaction, retrying on failover; throws {@link ClusterException} if that fails. The
   * server ends it if it is idle for 20 seconds.
   */
  public <T> T call(Work<T> work) throws IOException {
    return transaction(TransactionLimits.IDLE, work);
  }

  /** Like {@link #call}, for a long read that may pause. */
  <T> T scan(Work<T> work) throws IOException {
    return transaction(TransactionLimits.IDLE_SCAN, work);
  }

  private <T> T transaction(Duration idle, Work<T> work) throws IOException {
    try {
      return outages.run(Duration.ZERO, _ -> attempt(connection -> run(connection, idle, work)));
    } catch (UnavailableException e) {
      throw explained(e);
    }
  }

  private <T> T attempt(Work<T> work) throws IOException {
    Login login = logins.current();
    try (Connection connection = pool.getConnection()) {
      T result = work.run(connection);
      if (!isUp) {
        upSinceNanos = System.nanoTime();
        isUp = true;
      }
      return result;
    } catch (SQLException e) {
      UnavailableException failure = DatabaseErrors.translate(e);
      if (!failure.isRefusal() || DatabaseErrors.isConnecting(e)) {
        isUp = false;
      }
      if (DatabaseErrors.LOCK_TIMEOUT.equals(e.getSQLState())) {
        endAbandonedTransactions();
      } else if (logins.replace(login)) {
        pool.getHikariPoolMXBean().softEvictConnections();
        return attempt(work);
      }
      throw failure;
    }
  }

  private void endAbandonedTransactions() {
    try (Connection connection = pool.getConnection()) {
      TransactionLimits.endAbandoned(connection, Leases.VALID);
    } catch (SQLException e) {
      DebugLog.ignored("cannot end abandoned transactions", e);
    }
  }

  private static IOException explained(UnavailableException refusal) {
    return refusal.getCause() instanceof SQLException e
            && DatabaseErrors.MISSING_TABLE.equals(e.getSQLState())
        ? new NoSuchFileException(
            "cluster database", null, "the store's tables are missing; check database.url")
        : refusal;
  }

  /** Runs one idempotent statement as a transaction. */
  void update(String sql, Object... parameters) throws IOException {
    call(connection -> Statements.update(connection, sql, parameters));
  }

  /**
   * Runs one query without BEGIN and COMMIT. In a process that serves VMs, this may wait for hours.
   */
  <T> List<T> query(String sql, Statements.RowReader<T> reader, Object... parameters)
      throws IOException {
    return read(connection -> Statements.query(connection, sql, reader, parameters));
  }

  /** Like {@link #query}, for work that consists of one query. */
  <T> T read(Work<T> work) throws IOException {
    try {
      return outages.read(Duration.ZERO, _ -> attempt(work));
    } catch (UnavailableException e) {
      throw explained(e);
    }
  }

  /** Runs a check that a read depends on. A process that serves VMs waits until it passes. */
  void await(Task check) throws IOException {
    try {
      outages.read(
          Retrying.VM_TIMEOUT, // the check's own requests report which service is slow
          _ -> {
            try {
              check.run();
              return true;
            } catch (ClusterException e) {
              throw UnavailableException.refusal(String.valueOf(e.getMessage()), e);
            }
          });
    } catch (UnavailableException e) {
      throw e.getCause() instanceof ClusterException cause ? cause : e;
    }
  }

  /** The first row of a query, or null. */
  <T> @Nullable T first(String sql, Statements.RowReader<T> reader, Object... parameters)
      throws IOException {
    List<T> found = query(sql, reader, parameters);
    return found.isEmpty() ? null : found.getFirst();
  }

  private <T> T run(Connection connection, Duration idle, Work<T> work)
      throws SQLException, IOException {
    connection.setAutoCommit(false); // the pool resets it
    try {
      TransactionLimits.set(connection, idle, outages.timeout().dividedBy(LOCK_TIMEOUT_DIVISOR));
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

  boolean isClosed() {
    return pool.isClosed();
  }

  @Override
  public void close() {
    outages.close();
    pool.close();
  }
}
