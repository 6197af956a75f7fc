package io.intarsia.cluster.database;

import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * This process's session and lock leases, renewed while it runs. A suspended or partitioned process
 * loses them, which the database detects on its next write. Thread-safe.
 */
final class Leases {
  /** The lease duration, after which others may take over a lock that was not renewed. */
  static final String VALID = "interval '30 seconds'";

  /** Sessions last longer: they only delay gc, and must survive database outages. */
  static final String SESSION_IS_DEAD = "until < now() - interval '60 seconds'";

  private final Database database;
  private final Set<Long> sessions = ConcurrentHashMap.newKeySet();

  /** Locks by name, with the token of this holder. */
  private final Map<String, Long> locks = new ConcurrentHashMap<>();

  private final Renewal renewal;

  Leases(Database database) {
    this.database = database;
    this.renewal = new Renewal(database);
  }

  void addSession(long id) {
    sessions.add(id);
    renew();
  }

  void removeSession(long id) {
    sessions.remove(id);
  }

  void addLock(String name, long token) {
    locks.put(name, token);
    renew(); // repair takes locks without a session
  }

  void removeLock(String name) {
    locks.remove(name);
  }

  /** If a renewal fails, the next write reports it. */
  private void renew() {
    renewal.start(
        "renew-leases",
        () -> sessions.isEmpty() && locks.isEmpty(),
        () -> database.call(this::renewAll));
  }

  private boolean renewAll(Connection connection) throws SQLException {
    String extend = " set until = now() + " + VALID;
    long[] ids = sessions.stream().mapToLong(Long::longValue).toArray();
    Statements.update(connection, "update intarsia_session" + extend + " where id = any(?)", ids);
    for (Map.Entry<String, Long> held : locks.entrySet()) {
      String update = "update intarsia_lock" + extend + " where name = ? and token = ?";
      Statements.update(connection, update, held.getKey(), held.getValue());
    }
    return true;
  }

  /**
   * Checks in the writing transaction that the session (0 for none) and locks are still held, and
   * keeps them until it ends. An expired lease is still valid unless it was taken over.
   */
  static void require(Connection connection, long session, Map<String, Long> held)
      throws SQLException, IOException {
    if (session != 0
        && !exists(connection, "select 1 from intarsia_session where id = ? for share", session)) {
      throw lost();
    }
    for (Map.Entry<String, Long> lock : held.entrySet()) {
      if (!exists(
          connection,
          "select 1 from intarsia_lock where token = ? and name = ? for share",
          lock.getValue(),
          lock.getKey())) {
        throw lost();
      }
    }
  }

  private static boolean exists(Connection connection, String query, Object... parameters)
      throws SQLException {
    return !Statements.query(connection, query, _ -> true, parameters).isEmpty();
  }

  private static ClusterException lost() {
    return new ClusterException(
        "the database was unreachable for too long, so nothing was written; try again");
  }
}
