package io.intarsia.cli;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.GatedDriver;
import io.intarsia.cluster.TestCluster;
import io.intarsia.cluster.node.Node;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.live.move.LocalClients;
import io.intarsia.live.move.MoveTiming;
import io.intarsia.live.move.NodeDisks;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/**
 * A cluster node that a test can cut off and kill. Its VMs are {@link SimulatedVm}s instead of NBD
 * clients.
 */
final class SimulatedNode implements LocalClients, AutoCloseable {
  private static final MoveTiming TIMING =
      new MoveTiming(
          Duration.ofMillis(100),
          Duration.ZERO,
          MoveTiming.DEFAULT.hold(),
          Duration.ofMillis(20),
          Duration.ofSeconds(2));

  final Path file;
  final Queue<String> log = new ConcurrentLinkedQueue<>();

  /** The origins of each VM's disks. VMs outlive the node's process. */
  final Map<Object, Set<Long>> vms = new ConcurrentHashMap<>();

  /** All messages that this host has received. */
  final Queue<byte[]> received = new ConcurrentLinkedQueue<>();

  /** Sees each statement, message and reply of this host, and may refuse it. */
  volatile Predicate<String> gate = _ -> true;

  private final GatedDriver driver;
  private final ClusterSettings settings;
  private volatile Running running;

  SimulatedNode(TestCluster cluster, String store, Path directory)
      throws IOException, SQLException {
    this.file = cluster.host(store, directory);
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
    final Library library;
    final LiveImages images;
    final NodeDisks disks;
    final String id;
    volatile boolean isDead;
    private boolean hasEnded;

    /** Shared by the threads that work for others. */
    private final ReentrantReadWriteLock working = new ReentrantReadWriteLock();

    Running() throws IOException {
      driver.gate = statement -> gate.test(statement) && !isDead;
      node = new Node(settings, SimulatedNode.this::log);
      node.join(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      library = Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess());
      id = host().id();
      images = new LiveImages(library);
      disks =
          new NodeDisks(
              library,
              images,
              this::call,
              SimulatedNode.this,
              true,
              TIMING,
              SimulatedNode.this::log);
      node.answer(this::answer);
    }

    StoreHost host() {
      return Objects.requireNonNull(library.liveRecords().host());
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
    <T> T work(IoSupplier<T> task) throws IOException {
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

    private void end() throws IOException {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      isDead = true;
      disks.stopping();
      node.close(); // ends all waits for the database and the bucket
      disks.close();
      working.writeLock().lock();
      try (images;
          library) {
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

  /** The node must be stopped. */
  void loseCache() throws IOException {
    Files.move(settings.directory().resolve("cache"), file.resolveSibling("lost-cache"));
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

  @Override
  public boolean has(long origin) {
    return vms.values().stream().anyMatch(disks -> disks.contains(origin));
  }

  @Override
  public Collection<Set<Long>> disksByClient() {
    return vms.values();
  }

  @Override
  public void close() throws IOException, SQLException {
    running.end();
    driver.close();
  }
}
