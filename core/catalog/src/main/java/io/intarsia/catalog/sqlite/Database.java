package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogFullException;
import io.intarsia.catalog.CatalogReadOnlyException;
import io.intarsia.catalog.ChangeRefusedException;
import io.intarsia.sqlite.FullDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/** One connection, with errors of the catalog's own types. */
final class Database implements AutoCloseable {
  private static final int PRIMARY_CODE_MASK = 0xff;

  private final Connection connection;
  private final String name;
  private final CatalogCipher cipher;
  private final @Nullable Path scratch;

  /** Idle prepared statements by SQL text. Preparing one takes longer than reading a row. */
  private final Map<String, PreparedStatement> idle = new HashMap<>();

  /** The name is for error messages; {@code scratch} is a directory to delete on close. */
  Database(Connection connection, String name, CatalogCipher cipher, @Nullable Path scratch) {
    this.connection = connection;
    this.name = name;
    this.cipher = cipher;
    this.scratch = scratch;
  }

  String name() {
    return name;
  }

  CatalogCipher cipher() {
    return cipher;
  }

  long check(CanonicalRow line) {
    return cipher.check(line.toString());
  }

  /** Parameters are {@link Long}, Boolean, String, {@link Sealed}, {@code byte[]} or null. */
  Rows query(String sql, @Nullable Object... parameters) throws CatalogException {
    try {
      PreparedStatement statement = prepare(sql);
      try {
        bind(statement, parameters);
        return new Rows(this, sql, statement, statement.executeQuery());
      } catch (SQLException e) {
        statement.close();
        throw e;
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private PreparedStatement prepare(String sql) throws SQLException {
    PreparedStatement known = idle.remove(sql);
    return known == null ? connection.prepareStatement(sql) : known;
  }

  /** Returns a statement whose results are closed to the pool. */
  void giveBack(String sql, PreparedStatement statement) throws SQLException {
    boolean isFrequent =
        sql.startsWith("SELECT")
            || sql.startsWith("INSERT")
            || sql.startsWith("UPDATE")
            || sql.startsWith("DELETE")
            || sql.equals(Schema.NUMBER);
    if (!isFrequent || idle.putIfAbsent(sql, statement) != null) {
      statement.close();
    }
  }

  /** The one number that a query gives. */
  long number(String sql, @Nullable Object... parameters) throws CatalogException {
    try (Rows rows = query(sql, parameters)) {
      if (!rows.next()) {
        throw damaged("a row is missing");
      }
      return rows.integer(1);
    }
  }

  @FunctionalInterface
  interface RowReader<T> {
    T read(Rows rows) throws CatalogException;
  }

  /** Reads all rows of a query into a modifiable list. */
  <T> List<T> list(RowReader<T> reader, String sql, @Nullable Object... parameters)
      throws CatalogException {
    List<T> found = new ArrayList<>();
    try (Rows rows = query(sql, parameters)) {
      while (rows.next()) {
        found.add(reader.read(rows));
      }
    }
    return found;
  }

  /** Changes exactly one row. */
  void updateOne(String sql, @Nullable Object... parameters) throws CatalogException {
    int changed = update(sql, parameters);
    if (changed != 1) {
      throw damaged("an SQL statement changed " + changed + " rows instead of one");
    }
  }

  /** Returns the number of rows changed. */
  int update(String sql, @Nullable Object... parameters) throws CatalogException {
    try {
      PreparedStatement statement = prepare(sql);
      try {
        bind(statement, parameters);
        int changed = statement.executeUpdate();
        giveBack(sql, statement);
        return changed;
      } catch (SQLException e) {
        statement.close();
        throw e;
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Executes statements, separated by semicolons, that give no rows. */
  void execute(String statements) throws CatalogException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(statements);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Replaces all content with that of a file. */
  void restore(Path file) throws CatalogException {
    try {
      var database = connection.unwrap(SQLiteConnection.class).getDatabase();
      if (database.restore("main", file.toAbsolutePath().toString(), null) != 0) {
        throw new CatalogException("cannot read " + file, null);
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  @FunctionalInterface
  interface Work<T extends @Nullable Object> {
    T run() throws CatalogException;
  }

  /** Runs several queries on one snapshot. */
  <T extends @Nullable Object> T inSnapshot(Work<T> reading) throws CatalogException {
    return transaction("BEGIN", reading);
  }

  /** Writes in one transaction, which takes the write lock first. */
  <T extends @Nullable Object> T writing(Work<T> work) throws CatalogException {
    return transaction("BEGIN IMMEDIATE", work);
  }

  private <T extends @Nullable Object> T transaction(String begin, Work<T> work)
      throws CatalogException {
    execute(begin);
    try {
      T result = work.run();
      execute("COMMIT");
      return result;
    } catch (CatalogException | RuntimeException e) {
      rollback(e);
      throw e;
    }
  }

  /** Rolls back after an error, without masking that error. */
  void rollback(Throwable because) {
    try {
      execute("ROLLBACK");
    } catch (CatalogException e) {
      because.addSuppressed(e);
    }
  }

  CatalogDamagedException damaged(String what) {
    return damaged(name, what, null);
  }

  private static CatalogDamagedException damaged(
      String name, String what, @Nullable Throwable cause) {
    return new CatalogDamagedException(
        "the catalog "
            + name
            + " is damaged ("
            + what
            + "); to rebuild it from the store's records, run: intarsia rebuild catalog",
        cause);
  }

  CatalogException failure(SQLException e) {
    return failure(name, e);
  }

  static CatalogException failure(String name, SQLException e) {
    int code = primaryCode(e);
    String message = "the catalog " + name;
    if (code == SQLiteErrorCode.SQLITE_CORRUPT.code
        || code == SQLiteErrorCode.SQLITE_NOTADB.code
        // Our statements are valid, so these codes indicate a foreign schema or value.
        || code == SQLiteErrorCode.SQLITE_ERROR.code
        || code == SQLiteErrorCode.SQLITE_MISMATCH.code) {
      return damaged(name, String.valueOf(e.getMessage()), e);
    }
    if (FullDisk.isReason(name, code)) {
      return new CatalogFullException(name, e);
    }
    if (code == SQLiteErrorCode.SQLITE_READONLY.code) {
      return new CatalogReadOnlyException(message + " cannot be written: " + e.getMessage(), e);
    }
    if (code == SQLiteErrorCode.SQLITE_BUSY.code) {
      return new CatalogException(
          message + " is locked by another process (" + e.getMessage() + "); try again", e);
    }
    if (code == SQLiteErrorCode.SQLITE_CONSTRAINT.code) {
      return new ChangeRefusedException(
          message + " rejected an inconsistent change: " + e.getMessage(), e);
    }
    return new CatalogException(message + " cannot be used: " + e.getMessage(), e);
  }

  static int primaryCode(SQLException e) {
    return e.getErrorCode() & PRIMARY_CODE_MASK;
  }

  private void bind(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      bind(statement, i + 1, parameters[i]);
    }
  }

  /** Avoids a type switch, which would generate 20 classes at each start. */
  @SuppressWarnings("IfChainToSwitch")
  private void bind(PreparedStatement statement, int column, @Nullable Object parameter)
      throws SQLException {
    if (parameter == null) {
      statement.setObject(column, null);
    } else if (parameter instanceof Long value) {
      statement.setLong(column, value);
    } else if (parameter instanceof String value) {
      statement.setString(column, value);
    } else if (parameter instanceof Sealed value) {
      statement.setString(column, sealed(value));
    } else if (parameter instanceof Boolean value) {
      statement.setBoolean(column, value);
    } else if (parameter instanceof byte[] value) {
      statement.setBytes(column, value);
    } else {
      throw new IllegalArgumentException("unsupported column type");
    }
  }

  private @Nullable String sealed(Sealed text) {
    String value = text.value();
    return value == null ? null : cipher.seal(text.context(), value);
  }

  @Override
  public void close() throws CatalogException {
    try {
      connection.close();
      if (scratch != null) {
        ScratchCopy.delete(scratch);
      }
    } catch (SQLException e) {
      throw failure(e);
    } catch (IOException e) {
      throw new CatalogException(
          "cannot delete the temporary copy of the catalog in " + scratch + ": " + e.getMessage(),
          e);
    }
  }

  /** Closes after an error, without masking that error. */
  void closeBecause(Throwable because) {
    try {
      close();
    } catch (CatalogException e) {
      because.addSuppressed(e);
    }
  }
}
