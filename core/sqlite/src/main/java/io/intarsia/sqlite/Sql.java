package io.intarsia.sqlite;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.sqlite.JDBC;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/** A connection to a database in a file, with its prepared statements. Thread-safe. */
public final class Sql implements Closeable {
  private static final int PRIMARY_CODE = 0xFF;

  private final ReentrantLock lock = new ReentrantLock();
  private final Path file;
  private final Connection connection;
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  /**
   * Opens or creates the database and runs the {@code settings} statements.
   *
   * @throws InUseException if another process has it locked exclusively
   * @throws DamagedDatabaseException if the file is not a database
   */
  public Sql(Path file, String... settings) throws IOException {
    this.file = file;
    try {
      Properties options = new Properties();
      options.setProperty("jdbc.get_generated_keys", "false"); // a query after each INSERT
      this.connection =
          new JDBC().connect("jdbc:sqlite:file:" + file.toUri().getRawPath(), options);
      // SQLite commits by itself; the driver would try BEGIN and COMMIT after each statement
      connection.unwrap(SQLiteConnection.class).getConnectionConfig().setAutoCommit(false);
    } catch (SQLException e) {
      throw failure(e);
    }
    try {
      for (String setting : settings) {
        execute(setting);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  @FunctionalInterface
  public interface Reading<T> {
    T read(ResultSet rows) throws SQLException, IOException;
  }

  /** Held by a transaction, so that other threads' statements cannot interleave with it. */
  public ReentrantLock lock() {
    return lock;
  }

  @FunctionalInterface
  public interface Work<T> {
    @Nullable T run() throws IOException;
  }

  /** Runs the work in one transaction. */
  public <T> @Nullable T change(Work<T> work) throws IOException {
    lock.lock();
    try {
      update("BEGIN IMMEDIATE");
      try {
        T result = work.run();
        update("COMMIT");
        return result;
      } catch (IOException | RuntimeException e) {
        try {
          update("ROLLBACK");
        } catch (IOException again) {
          e.addSuppressed(again);
        }
        throw e;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Parameters are {@link Long}, Integer, Double, String, {@code byte[]} or null. */
  public <T> T query(String sql, Reading<T> reading, @Nullable Object... parameters)
      throws IOException {
    lock.lock();
    try (ResultSet rows = bound(sql, parameters).executeQuery()) {
      return reading.read(rows);
    } catch (SQLException e) {
      forget(sql);
      throw failure(e);
    } finally {
      lock.unlock();
    }
  }

  /** All rows that a query gives. */
  public <T> List<T> list(String sql, Reading<T> reading, @Nullable Object... parameters)
      throws IOException {
    Reading<List<T>> all =
        rows -> {
          List<T> found = new ArrayList<>();
          while (rows.next()) {
            found.add(reading.read(rows));
          }
          return found;
        };
    return query(sql, all, parameters);
  }

  /** The only row that a query gives, or null. */
  public <T> @Nullable T first(String sql, Reading<T> reading, @Nullable Object... parameters)
      throws IOException {
    return query(
            sql,
            rows -> rows.next() ? Optional.of(reading.read(rows)) : Optional.<T>empty(),
            parameters)
        .orElse(null);
  }

  /** The number that a query gives, or 0 for no row. */
  public long number(String sql, @Nullable Object... parameters) throws IOException {
    return query(sql, rows -> rows.next() ? rows.getLong(1) : 0L, parameters);
  }

  /** Returns the number of rows changed. */
  public int update(String sql, @Nullable Object... parameters) throws IOException {
    lock.lock();
    try {
      return bound(sql, parameters).executeUpdate();
    } catch (SQLException e) {
      forget(sql);
      throw failure(e);
    } finally {
      lock.unlock();
    }
  }

  private PreparedStatement bound(String sql, @Nullable Object... parameters) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < parameters.length; i++) {
      switch (parameters[i]) {
        case null -> statement.setObject(i + 1, null);
        case Long number -> statement.setLong(i + 1, number);
        case Integer number -> statement.setInt(i + 1, number);
        case Double number -> statement.setDouble(i + 1, number);
        case String text -> statement.setString(i + 1, text);
        case byte[] bytes -> statement.setBytes(i + 1, bytes);
        default -> throw new IllegalArgumentException("unsupported parameter: " + parameters[i]);
      }
    }
    return statement;
  }

  /** Most statements cannot be reused after a failure, such as a full disk. */
  private void forget(String sql) {
    try (PreparedStatement failed = statements.remove(sql)) {
      return;
    } catch (SQLException e) {
      return; // it was closed already
    }
  }

  /** Reads all of the database once, to find damage. */
  public void check() throws IOException {
    String found = first("PRAGMA quick_check(1)", rows -> rows.getString(1));
    if (!"ok".equals(found)) {
      throw new DamagedDatabaseException(file, found, null);
    }
  }

  /** Copies the database page by page, so that what has not changed keeps its offset. */
  public void copyTo(Path copy) throws IOException {
    lock.lock();
    try {
      int code =
          connection
              .unwrap(SQLiteConnection.class)
              .getDatabase()
              .backup("main", copy.toAbsolutePath().toString(), null);
      if (code != SQLiteErrorCode.SQLITE_OK.code) {
        throw new SQLException(SQLiteErrorCode.getErrorCode(code).message, null, code);
      }
    } catch (SQLException e) {
      throw failure(e);
    } finally {
      lock.unlock();
    }
  }

  /** Executes statements, separated by semicolons, whose rows do not matter. */
  public void execute(String sql) throws IOException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private IOException failure(SQLException e) {
    int code = e.getErrorCode() & PRIMARY_CODE;
    if (FullDisk.isReason(file.toString(), code)) {
      FileSystemException full =
          new FileSystemException(file.toString(), null, "No space left on device");
      full.initCause(e);
      return full;
    }
    if (code == SQLiteErrorCode.SQLITE_BUSY.code) {
      return new InUseException(file, e);
    }
    if (code == SQLiteErrorCode.SQLITE_CORRUPT.code || code == SQLiteErrorCode.SQLITE_NOTADB.code) {
      return new DamagedDatabaseException(file, e.getMessage(), e);
    }
    return new IOException("the database " + file + " cannot be used: " + e.getMessage(), e);
  }

  @Override
  public void close() throws IOException {
    lock.lock();
    try {
      connection.close();
    } catch (SQLException e) {
      throw failure(e);
    } finally {
      lock.unlock();
    }
  }
}
