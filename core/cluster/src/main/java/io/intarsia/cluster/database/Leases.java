package io.intarsia.cluster.database;

import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * This process's session and lock leases, renewed while it runs. A suspended or partitioned process
 * loses them, which the database detects on its next write. Thread-safe.
 */
final class Leases {
  /** After how long without renewal others may take a lock, or end a session. */
  static final String VALID = "interval '30 seconds'";

  /** Sessions last longer: they only delay gc, and must survive database outages. */
  static final String SESSION_IS_DEAD = "until < now() - interval '60 seconds'";

  private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final Database database;
  private final Set<Long> sessions = ConcurrentHashMap.newKeySet();

  /** Locks by name, with the token of this holder. */
  private final Map<String, Long> locks = new ConcurrentHashMap<>();

  private boolean renewing;

  Leases(Database database) {
    this.database = database;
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
    renew(); // those who repair a store have locks without a session
  }

  void removeLock(String name) {
    locks.remove(name);
  }

  private synchronized void renew() {
    if (!renewing) {
      renewing = true;
      Thread.ofPlatform().daemon().name("renew-leases").start(this::renewUntilDone);
    }
  }

  private void renewUntilDone() {
    while (true) {
      LockSupport.parkNanos(RENEW_NANOS);
      synchronized (this) {
        if (sessions.isEmpty() && locks.isEmpty()) {
          renewing = false;
          return;
        }
      }
      renewOnce();
    }
  }

  /** Where that fails, the next write reports it. */
  private void renewOnce() {
    try {
      database.call(this::renewAll);
    } catch (IOException e) {
      return;
    }
  }

  private boolean renewAll(Connection connection) throws SQLException {
    try (PreparedStatement session =
            connection.prepareStatement(
                "update intarsia_session set until = now() + " + VALID + " where id = ?");
        PreparedStatement lock =
            connection.prepareStatement(
                "update intarsia_lock set until = now() + "
                    + VALID
                    + " where name = ? and token = ?")) {
      for (long id : sessions) {
        session.setLong(1, id);
        session.addBatch();
      }
      session.executeBatch();
      for (Map.Entry<String, Long> held : locks.entrySet()) {
        lock.setString(1, held.getKey());
        lock.setLong(2, held.getValue());
        lock.addBatch();
      }
      lock.executeBatch();
    }
    return true;
  }

  /**
   * Checks in the writing transaction that the session (0 for none) and locks are still held, and
   * keeps them until it ends. An expired lease that nobody has taken is still valid.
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
        "this process lost contact with the database for too long, and its lease expired;"
            + " nothing was written: try again");
  }
}
