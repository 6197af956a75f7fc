package io.intarsia.cli.command.servers;

import io.intarsia.cli.Run;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

/** Two nodes, and a VM's disks on the first: a clone, and one that was created empty. */
final class TwoNodes implements AutoCloseable {
  static final List<String> DISKS = List.of("data", "vm");
  static final int BLOCKS = 160;

  final SimulatedNode first;
  final SimulatedNode second;
  final String store;

  /** What the disks must contain. */
  final Map<String, byte[]> copies = new HashMap<>();

  private final TestCluster cluster;
  private final Duration inUse;
  private final Path home;

  TwoNodes(TestCluster cluster, Path home) throws IOException, SQLException {
    this(cluster, home, Duration.ofSeconds(1));
  }

  TwoNodes(TestCluster cluster, Path home, Duration inUse) throws IOException, SQLException {
    this.cluster = cluster;
    this.inUse = inUse;
    this.home = home;
    this.store = cluster.create();
    byte[] template = new byte[BLOCKS * SimulatedVm.BLOCK_BYTES];
    new Random(1).nextBytes(template);
    copies.put("vm", template);
    copies.put("data", new byte[template.length]);
    String setUp = cluster.host(store, home.resolve("set-up")).toString();
    Path disk = Files.write(home.resolve("disk.raw"), template);
    Run.good(home, "--store", setUp, "init");
    Run.good(home, "--store", setUp, "checkin", disk.toString(), "web");
    first = addNode("first");
    second = addNode("second");
    first.running().images.create("vm", new ImageReference("web", 1), null, null);
    first.running().images.createEmpty("data", template.length);
  }

  byte[] copy(String disk) {
    return Objects.requireNonNull(copies.get(disk));
  }

  /** The bucket's object that holds the blocks of the clone's base. */
  String dataPack() {
    String packs = "/" + store.substring(store.lastIndexOf('/') + 1) + "/packs/";
    return cluster.objects().entrySet().stream()
        .filter(object -> object.getKey().contains(packs))
        .max(Comparator.comparingInt(object -> object.getValue().length))
        .orElseThrow()
        .getKey();
  }

  /** Writes one block of each disk. */
  void write(SimulatedVm vm, int block, int value) throws IOException {
    for (String disk : DISKS) {
      vm.write(disk, block, value, copy(disk));
    }
  }

  /** The caller must close it. */
  SimulatedNode addNode(String name) throws IOException, SQLException {
    return new SimulatedNode(cluster, store, home.resolve(name), inUse);
  }

  /** Kills a node, and saves waiting for its leases to expire. */
  void declareDead(SimulatedNode host) throws SQLException, IOException {
    host.stop();
    expireLeases(host);
    expireLocks();
  }

  void expireLeases(SimulatedNode host) throws SQLException {
    sql(
        """
        update intarsia_lock set until = now() - interval '1 hour' where to_hex(token) = '%1$s';
        update intarsia_node set until = now() - interval '1 hour' where to_hex(id) = '%1$s'
        """
            .formatted(host.id()));
  }

  /** Lets the locks expire that could not be released. The nodes must still take them over. */
  void expireLocks() throws SQLException {
    sql("update intarsia_lock set until = now() - interval '1 hour' where name not like '%/%'");
  }

  /** Runs a command on a host. */
  Run run(SimulatedNode host, String... words) {
    return Run.at(
        home,
        Stream.concat(Stream.of("--store", host.file.toString()), Stream.of(words))
            .toArray(String[]::new));
  }

  void sql(String statements) throws SQLException {
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      sql.execute(statements);
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    try (first;
        second) {
      first.gate = _ -> true;
      second.gate = _ -> true;
    }
    // Commands that run in this process leave their connections open.
    sql(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()");
  }
}
