package io.intarsia.library.live;

import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hosts that share a store. Thread-safe. */
public final class StoreHosts {
  private final Workspaces workspaces;

  public StoreHosts(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

  /** Checks within seconds that a cluster's bucket can be read. Other stores always pass. */
  public void probeBucket() throws IOException {
    workspaces.location().probe();
  }

  /** The name of this host; null if the store is not shared between hosts. */
  public @Nullable String here() {
    StoreHost host = workspaces.location().host();
    return host == null ? null : host.name();
  }

  /**
   * The nodes and servers, sorted by kind and address; empty if the store is not shared between
   * hosts. Queries only the database, not the nodes.
   *
   * @throws io.intarsia.library.error.NotAllowedException if the user may not see all images
   */
  public List<StoreNode> nodes() throws IOException {
    workspaces.permissions().requireOverview();
    StoreHost host = workspaces.location().host();
    return host == null ? List.of() : host.nodes();
  }
}
