package io.intarsia.cluster.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Keeps a host that dies in a transaction from blocking the others. PostgreSQL alone would notice
 * after two hours.
 */
final class TransactionLimits {
  /** With the renewal interval, this is still shorter than a lease. */
  static final Duration IDLE = Duration.ofSeconds(20);

  /** For a transaction that locks no rows, and whose client works between batches. */
  static final Duration IDLE_SCAN = Duration.ofMinutes(10);

  private TransactionLimits() {}

  /** Like SET LOCAL, this ends with the transaction, so it is safe behind a pooler. */
  static void set(Connection connection, Duration idle, Duration lockWait) throws SQLException {
    Statements.query(
        connection,
        "select set_config('idle_in_transaction_session_timeout', ?, true), set_config('lock_timeout', ?, true)",
        _ -> true,
        Long.toString(idle.toMillis()),
        Long.toString(lockWait.toMillis()));
  }

  /**
   * Ends the store's writing transactions whose clients have been silent for an SQL interval. The
   * idle timeout misses clients that die in the middle of a statement. Other applications, such as
   * psql, are left alone.
   */
  static void endAbandoned(Connection connection, String silence) throws SQLException {
    Statements.query(
        connection,
        """
        select pg_terminate_backend(pid) from pg_stat_activity
        where datname = current_database() and pg_has_role(usesysid, 'usage')
          and application_name in (current_setting('application_name'), 'PostgreSQL JDBC Driver')
          and backend_xid is not null and wait_event_type = 'Client' and state_change < now() - %s
          and pid in (select pid from pg_locks join pg_class on oid = relation
                      where starts_with(relname, 'intarsia_') and pg_table_is_visible(oid))
        """
            .formatted(silence),
        _ -> true);
  }
}
