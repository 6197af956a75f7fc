package io.intarsia.cluster.node;

import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** A node as the host of what it has open. Without the database it knows nothing of others. */
record NodeHost(StoreHost host, Reachability reach) implements StoreHost {
  @Override
  public String id() {
    return host.id();
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public Coordination.Held use(String what) {
    return host.use(what);
  }

  @Override
  public Set<String> present() throws IOException {
    return reach.read(host::present, Set::of);
  }

  @Override
  public List<StoreNode> nodes() throws IOException {
    return reach.read(host::nodes, List::of);
  }
}
