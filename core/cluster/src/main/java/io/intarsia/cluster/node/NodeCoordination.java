package io.intarsia.cluster.node;

import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Locks need the database; sessions of readers do without it for a time. Thread-safe. */
final class NodeCoordination implements Coordination {
  private final Coordination database;
  private final Reachability reach;
  private final Set<NodeSession> sessions = ConcurrentHashMap.newKeySet();

  NodeCoordination(Coordination database, Reachability reach) {
    this.database = database;
    this.reach = reach;
  }

  @Override
  public Held lock(Lock lock) throws IOException {
    return reach.write(() -> database.lock(lock));
  }

  @Override
  public @Nullable Held tryLock(Lock lock) throws IOException {
    return reach.isAway() ? null : database.tryLock(lock);
  }

  @Override
  public Session begin() throws IOException {
    NodeSession session = new NodeSession(reach, sessions);
    reach.ifUp(() -> session.begin(database));
    return session;
  }

  /** Re-registers the sessions that expired during an outage. */
  void beginAgain() throws IOException {
    Set<Long> live = database.live().keySet();
    for (NodeSession session : sessions) {
      if (!live.contains(session.rowId())) {
        session.begin(database);
      }
    }
  }

  @Override
  public Map<Long, Long> sweep() throws IOException {
    return reach.read(database::sweep, Map::of);
  }

  /** Only writers call this, and they need the database anyway. */
  @Override
  public Instant now() throws IOException {
    return reach.write(database::now);
  }

  @Override
  public Map<Long, Long> live() throws IOException {
    return reach.read(database::live, Map::of);
  }
}
