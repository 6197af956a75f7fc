package io.intarsia.cluster.database;

import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Locks and sessions as leases. Each new lock holder gets a fencing token, checked on writes. */
public final class ClusterCoordination implements Coordination {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long MAX_PAUSE_MILLIS = 100;

  /** The epoch of a session that has seen none. */
  private static final long NONE_SEEN = -1;

  private final Database database;
  private final Leases leases;
  private final Cleaning cleaning;
  private final Map<Lock, ReentrantLock> inProcess = new EnumMap<>(Lock.class);
  private final ThreadLocal<Map<String, Long>> held = ThreadLocal.withInitial(HashMap::new);

  @FunctionalInterface
  public interface Cleaning {
    void run() throws IOException;
  }

  /** Runs {@code cleaning} after each sweep for dead sessions. */
  public ClusterCoordination(Database database, Cleaning cleaning) {
    this.database = database;
    this.cleaning = cleaning;
    this.leases = new Leases(database);
    for (Lock lock : Lock.values()) {
      inProcess.put(lock, new ReentrantLock());
    }
  }

  /** The locks of the calling thread with their tokens. */
  Map<String, Long> heldHere() {
    return held.get();
  }

  private ReentrantLock inProcess(Lock lock) {
    ReentrantLock own = inProcess.get(lock);
    if (own == null) {
      throw new IllegalStateException(lock.toString());
    }
    return own;
  }

  @Override
  public Held lock(Lock lock) throws IOException {
    ReentrantLock own = inProcess(lock);
    if (own.isHeldByCurrentThread()) {
      throw new IllegalStateException("the " + lock + " lock is already held by this thread");
    }
    own.lock();
    boolean done = false;
    try {
      long holder = RANDOM.nextLong();
      long pause = 1;
      Held taken = take(lock, own, holder);
      while (taken == null) {
        pause = Math.min(pause * 2, MAX_PAUSE_MILLIS);
        LockSupport.parkNanos(
            TimeUnit.MILLISECONDS.toNanos(pause + ThreadLocalRandom.current().nextLong(pause)));
        if (Thread.interrupted()) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted while waiting for the " + lock + " lock");
        }
        taken = take(lock, own, holder);
      }
      done = true;
      return taken;
    } finally {
      if (!done) {
        own.unlock();
      }
    }
  }

  @Override
  public @Nullable Held tryLock(Lock lock) throws IOException {
    ReentrantLock own = inProcess(lock);
    if (own.isHeldByCurrentThread() || !own.tryLock()) {
      return null;
    }
    Held taken = null;
    try {
      taken = take(lock, own, RANDOM.nextLong());
      return taken;
    } finally {
      if (taken == null) {
        own.unlock();
      }
    }
  }

  /** Takes the lock if it is free. The random {@code holder} makes retries idempotent. */
  private @Nullable Held take(Lock lock, ReentrantLock own, long holder) throws IOException {
    String name = lock.name();
    // after an outage, holders first get the time to renew
    boolean late = database.answersSteadily();
    long token = database.call(connection -> take(connection, name, holder, late));
    if (token == 0) {
      return null;
    }
    leases.addLock(name, token);
    held.get().put(name, token);
    return () -> {
      held.get().remove(name);
      leases.removeLock(name);
      try {
        database.call(connection -> release(connection, name, token));
      } finally {
        own.unlock();
      }
    };
  }

  private static long take(Connection connection, String name, long holder, boolean late)
      throws SQLException {
    try (PreparedStatement insert =
            connection.prepareStatement(
                "insert into intarsia_lock (name, token) values (?, 0) on conflict do nothing");
        PreparedStatement update =
            connection.prepareStatement(
                "update intarsia_lock set token = token + 1, holder = ?, until = now() + "
                    + Leases.VALID
                    + " where name = ? and (holder is null or holder = ? or (? and until < now()))"
                    + " returning token")) {
      insert.setString(1, name);
      insert.executeUpdate();
      update.setLong(1, holder);
      update.setString(2, name);
      update.setLong(3, holder);
      update.setBoolean(4, late);
      try (ResultSet taken = update.executeQuery()) {
        return taken.next() ? taken.getLong(1) : 0;
      }
    }
  }

  private static int release(Connection connection, String name, long token) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "update intarsia_lock set holder = null where name = ? and token = ?")) {
      statement.setString(1, name);
      statement.setLong(2, token);
      return statement.executeUpdate();
    }
  }

  @Override
  public Session begin() throws IOException {
    long id = RANDOM.nextLong();
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              "insert into intarsia_session (id, epoch, begun, until) values (?, ?, now(), now() + "
                  + Leases.VALID
                  + ") on conflict do nothing")) {
        statement.setLong(1, id);
        statement.setLong(2, NONE_SEEN);
        return statement.executeUpdate();
      }
    });
    leases.addSession(id);
    return new Row(id);
  }

  private final class Row implements Session {
    private final long id;

    Row(long id) {
      this.id = id;
    }

    @Override
    public long id() {
      return id;
    }

    @Override
    public void saw(long epoch) throws IOException {
      database.call(connection -> {
        try (PreparedStatement statement =
            connection.prepareStatement("update intarsia_session set epoch = ? where id = ?")) {
          statement.setLong(1, epoch);
          statement.setLong(2, id);
          return statement.executeUpdate();
        }
      });
    }

    @Override
    public void close() throws IOException {
      leases.removeSession(id);
      database.call(connection -> {
        try (PreparedStatement statement =
            connection.prepareStatement("delete from intarsia_session where id = ?")) {
          statement.setLong(1, id);
          return statement.executeUpdate();
        }
      });
    }
  }

  @Override
  public Map<Long, Long> sweep() throws IOException {
    database.call(connection -> {
      try (PreparedStatement statement =
          connection.prepareStatement(
              "delete from intarsia_session where " + Leases.SESSION_IS_DEAD)) {
        return statement.executeUpdate();
      }
    });
    cleaning.run();
    return live();
  }

  @Override
  public Map<Long, Long> live() throws IOException {
    return database.call(connection -> {
      try (PreparedStatement statement =
              connection.prepareStatement("select id, epoch from intarsia_session");
          ResultSet rows = statement.executeQuery()) {
        Map<Long, Long> live = new HashMap<>();
        while (rows.next()) {
          live.put(rows.getLong(1), rows.getLong(2));
        }
        return live;
      }
    });
  }

  /** The database's clock, which also times the leases. */
  @Override
  public Instant now() throws IOException {
    return database.call(connection -> {
      try (PreparedStatement statement =
              connection.prepareStatement("select (extract(epoch from now()) * 1000)::bigint");
          ResultSet rows = statement.executeQuery()) {
        rows.next();
        return Instant.ofEpochMilli(rows.getLong(1));
      }
    });
  }
}
