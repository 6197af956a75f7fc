package io.intarsia.cluster.node;

import io.intarsia.bytes.IoFunction;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.NodeRows.Filters;
import io.intarsia.cluster.database.Task;
import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.net.PeerCalls;
import io.intarsia.cluster.peer.net.PeerClient;
import io.intarsia.cluster.peer.net.PeerServer;
import io.intarsia.store.OpenDisks;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.RecoveryNeededException;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.session.StoreNode;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This host as a cluster node. It reads through its cache and its peers, and keeps serving what it
 * has during an outage of the database or the bucket. Thread-safe.
 */
public final class Node implements AutoCloseable {
  /** The peer protocol version. Nodes with different versions are not peers. */
  private static final String VERSION = "1";

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration HEARTBEAT = Duration.ofSeconds(8);
  private static final Duration KEEP_INTERVAL = Duration.ofSeconds(3);
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIRROR_INTERVAL = Duration.ofMinutes(1);
  private static final Duration FILTER_POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration FILTER_REBUILD_INTERVAL = Duration.ofMinutes(5);

  private final ClusterLocation cluster;
  private final long id;
  private final DatabaseMirror mirror;
  private final Reachability reachability;
  private final NodeRows rows;
  private final Changes changes;
  private final RecoveryWatch recovery;
  private final LocalFilter localFilter;
  private final FilterExchange filters;
  private final Peers peers;
  private final PeerFetch fetch;
  private final Downloads forPeers;
  private final AtomicLong cacheBytes = new AtomicLong();
  private final NodeLocation location;
  private final PeriodicTasks tasks = new PeriodicTasks();
  private final DirectoryCheck directory;
  private final Consumer<String> warnings;
  private final Set<String> refusals = ConcurrentHashMap.newKeySet();
  private volatile Supplier<StoreNode.@Nullable Commits> commits = () -> null;
  private volatile @Nullable KeptData kept;
  private volatile @Nullable IoFunction<byte[], byte[]> messages;
  private volatile @Nullable PeerServer server;
  private volatile @Nullable PeerClient client;
  private volatile @Nullable FailureDetector health;
  private @Nullable Closeable claim;
  private volatile String address = "";

  /** Opens the host's local state, without connecting to anything. */
  public Node(ClusterSettings settings) throws IOException {
    this(settings, _ -> {});
  }

  /** Reports problems that an operator can fix to {@code warnings}. */
  public Node(ClusterSettings settings, Consumer<String> warnings) throws IOException {
    this.cluster = new ClusterLocation(settings, warnings);
    this.id = cluster.hostId();
    this.directory = new DirectoryCheck(cluster.directory(), cluster.parts().cache(), warnings);
    this.mirror = new DatabaseMirror(settings.directory());
    this.reachability =
        new Reachability(READ_TIMEOUT, settings.timeout(), cluster.coordination()::holdsLock);
    ClusterLocation.Parts parts = cluster.parts();
    this.rows = new NodeRows(parts.database());
    this.changes = parts.changes();
    this.recovery = new RecoveryWatch(parts, mirror, reachability, warnings);
    Filters sizing = mirror.isEmpty() ? Filters.DEFAULT : mirror.agreement().filters();
    FilterShape shape = FilterExchange.shape(sizing);
    this.localFilter = new LocalFilter(parts.cache(), shape);
    this.peers = new Peers(NodeId.name(id), shape);
    this.fetch = new PeerFetch(peers, parts.bucket(), () -> tasks.soon("filters"));
    this.filters = new FilterExchange(peers, fetch, localFilter, sizing);
    this.forPeers =
        parts.downloads().from(new NodeSource(parts.cache(), localFilter, fetch, true, _ -> {}));
    Downloads downloads =
        parts
            .downloads()
            .from(new NodeSource(parts.cache(), localFilter, fetch, false, cacheBytes::addAndGet));
    NodeCoordination coordination = new NodeCoordination(cluster.coordination(), reachability);
    PeerCalls calls =
        new PeerCalls(() -> reachability.read(rows::list, mirror::nodes), this::secret);
    this.location =
        new NodeLocation(
            cluster,
            coordination,
            mirror,
            reachability,
            downloads,
            calls,
            () -> tasks.soon("list"));
    this.warnings = warnings;
  }

  /** The store, for a library on this host. */
  public StoreBackend location() {
    return location;
  }

  /** Updates the mirror; fails if it is empty and the database is down. */
  private void refresh() throws IOException {
    if (mirror.isEmpty()) {
      Store.header(cluster); // fails if the host's directory belongs to another store
      cluster.upgrade();
      mirror.refresh(changes, rows);
      return;
    }
    List<NodeRows.Row> nodes =
        reachability.readFirst(
            () -> {
              recovery.requireDatabase();
              cluster.parts().values().upgrade();
              return rows.list();
            },
            List::of);
    if (!reachability.isDown()) {
      Store.header(cluster);
      mirror.nodes(nodes);
    }
  }

