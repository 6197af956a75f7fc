package io.intarsia.store.session;

import java.time.Duration;

/**
 * A node or a server on a shared store.
 *
 * @param id of a node, the {@linkplain StoreHost#id id of its host}
 * @param kind {@code node} or {@code server}
 * @param address HOST:PORT; the host's name alone if other hosts cannot reach it
 * @param state {@code active}, {@code unreachable} or {@code gone}
 * @param cacheBytes what a node has cached
 * @param silence since its last sign, by the clock of the database
 */
public record StoreNode(
    String id, String kind, String address, String state, long cacheBytes, Duration silence) {
  /** Whether it gives signs, and other nodes reach it. */
  public boolean isActive() {
    return state.equals("active");
  }

  /** Whether it serves disks to VMs; a server does not. */
  public boolean isNode() {
    return kind.equals("node");
  }
}
