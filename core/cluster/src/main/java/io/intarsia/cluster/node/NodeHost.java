package io.intarsia.cluster.node;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.cluster.database.HostLeases;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A node's {@link StoreHost}. During a database outage, it reports no other hosts. Its ID was
 * checked when it joined.
 */
record NodeHost(HostLeases host, Reachability reachability, NodeCalls calls)
    implements StoreHost, OverlayReports {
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
    return reachability.read(host::present, Set::of);
  }

  @Override
  public List<StoreNode> nodes() throws IOException {
    return reachability.read(host::nodes, List::of);
  }

  @Override
  public List<String> olderNodes(int recordVersion) throws IOException {
    return host.olderNodes(recordVersion);
  }

  @Override
  public boolean isConnected() {
    return !reachability.isDown();
  }

  @Override
  public Journals journals() {
    return host.journals();
  }

  @Override
  public void keepUses() {
    host.keepUses();
  }

  @Override
  public String lastRecordSeen() {
    return host.lastRecordSeen();
  }

  @Override
  public OverlayReports reports() {
    return this;
  }

  @Override
  public void sendWithHeartbeats(IoSupplier<List<OverlayReports.Overlay>> all) {
    host.sendWithHeartbeats(all);
  }

  @Override
  public void send(IoSupplier<List<OverlayReports.Overlay>> some) {
    if (!reachability.isDown()) {
      host.send(some);
    }
  }

  @Override
  public List<OverlayReports.Report> read(List<Long> live) throws IOException {
    return reachability.read(() -> host.read(live), List::of);
  }

  @Override
  public void forget(long live) throws IOException {
    reachability.ifUp(() -> host.forget(live));
  }
}