  /**
   * Starts using peers, and serving them unless {@code listen} is null. Port 0 picks any port.
   *
   * @throws ClusterException if another node uses this host's directory
   */
  public void join(@Nullable InetSocketAddress listen) throws IOException {
    claim = NodeId.claim(cluster.directory());
    refresh();
    if (!reachability.isDown()) {
      cluster.host().requireUnique();
    }
    filters.follow(mirror.agreement().filters());
    filters.renew();
    if (listen == null) {
      address = cluster.host().name();
    } else {
      PeerServer started = new PeerServer(listen, this::secret, new Holdings());
      server = started;
      address = text(listen.getHostString(), started.port());
    }
    PeerClient peerClient = new PeerClient(NodeId.name(id), this::secret);
    client = peerClient;
    health = new FailureDetector(id, peerClient, peers, fetch, rows);
    reachability.ifUp(() -> {
      beat();
      rows.reached(id, true); // regardless of its earlier state
    });
    updatePeers();
    askFilters();
    tasks.begin("heartbeat", HEARTBEAT, this::beat);
    tasks.begin("reconnect", RECONNECT_INTERVAL, this::reconnect);
    tasks.begin("log", MIRROR_INTERVAL, this::completeLog);
    tasks.soon("log");
    tasks.begin("list", MIRROR_INTERVAL, this::renew);
    tasks.soon("list");
    tasks.begin("filters", FILTER_POLL_INTERVAL, this::askFilters);
    tasks.begin("directory", HEARTBEAT, directory::run);
    tasks.begin("cache", FILTER_REBUILD_INTERVAL, filters::renew);
    tasks.begin("conversion", Duration.ofDays(1), cluster.parts().cache()::convertOldFiles);
    tasks.soon("conversion");
  }

