package io.intarsia.store.session;

import java.io.IOException;
import java.util.List;
import java.util.Set;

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
}
