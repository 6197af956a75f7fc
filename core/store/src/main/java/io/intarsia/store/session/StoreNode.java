package io.intarsia.store.session;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node or a server on a shared store.
 *
 * @param id for a node, the {@linkplain StoreHost#id id of its host}
 * @param kind {@code node} or {@code server}
 * @param address HOST:PORT; only the host name if other hosts cannot reach it
 * @param state {@code active}, {@code unreachable}, {@code stopped} or {@code gone}
 * @param cacheBytes the size of a node's cached data
 * @param silence the time since its last heartbeat, by the database's clock
 * @param openDisks whether its cache has all that its open disks need: {@code complete}, {@code
 *     fetching}, {@code too-large} or {@code failed}; null if unknown
 * @param writtenBytes the uncommitted writes on its host, as last reported; null if unknown
 * @param writtenAge the age of the oldest of them; null if there are none or it is unknown
 * @param commits null unless it is running and commits automatically
 */
public record StoreNode(
    String id,
    String kind,
    String address,
    String state,
    long cacheBytes,
    Duration silence,
    @Nullable String openDisks,
    @Nullable Long writtenBytes,
    @Nullable Duration writtenAge,
    @Nullable Commits commits) {
  /**
   * The state of a node's automatic commits.
   *
   * @param interval the age at which a write is due
   * @param delay how long the oldest unfinished commit has been due; zero if there is none
   */
  public record Commits(Duration interval, Duration delay) {
    /** Whether a commit has been due for longer than the interval. */
    public boolean isOverdue() {
      return delay.compareTo(interval) > 0;
    }
  }

  /** Whether it was shut down while its host had live images. */
  public boolean isStopped() {
    return state.equals("stopped");
  }

  /** Whether it sends heartbeats and other nodes can reach it. */
  public boolean isActive() {
    return state.equals("active");
  }

  /** Whether it serves disks to VMs; a server does not. */
  public boolean isNode() {
    return kind.equals("node");
  }
}