  static String text(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  private final class Holdings implements PeerServer.Holdings {
    @Override
    public byte @Nullable [] get(ObjectRange range, boolean fetches) throws IOException {
      if (!fetches) {
        return cluster.parts().cache().known(range);
      }
      byte[] bytes = new byte[range.length()];
      try (Blob blob = forPeers.open(range.object(), range.object(), range.end())) {
        blob.read(range.position(), bytes, 0, bytes.length);
      }
      return bytes;
    }

    @Override
    public void gives(ObjectRange range, String asker) {
      peers.gave(range, asker);
    }

    @Override
    public List<String> receivers(ObjectRange range) {
      return peers.receivers(range, ThreadLocalRandom.current());
    }

    @Override
    public PeerServer.Filter filter() {
      return localFilter.toSend();
    }

    @Override
    public boolean reaches(String peer) {
      FailureDetector detector = health;
      return detector != null && detector.reaches(peer);
    }

    @Override
    public byte @Nullable [] answer(byte[] message) throws IOException {
      IoFunction<byte[], byte[]> handler = messages;
      return handler == null ? null : handler.apply(message);
    }
  }

  /** Answers the messages of other hosts from now on. */
  public void answer(IoFunction<byte[], byte[]> handler) {
    messages = handler;
  }

  /** Whether other hosts can reach this node. */
  public boolean isListening() {
    return server != null;
  }

  /** The nodes may agree on another secret after a recovery. */
  private byte[] secret() {
    return mirror.agreement().secret();
  }

  /** The address that peers connect to, or only the host name; empty before {@link #join}. */
  public String address() {
    return address;
  }

  private NodeRows.Row row() {
    return new NodeRows.Row(
        id, NodeRows.Row.NODE, address(), NodeRows.Row.ACTIVE, VERSION, localFilter.bytes());
  }

  /** Renews this node's row, blocking while the database is down. */
  void beat() throws IOException {
    try {
      if (reachability.isDown()) {
        recovery.requireDatabase();
      }
      KeptData data = kept;
      mirror.nodes(rows.renew(row(), data == null ? "" : data.state(), commits.get()));
    } catch (IOException e) {
      reachability.markDown();
      peers.unhealthy(Set.of()); // without the database, recoveries would go unnoticed
      throw e;
    }
    if (reachability.markUp()) {
      location.coordination().reregisterSessions();
      tasks.soon("list");
    }
    updatePeers();
    FailureDetector detector = health;
    if (detector != null && mirror.nodes().stream().anyMatch(this::isUnreachable)) {
      detector.recover();
    }
  }

  private boolean isUnreachable(NodeRows.Row node) {
    return node.id() == id && node.state().equals(NodeRows.Row.UNREACHABLE);
  }

  void completeLog() throws IOException {
    cluster.parts().log().catchUp(true);
  }

  private void reconnect() throws IOException {
    if (reachability.isDown()) {
      beat();
    }
  }

  void renew() throws IOException {
    try {
      if (mirror.refresh(changes, rows)) {
        location.coordination().reregisterSessions();
      }
    } catch (RecoveryNeededException e) {
      reachability.markDown();
      throw e;
    }
    filters.follow(mirror.agreement().filters());
    KeptData data = kept;
    if (data != null) {
      data.findMovedDisks();
    }
  }

  /** Updates the peers from the mirror. Nodes that are gone keep their positions. */
  private void updatePeers() {
    Map<String, String> addresses = new HashMap<>();
    Set<String> unhealthy = new HashSet<>();
    for (NodeRows.Row node : mirror.nodes()) {
      String refusal = node.refusal();
      if (refusal != null
          && node.id() != id
          && node.state().equals(NodeRows.Row.ACTIVE)
          && refusals.add(refusal)) {
        warnings.accept(refusal);
      }
      if (node.id() != id && node.servesNodes() && node.version().equals(VERSION)) {
        String name = NodeId.name(node.id());
        addresses.put(name, node.address());
        if (!reachability.isDown() && !node.state().equals(NodeRows.Row.ACTIVE)) {
          unhealthy.add(name);
        }
      }
    }
    peers.members(addresses.keySet());
    peers.unhealthy(unhealthy);
    PeerClient connected = client;
    FailureDetector detector = health;
    if (connected != null && detector != null) {
      fetch.reach(connected, detector, addresses);
    }
  }

  /** Keeps the index, and all that these disks need, in the cache from now on. */
  public void keep(OpenDisks disks) {
    KeptData data = new KeptData(location, disks, warnings);
    kept = data;
    disks.beforeRenewal(next -> {
      renew();
      data.prepare(next);
    });
    tasks.begin("keep", KEEP_INTERVAL, data::update);
    tasks.begin("pins", HEARTBEAT, data::renewPinsIfDue);
    tasks.soon("keep");
    tasks.soon("heartbeat");
  }

  /** Reports the state of automatic commits with each heartbeat from now on. */
  public void reportCommits(Supplier<StoreNode.@Nullable Commits> state) {
    commits = state;
    tasks.soon("heartbeat");
  }

  void askFilters() {
    PeerClient connected = client;
    if (connected != null) {
      filters.ask(connected);
    }
  }

  /** Bytes read by source; {@code store} includes those fetched from the bucket for peers. */
  public record Traffic(long cache, long peers, long store) {}

  public Traffic traffic() {
    return new Traffic(cacheBytes.get(), fetch.peerBytes(), fetch.storeBytes());
  }

  /** Whether the database answers. */
  public boolean isConnected() {
    return !reachability.isDown();
  }

  /**
   * Sets the {@link NodeRows.Filters} of all nodes within a minute; null leaves a value unchanged.
   *
   * @throws ClusterException if they would take too much memory, or the database is down
   */
  public void setFilters(@Nullable Long cacheBytes, @Nullable Double falsePositiveRate)
      throws IOException {
    Filters now = rows.agreement().filters();
    Filters wanted =
        new Filters(
            cacheBytes == null ? now.cacheBytes() : cacheBytes,
            falsePositiveRate == null ? now.falsePositiveRate() : falsePositiveRate);
    FilterExchange.requireWithinMemoryLimit(wanted);
    rows.set(wanted);
  }

  /** All nodes, from the database or, during an outage, from the mirror. */
  public List<StoreNode> nodes() throws IOException {
    return mirror.isEmpty() ? rows.seen() : reachability.readFirst(rows::seen, this::mirroredNodes);
  }

  private List<StoreNode> mirroredNodes() {
    return mirror.nodes().stream()
        .map(row ->
            new StoreNode(
                NodeId.name(row.id()),
                row.kind(),
                row.address(),
                row.state(),
                row.cacheBytes(),
                Duration.ZERO,
                null,
                null,
                null,
                null))
        .toList();
  }

  /** Removes the nodes and servers with this address from the list, unless they are running. */
  public void forget(String retired) throws IOException {
    List<StoreNode> named =
        rows.seen().stream().filter(node -> node.address().equals(retired)).toList();
    List<StoreNode> ended =
        named.stream()
            .filter(node -> node.isStopped() || node.state().equals(NodeRows.Row.GONE))
            .toList();
    if (ended.isEmpty()) {
      throw new ClusterException(
          named.isEmpty()
              ? "there is no node '" + retired + "'; run 'intarsia nodes' to list nodes"
              : "the node " + retired + " is running: stop it first");
    }
    for (StoreNode node : ended) {
      rows.remove(NodeId.of(node.id()));
    }
  }

  @Override
  public void close() {
    tasks.close();
    PeerServer serving = server;
    if (serving != null) {
      serving.close();
    }
    if (!address.isEmpty()) {
      Task.attempt(() -> reachability.ifUp(() -> rows.stop(id))); // otherwise the row expires
    }
    cluster.close();
    Task.attempt(mirror::close);
    if (claim != null) {
      Task.attempt(claim::close);
    }
  }
}
