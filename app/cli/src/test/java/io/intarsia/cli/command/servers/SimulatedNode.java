package io.intarsia.cli.command.servers;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.GatedDriver;
import io.intarsia.cluster.TestCluster;
import io.intarsia.cluster.node.Node;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.JournalWatch;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveWatch;
import io.intarsia.live.client.ClientFile;
import io.intarsia.live.client.Peer;
import io.intarsia.live.move.MoveTiming;
import io.intarsia.live.move.NodeDisks;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.nbd.ClientRecords;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.LibraryExports;
import io.intarsia.nbd.NbdServer;
import io.intarsia.nbd.ServedLiveImage;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/**
 * A cluster node that a test can cut off and kill. All its {@link SimulatedVm}s are in one process,
 * so each gets a socket of its own, by which the client records tell them apart.
 */
final class SimulatedNode implements AutoCloseable {
  final Path file;
  final Queue<String> log = new ConcurrentLinkedQueue<>();

  /** All messages that this host has received. */
  final Queue<byte[]> received = new ConcurrentLinkedQueue<>();

  /** Sees each statement, message and reply of this host, and may refuse it. */
  volatile Predicate<String> gate = _ -> true;

  private final GatedDriver driver;
  private final ClusterSettings settings;
  private final MoveTiming timing;
  private final AtomicInteger sockets = new AtomicInteger();
  private volatile Running running;

  /** A request that has waited for another VM for {@code inUse} fails. */
  SimulatedNode(TestCluster cluster, String store, Path directory, Duration inUse)
      throws IOException, SQLException {
    this.file = cluster.host(store, directory);
    this.timing =
        new MoveTiming(
            inUse,
            Duration.ZERO,
            MoveTiming.DEFAULT.hold(),
            Duration.ofMillis(20),
            Duration.ofSeconds(2));
    this.driver = new GatedDriver(store);
    ClusterSettings read = ClusterSettings.read(file, Map.of(), _ -> {});
    this.settings =
        new ClusterSettings(
                read.endpoint(),
                true,
                read.region(),
                read.bucket(),
                read.prefix(),
                "key",
                "secret",
                null,
                driver.url(),
                "intarsia",
                "",
                read.directory(),
                read.cacheBytes(),
                Duration.ofMinutes(2))
            .forVms();
    this.running = new Running();
  }

  /** One life of the node's process. */
  final class Running {
    final Node node;
    final LibraryServices library;
    final LiveImages images;
    final NodeDisks disks;
    final String id;
    volatile boolean isDead;
    private final LiveWatch watch;
    private final ClientRecords clients;
    private final Map<Path, Closeable> servers = new HashMap<>();
    private boolean hasEnded;

    /** Shared by the threads that work for others. */
    private final ReentrantReadWriteLock working = new ReentrantReadWriteLock();

    Running() throws IOException {
      driver.gate = statement -> gate.test(statement) && !isDead;
      node = new Node(settings, SimulatedNode.this::log);
      node.join(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      library =
          LibraryServices.of(
              Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess()));
      id = host().id();
      watch = LiveWatch.start(LocalServices.of(library), SimulatedNode.this::log);
      clients =
          new ClientRecords(ServedLiveImage.clientDirectory(library), SimulatedNode.this::log);
      images = new LiveImages(library);
      JournalWatch.serve(images, SimulatedNode.this::log);
      disks =
          new NodeDisks(
              library, images, this::call, clients, true, timing, SimulatedNode.this::log);
      node.answer(this::answer);
    }

    StoreHost host() {
      return Objects.requireNonNull(library.liveRecords().host());
    }

    synchronized void listen(Path socket) throws IOException {
      if (isDead) {
        throw new IOException("the node has died");
      }
      if (!servers.containsKey(socket)) {
        Files.deleteIfExists(socket);
        ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(socket));
        LibraryExports exports =
            new LibraryExports(
                library, images, disks, List.of(), false, Exports.Admission.ONE_WRITER);
        NbdServer server =
            NbdServer.start(listener, exports, clients, null, SimulatedNode.this::log);
        servers.put(
            socket,
            () -> {
              try (listener) {
                server.close();
              }
            });
      }
    }

