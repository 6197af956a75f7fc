package io.intarsia.store.session;

import java.time.Duration;

/**
 * A node or a server on a shared store.
 *
 * @param id for a node, the {@linkplain StoreHost#id id of its host}
 * @param kind {@code node} or {@code server}
 * @param address HOST:PORT; only the host name if other hosts cannot reach it
 * @param state {@code active}, {@code unreachable} or {@code gone}
 * @param cacheBytes the size of a node's cached data
 * @param silence the time since its last heartbeat, by the database's clock
 */
public record StoreNode(
    String id, String kind, String address, String state, long cacheBytes, Duration silence) {
  /** Whether it sends heartbeats and other nodes can reach it. */
  public boolean isActive() {
    return state.equals("active");
  }

  /** Whether it serves disks to VMs; a server does not. */
  public boolean isNode() {
    return kind.equals("node");
  }
}
