package io.intarsia.cluster.node;

import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.NodeRows.Filters;
import io.intarsia.cluster.database.Task;
import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.ObjectRange;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.net.PeerClient;
import io.intarsia.cluster.peer.net.PeerServer;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.error.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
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
  private static final Duration LIST = Duration.ofMinutes(1);
  private static final Duration FILTERS = Duration.ofSeconds(5);
  private static final Duration CACHE = Duration.ofMinutes(5);

  private final ClusterLocation cluster;
  private final long id;
  private final DatabaseMirror known;
  private final Reachability reach;
  private final NodeRows rows;
  private final Changes changes;
  private final OwnFilter own;
  private final FilterExchange filters;
  private final Peers peers;
  private final PeerFetch fetch;
  private final Ranges ranges;
  private final NodeLocation location;
  private final PeriodicTasks rounds = new PeriodicTasks();
  private final DirectoryCheck directory;
  private final IndexFetch index;
  private volatile @Nullable PeerServer server;
  private volatile @Nullable PeerClient client;
  private volatile @Nullable Health health;
  private @Nullable Closeable claim;
  private volatile String address = "";

  /** Opens what this host has. Connects to nothing yet. */
  public Node(ClusterSettings settings) throws IOException {
    this(settings, _ -> {});
  }

  /** Reports problems that an operator can fix to {@code warnings}. */
  public Node(ClusterSettings settings, Consumer<String> warnings) throws IOException {
    this.cluster = new ClusterLocation(settings, warnings);
    this.id = cluster.hostId();
    this.directory = new DirectoryCheck(cluster.directory(), cluster.parts().cache(), warnings);
    this.known = new DatabaseMirror(settings.directory());
    this.reach = new Reachability(READ_TIMEOUT, settings.timeout());
    ClusterLocation.Parts parts = cluster.parts();
    this.rows = new NodeRows(parts.database());
    this.changes = new Changes(parts.database());
    Filters setting = known.isEmpty() ? Filters.DEFAULT : known.agreement().filters();
    FilterShape shape = FilterExchange.shape(setting);
    this.own = new OwnFilter(parts.cache(), shape);
    this.peers = new Peers(NodeId.name(id), shape);
    this.fetch = new PeerFetch(peers, parts.bucket(), () -> rounds.soon("filters"));
    this.filters = new FilterExchange(peers, fetch, own, setting);
    this.ranges = new Ranges(parts.cache(), own, fetch);
    NodeCoordination coordination = new NodeCoordination(cluster.coordination(), reach);
    this.location =
        new NodeLocation(cluster, coordination, known, reach, ranges, () -> rounds.soon("list"));
    this.index = new IndexFetch(location.blobs(), known, settings.cacheBytes() / 2);
  }

  /** The store, for a library on this host. */
  public StoreLocation location() {
    return location;
  }

  /** Updates the mirror; fails if it is empty and the database is down. */
  private void refresh() throws IOException {
    if (known.isEmpty()) {
      cluster.upgrade();
      Store.header(cluster); // fails if the host's directory belongs to another store
      known.refresh(changes, rows);
      return;
    }
    List<NodeRows.Row> nodes =
        reach.readFirst(
            () -> {
              cluster.upgrade();
              return rows.list();
            },
            List::of);
    if (!reach.isAway()) {
      Store.header(cluster);
      known.nodes(nodes);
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
    filters.follow(known.agreement().filters());
    filters.renew();
    if (listen == null) {
      address = cluster.host().name();
    } else {
      PeerServer started = new PeerServer(listen, known.agreement().secret(), new Holdings());
      server = started;
      address = text(listen.getHostString(), started.port());
    }
    PeerClient asking = new PeerClient(NodeId.name(id), known.agreement().secret());
    client = asking;
    health = new Health(id, asking, peers, fetch, rows);
    reach.ifUp(() -> {
      beat();
      rows.reached(id, true); // regardless of its earlier state
    });
    meet();
    askFilters();
    rounds.begin("heartbeat", HEARTBEAT, this::beat);
    rounds.begin("list", LIST, this::renew);
    rounds.soon("list");
    rounds.begin("index", LIST, this::fetchIndex);
    rounds.soon("index");
    rounds.begin("filters", FILTERS, this::askFilters);
    rounds.begin("directory", HEARTBEAT, directory::run);
    rounds.begin("cache", CACHE, filters::renew);
  }

  static String text(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  private final class Holdings implements PeerServer.Holdings {
    @Override
    public byte @Nullable [] get(ObjectRange range, boolean fetches) throws IOException {
      return fetches ? ranges.fetched(range, true) : ranges.held(range);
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
      return own.toSend();
    }

    @Override
    public boolean reaches(String peer) {
      Health checks = health;
      return checks != null && checks.reaches(peer);
    }
  }

  /** Where other nodes ask this one, or only the name of the host; empty before it has joined. */
  public String address() {
    return address;
  }

  private NodeRows.Row row() {
    return new NodeRows.Row(
        id, NodeRows.Row.NODE, address(), NodeRows.Row.ACTIVE, VERSION, own.bytes());
  }

  /** Renews this node's row, blocking while the database is down. */
  void beat() throws IOException {
    try {
      rows.renew(row());
    } catch (IOException e) {
      reach.gone();
      peers.ill(Set.of()); // without the database, recoveries would go unnoticed
      throw e;
    }
    if (reach.back()) {
      location.coordination().beginAgain();
    }
    known.nodes(rows.list());
    meet();
    Health checks = health;
    if (checks != null && known.nodes().stream().anyMatch(this::isUnreachable)) {
      checks.recover();
    }
  }

  private boolean isUnreachable(NodeRows.Row node) {
    return node.id() == id && node.state().equals(NodeRows.Row.UNREACHABLE);
  }

  private void renew() throws IOException {
    known.refresh(changes, rows);
    filters.follow(known.agreement().filters());
  }

  /** Updates the peers from the mirror. Nodes that are gone keep their positions. */
  private void meet() {
    Map<String, String> addresses = new HashMap<>();
    Set<String> ill = new HashSet<>();
    for (NodeRows.Row node : known.nodes()) {
      if (node.id() != id && node.servesNodes() && node.version().equals(VERSION)) {
        String name = NodeId.name(node.id());
        addresses.put(name, node.address());
        if (!reach.isAway() && !node.state().equals(NodeRows.Row.ACTIVE)) {
          ill.add(name);
        }
      }
    }
    peers.members(addresses.keySet());
    peers.ill(ill);
    PeerClient connected = client;
    Health checks = health;
    if (connected != null && checks != null) {
      fetch.reach(connected, checks, addresses);
    }
  }

  void fetchIndex() throws IOException {
    index.run();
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
    return new Traffic(ranges.cacheBytes(), fetch.peerBytes(), fetch.storeBytes());
  }

  /** Whether the database answers. */
  public boolean isConnected() {
    return !reach.isAway();
  }

  /**
   * Sets the {@link NodeRows.Filters} of all nodes within a minute; null leaves a value unchanged.
   *
   * @throws ClusterException if they would take too much memory, or the database is down
   */
  public void setFilters(@Nullable Long cacheBytes, @Nullable Double wrong) throws IOException {
    Filters now = rows.agreement().filters();
    Filters wanted =
        new Filters(
            cacheBytes == null ? now.cacheBytes() : cacheBytes,
            wrong == null ? now.wrong() : wrong);
    FilterExchange.requireSmall(wanted);
    rows.set(wanted);
  }

  /** All nodes, from the database or as this host knows them. */
  public List<NodeRows.Row> nodes() throws IOException {
    return known.isEmpty() ? rows.list() : reach.read(rows::list, known::nodes);
  }

  @Override
  public void close() {
    rounds.close();
    PeerServer serving = server;
    if (serving != null) {
      serving.close();
    }
    if (!address.isEmpty()) {
      Task.attempt(() -> reach.ifUp(() -> rows.remove(id))); // otherwise the row expires
    }
    cluster.close();
    Task.attempt(known::close);
    if (claim != null) {
      Task.attempt(claim::close);
    }
  }
}
