package io.intarsia.store.session;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** This host among those that share a store. Thread-safe. */
public interface StoreHost {
  /** Unique among them, and the same after each start. */
  String id();

  /** The display name; not necessarily unique. */
  String name();

  /**
   * Advertises that this host uses a path, until the result is closed or the host is gone. If the
   * other hosts cannot be notified now, they are notified later.
   */
  Coordination.Held use(String what);

  /** The ids of the hosts with a recent heartbeat, including this one, and the paths they use. */
  Set<String> present() throws IOException;

  /** The nodes and servers on the store, by kind and address. */
  default List<StoreNode> nodes() throws IOException {
    return List.of();
  }

  /**
   * The addresses of the listed nodes and servers that cannot read records of this format, even if
   * they are stopped or gone. Fails during an outage of the database.
   */
  default List<String> olderNodes(int recordVersion) throws IOException {
    return List.of();
  }

  /** Null if reports cannot be exchanged. */
  default @Nullable OverlayReports reports() {
    return null;
  }

  /** Null if writes cannot be journaled. */
  default @Nullable Journals journals() {
    return null;
  }

  /** Reaches the nodes of the other hosts, and that of this one. */
  default NodeCalls calls() {
    return (_, _, _) -> {
      throw new NodeCalls.NoNodeException("the store has no nodes");
    };
  }

  /** False while a node knows that the database is down. Sends no request. */
  default boolean isConnected() {
    return true;
  }

  /** Fails if another host has this one's id, because one was cloned from the other. */
  default void requireUnique() throws IOException {}

  /** From now on, a {@link #use} that is closed lasts until it expires, as after a crash. */
  default void keepUses() {}

  /** The store's last record at the latest heartbeat, as an opaque value. Sends no request. */
  default String lastRecordSeen() {
    return "";
  }
}
