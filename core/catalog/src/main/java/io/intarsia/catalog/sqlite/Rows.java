package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogLimits;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A query result with columns numbered from 1. Unexpected values are reported as damage. */
final class Rows implements AutoCloseable {
  private final Database database;
  private final String sql;
  private final PreparedStatement statement;
  private final ResultSet results;
  private boolean isClosed;

  Rows(Database database, String sql, PreparedStatement statement, ResultSet results) {
    this.sql = sql;
    this.database = database;
    this.statement = statement;
    this.results = results;
  }

  boolean next() throws CatalogException {
    try {
      return results.next();
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  long integer(int column) throws CatalogException {
    return required(integerOrNull(column), column);
  }

  @Nullable Long integerOrNull(int column) throws CatalogException {
    try {
      long value = results.getLong(column);
      return value == 0 && results.wasNull() ? null : value;
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  boolean flag(int column) throws CatalogException {
    return integer(column) != 0;
  }

  String text(int column) throws CatalogException {
    return required(textOrNull(column), column);
  }

  @Nullable String textOrNull(int column) throws CatalogException {
    try {
      return results.getString(column);
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  /** Decrypts a text column. */
  String sealed(int column, String context) throws CatalogException {
    return required(sealedOrNull(column, context), column);
  }

  @Nullable String sealedOrNull(int column, String context) throws CatalogException {
    String text = textOrNull(column);
    try {
      return text == null ? null : database.cipher().open(context, text);
    } catch (IllegalArgumentException e) {
      throw database.damaged("cannot decrypt the value in column " + column);
    }
  }

  /** Whether the catalog uses {@link HiddenNumbers}. */
  boolean hidesNumbers() {
    return !database.cipher().isPlain();
  }

  /** Parses {@link HiddenNumbers}, which must not be negative. */
  long[] hidden(String joined, int count) throws CatalogException {
    try {
      return HiddenNumbers.numbers(joined, count);
    } catch (IllegalArgumentException e) {
      throw database.damaged("a numeric field is missing or invalid");
    }
  }

  /** Bytes, stored either plain or as encrypted digits. */
  byte[] bytes(int column, String context) throws CatalogException {
    if (database.cipher().isPlain()) {
      return bytes(column);
    }
    try {
      return HexFormat.of().parseHex(sealed(column, context));
    } catch (IllegalArgumentException e) {
      throw database.damaged("invalid hexadecimal value in column " + column);
    }
  }

  private byte[] bytes(int column) throws CatalogException {
    byte @Nullable [] value;
    try {
      value = results.getBytes(column);
    } catch (SQLException e) {
      throw database.failure(e);
    }
    return required(value, column);
  }

  byte[] fingerprint(int column) throws CatalogException {
    return requireFingerprint(bytes(column));
  }

  byte[] requireFingerprint(byte[] value) throws CatalogException {
    if (value.length != CatalogLimits.FINGERPRINT_BYTES) {
      throw database.damaged("invalid fingerprint length");
    }
    return value;
  }

  Instant time(int column) throws CatalogException {
    return required(timeOrNull(column), column);
  }

  @Nullable Instant timeOrNull(int column) throws CatalogException {
    Long millis = integerOrNull(column);
    if (millis == null) {
      return null;
    }
    if (millis < CatalogLimits.FIRST_MILLIS || millis > CatalogLimits.LAST_MILLIS) {
      throw database.damaged("a timestamp is out of range");
    }
    return Instant.ofEpochMilli(millis);
  }

  /** Compares the checksum in a column with that of the row as it was read. */
  void requireCheck(int column, CanonicalRow line) throws CatalogException {
    if (integer(column) != database.check(line)) {
      throw database.damaged("row checksum mismatch: " + line.shortened());
    }
  }

  CatalogDamagedException damaged(String what) {
    return database.damaged(what);
  }

  private <T> T required(@Nullable T value, int column) throws CatalogException {
    if (value == null) {
      throw database.damaged("unexpected NULL in column " + column);
    }
    return value;
  }

  @Override
  public void close() throws CatalogException {
    if (isClosed) {
      return; // the statement may serve another query already
    }
    isClosed = true;
    try {
      results.close();
      database.giveBack(sql, statement);
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }
}
