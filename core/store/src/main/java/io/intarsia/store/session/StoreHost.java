package io.intarsia.store.session;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** This host among those that share a store. Thread-safe. */
public interface StoreHost {
  /** Unique among them, and the same after each start. */
  String id();

  /** For people; several hosts may have the same. */
  String name();

  /**
   * Tells the others that this host uses something, until that is closed or this host is gone.
   * Where they cannot be told now, they hear of it later.
   *
   * @param what a path, of something that only this host uses
   */
  Coordination.Held use(String what);

  /** The ids of the hosts that gave a sign lately, and what they use; this one included. */
  Set<String> present() throws IOException;

  /** The nodes and servers on the store, by kind and address. */
  default List<StoreNode> nodes() throws IOException {
    return List.of();
  }
}