    synchronized void stopListening(Path socket) throws IOException {
      Closeable server = isDead ? null : servers.remove(socket);
      if (server != null) {
        server.close();
      }
    }

    private byte[] call(String host, byte[] message, Duration timeout) throws IOException {
      NodeMessage.Type type = NodeMessage.decode(message, host).type();
      pass("send " + type);
      byte[] reply = host().calls().call(host, message, timeout);
      pass("reply " + type);
      return reply;
    }

    byte[] answer(byte[] message) throws IOException {
      received.add(message);
      pass("receive");
      return work(() -> disks.answer(message));
    }

    private void pass(String event) throws IOException {
      if (!gate.test(event) || isDead) {
        throw new IOException("refused by the test");
      }
    }

    /** A dead process neither starts nor completes any work. */
    private <T> T work(IoSupplier<T> task) throws IOException {
      working.readLock().lock();
      try {
        T result = isDead ? null : task.get();
        if (isDead) {
          throw new IOException("the node has died");
        }
        return Objects.requireNonNull(result);
      } finally {
        working.readLock().unlock();
      }
    }

    private synchronized void end() throws IOException {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      isDead = true;
      disks.stopping();
      node.close(); // ends all waits for the database and the bucket
      disks.close();
      for (Closeable server : servers.values()) {
        server.close();
      }
      working.writeLock().lock();
      try (images;
          library;
          watch) {
        // Closed in this order, so that no other thread can open a disk afterwards.
      } finally {
        working.writeLock().unlock();
      }
    }
  }

  private void log(String line) {
    System.out.println(file.getName(file.getNameCount() - 2) + ": " + line);
    log.add(line);
  }

  Running running() {
    return running;
  }

  /** From now on, the process has no effect on others. */
  void kill() {
    running.isDead = true;
  }

  /** Kills the node, and waits until all its work has ended. */
  void stop() throws IOException {
    running.end();
  }

  /** Stops the node in order, as a signal does. It must have no VM that is in use. */
  void shutDown() throws IOException {
    running.disks.awaitHandOvers();
    running.disks.stopping();
    running.watch.stopping();
    running.disks.close();
    running.images.close();
    running.watch.close();
    running.node.close();
    stop();
  }

  /** The node must be stopped. */
  void loseCache() throws IOException {
    Files.move(settings.directory().resolve("cache"), file.resolveSibling("lost-cache"));
  }

  /** Starts a new host in place of this one, with an empty disk. */
  void replace() throws IOException {
    stop();
    FileTrees.delete(settings.directory());
    gate = _ -> true;
    gateReplies(_ -> true);
    running = new Running();
  }

  /** Shows each executed statement to a gate, which may drop its reply. */
  void gateReplies(Predicate<String> replies) {
    driver.replies = replies;
  }

  String id() {
    return running.id;
  }

  void restart() throws IOException {
    stop();
    running = new Running();
  }

  List<String> liveImagesHere() throws IOException {
    return running.library.liveRecords().list().stream()
        .filter(LiveRecord::isHere)
        .map(LiveRecord::name)
        .toList();
  }

  boolean hasDisks() throws IOException {
    return liveImagesHere().containsAll(TwoNodes.DISKS);
  }

  Path newSocket() {
    return file.resolveSibling(sockets.incrementAndGet() + ".nbd");
  }

  /** Deletes the records of a VM, which would stop counting if it had a process that ended. */
  void forgetClient(Path socket, List<String> disks) throws IOException {
    Path directory = ServedLiveImage.clientDirectory(running.library);
    Peer vm = Peer.ofLocal(socket, ProcessHandle.current().pid());
    for (String disk : disks) {
      Files.deleteIfExists(directory.resolve(ClientFile.name(vm, "live/" + disk)));
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    running.end();
    driver.close();
  }
}
