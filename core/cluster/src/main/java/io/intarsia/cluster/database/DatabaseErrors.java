package io.intarsia.cluster.database;

import io.intarsia.cluster.outage.UnavailableException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Classifies the failures of transactions as outages or refusals. */
final class DatabaseErrors {
  static final String MISSING_TABLE = "42P01";
  static final String LOCK_TIMEOUT = "55P03";

  /** The driver's code for a server that lacks the required encryption or authentication. */
  private static final String REJECTED = "08004";

  private static final String CONNECTION_FAILURE = "08006";

  /** PgBouncer's code for all its errors, from a wrong password to a full pool. */
  private static final String PROTOCOL_VIOLATION = "08P01";

  /** SQLSTATE classes for which a retry, possibly on another host, may succeed. */
  private static final Set<String> TRANSIENT = Set.of("08", "57", "25", "40", "53");

  private DatabaseErrors() {}

  static UnavailableException translate(SQLException e) {
    if (LOCK_TIMEOUT.equals(e.getSQLState())) {
      return UnavailableException.outage(
          "another transaction is holding a lock in the database", e);
    }
    if (PROTOCOL_VIOLATION.equals(e.getSQLState())) {
      return UnavailableException.outage("database error: " + reason(e), e);
    }
    return isTransient(e)
        ? UnavailableException.outage("the database is not responding: " + reason(e), e)
        : UnavailableException.refusal(
            "database error: "
                + reason(e)
                + (isConnecting(e) ? "; check [database] in the cluster file" : "")
                + (REJECTED.equals(e.getSQLState())
                    ? ". A server on another host needs TLS, unless database.url has sslmode=prefer"
                    : ""),
            e);
  }

  /** Whether the pool could not provide a connection. */
  static boolean isConnecting(SQLException e) {
    return e instanceof SQLTransientConnectionException;
  }

  private static boolean isTransient(SQLException e) {
    String state = e.getSQLState();
    if (state == null || state.length() < 2) {
      return isConnecting(e);
    }
    return TRANSIENT.contains(state.substring(0, 2))
        && !state.equals(REJECTED)
        && !(isConnecting(e) && isTlsFailure(e));
  }

  /** The driver uses the same codes for bad certificates as for network errors. */
  private static boolean isTlsFailure(SQLException e) {
    Throwable root = e;
    for (Throwable each = e; each != null; each = each.getCause()) {
      if (each instanceof GeneralSecurityException) {
        return true;
      }
      root = each;
    }
    return root instanceof IOException
        ? root instanceof SSLException
            || root instanceof FileNotFoundException
            || root instanceof FileSystemException
        : CONNECTION_FAILURE.equals(e.getSQLState());
  }

  /** The database's own message, rather than the pool's. */
  private static String reason(SQLException e) {
    Throwable cause = isConnecting(e) ? e.getCause() : null;
    return String.valueOf((cause == null ? e : cause).getMessage()).replaceFirst("\\.$", "");
  }
}
