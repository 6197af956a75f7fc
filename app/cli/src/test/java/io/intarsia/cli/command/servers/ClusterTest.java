package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two hosts share a store, and remote clients reach it through a server on one of them. */
@Tag("daemon")
class ClusterTest {
  /** A random key, which unlike a passphrase is not stretched for each command. */
  private static final String KEY = "0123456789abcdef".repeat(4);

  private static TestCluster cluster;

  @TempDir Path home = Path.of("");
  private byte[] disk = new byte[0];

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoHostsShareAStore(boolean isEncrypted) throws Exception {
    String key = Files.writeString(home.resolve("key"), KEY).toString();
    runWorkflow(isEncrypted ? new String[] {"--encrypt", "--key-file", key} : new String[0]);
  }

  /** The process ends with its command, so only closing lets the recovery log compact itself. */
  @Test
  void commandsAndTheNightlyJobOpenAndCloseACluster() throws Exception {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    String host = cluster.host(cluster.create(), home.resolve("one")).toString();
    Run.good(home, "--store", host, "init");
    Path file = Files.writeString(home.resolve("n.toml"), "connect = 'test:///default'\n");
    Run.good(home, "--store", host, "nightly", "--config", file.toString(), "--dry-run");
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!earlier.contains(thread) && thread.getName().startsWith("HikariPool")) {
        assertThat(thread.join(Duration.ofMinutes(1))).as("%s has ended", thread).isTrue();
      }
    }
  }

  @Test
  void fetchesTheSmallFramesOfALargeFileInBatches() throws Exception {
    String store = cluster.create();
    Path one = cluster.host(store, home.resolve("one"));
    Path other = cluster.host(store, home.resolve("other"));
    String[] key = {"--key-file", Files.writeString(home.resolve("key"), KEY).toString()};
    int chunks = 512;
    byte[] table = new byte[chunks << 16];
    Random random = new Random(1);
    for (int at = 0; at < table.length; at += 64) {
      table[at] = (byte) (1 + random.nextInt(255));
    }
    Path tree = Files.createDirectory(home.resolve("tree"));
    run(one, key, "init", "--encrypt");
    for (int version = 1; version <= 2; version++) {
      for (int at = 100; at < table.length; at += 2 << 16) {
        table[at] = (byte) version;
      }
      Files.write(tree.resolve("table"), table);
      run(one, key, "checkin", image(tree, "48m").toString(), "db");
    }
    assertDisk(other, key, "db@2");
    try (Stream<Path> ranges = Files.walk(home.resolve("other/local/cache"))) {
      assertThat(ranges.filter(Files::isRegularFile).count()).isBetween(1L, chunks / 8L);
    }
    assertThat(run(other, key, "optimize", "--dry-run").text()).contains("amplification is 1.0");
    run(other, key, "remove", "db@1", "--purge");
    run(other, key, "gc");
    assertDisk(one, key, "db@2");
    run(one, key, "verify");
  }

  @Test
  void checkInRepairsDamageFoundByAnotherHost() throws Exception {
    String store = cluster.create();
    Path one = cluster.host(store, home.resolve("one"));
    Path other = cluster.host(store, home.resolve("other"));
    String[] none = {};
    String image = image().toString();
    run(one, none, "init");
    run(one, none, "checkin", image, "web");
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      // The bucket has no object of this name.
      assertThat(
              sql.executeUpdate(
                  "update intarsia_blob set object = object || '0' where key like 'packs/%' and size > 800000"))
          .isEqualTo(1);
    }
    Run read = Run.at(home, words(other, none, "cat", "web:/noise"));
    assertThat(read.status()).as(read.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(run(one, none, "versions", "web").text()).contains("(damaged)");

    run(one, none, "checkin", image, "web");
    assertDisk(other, none, "web@1");
    run(other, none, "verify");
  }

  @Test
  void webUiTakesOverALiveImageAndTimesOutOnALockedDatabase() throws Exception {
    String store = cluster.create();
    Path one = cluster.host(store, home.resolve("one"));
    Path other = cluster.host(store, home.resolve("other"));
    String[] none = {};
    run(one, none, "init");
    run(one, none, "checkin", image().toString(), "web");
    run(other, none, "clone", "web", "vm");
    ClusterSettings settings = ClusterSettings.read(one, Map.of(), _ -> {});
    try (ClusterLocation location = new ClusterLocation(settings);
        Library library = Libraries.open(location, KeySource.NONE, Principal.ofProcess());
        PageVisitor visitor = new PageVisitor(library, Principal.ofProcess());
        Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      sql.execute(
          "insert into intarsia_node (id, address, state, version, cache_bytes, until) values ("
              + Long.parseUnsignedLong(
                  Objects.requireNonNull(
                          LibraryServices.of(library).liveRecords().find("vm").home())
                      .id(),
                  16)
              + ", '<q>:1', 'active', '', 2048, now() - interval '2 hours')");
      assertThat(visitor.text("/nodes"))
          .containsPattern("&lt;q&gt;:1 \\S+ gone node 2 h \\d+ min ago 2.0 KiB vm");
      String form = visitor.form("/live/vm/takeover");
      assertThat(visitor.post("/live/vm/commit", form)).contains("intarsia commit vm");
      assertThat(visitor.post("/live/vm/takeover", form)).isEqualTo("/live/vm");
      assertThat(visitor.text("/live")).containsPattern("vm closed web@1 .* vm-\\S+ host offline");

      database.setAutoCommit(false);
      sql.execute("lock table intarsia_node");
      assertThat(visitor.get("/live").body()).contains("cluster database is not responding");
      database.rollback();
      visitor.page("/live");
    }
  }

  private void runWorkflow(String... options) throws Exception {
    String store = cluster.create();
    Path one = cluster.host(store, home.resolve("one"));
    Path other = cluster.host(store, home.resolve("other"));
    String[] key = options.length == 0 ? options : Arrays.copyOfRange(options, 1, 3);
    run(one, options, "init");
    run(one, key, "checkin", image().toString(), "web");
    assertThat(run(other, key, "list").text()).contains("web");
    assertThat(run(other, key, "cat", "web:/hostname").text()).isEqualTo("here\n");
    assertDisk(other, key, "web@1");

    run(one, key, "clone", "web", "vm");
    write(one);
    run(one, key, "commit", "vm", "web");
    assertDisk(other, key, "web@2");
    run(other, key, "remove", "web@1");
    run(one, key, "undelete", "web@1");
    run(other, key, "verify", "web@1");
    run(other, key, "remove", "web@1", "--purge");
    run(other, key, "gc");
    assertDisk(one, key, "web@2");
    assertServerRoundTrip(other, key);
    run(one, key, "verify");
  }

  private void assertServerRoundTrip(Path host, String... key) throws IOException {
    Path socket = home.resolve("socket");
    Path restored = home.resolve("served.raw");
    Path address = Path.of("unix:" + socket);
    String[] none = {};
    Runnable clients =
        () -> {
          run(address, none, "checkin", home.resolve("disk.raw").toString(), "sent");
          run(address, none, "checkout", "web@2", restored.toString());
        };
    String[] serve = words(host, key, "serve", "--socket", socket.toString());
    Run server = Run.serving(home, clients, serve);
    assertThat(server.status()).as(server.err()).isZero();
    assertThat(Files.readAllBytes(restored)).isEqualTo(disk);
  }

  private Path image() throws Exception {
    Path tree = Files.createDirectory(home.resolve("tree"));
    byte[] noise = new byte[900_000];
    new Random(1).nextBytes(noise);
    Files.write(tree.resolve("noise"), noise);
    Files.writeString(tree.resolve("hostname"), "here\n");
    return image(tree, "8m");
  }

  private Path image(Path tree, String size) throws Exception {
    Path image = home.resolve("disk.raw");
    Files.deleteIfExists(image);
    ProcessBuilder builder =
        new ProcessBuilder("mke2fs", "-q", "-t", "ext4", "-d", tree + "", image + "", size);
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    disk = Files.readAllBytes(image);
    return image;
  }

  /** Writes to the live image as a virtual machine does. */
  private void write(Path host) throws IOException {
    ClusterSettings settings = ClusterSettings.read(host, Map.of(), _ -> {});
    try (ClusterLocation location = new ClusterLocation(settings);
        Library library =
            Libraries.open(
                location,
                () -> Secret.of(KEY.getBytes(StandardCharsets.UTF_8)),
                Principal.ofProcess());
        LiveImages images = new LiveImages(library);
        WritableDisk live = images.open("vm")) {
      Arrays.fill(disk, 5_000_000, 5_100_000, (byte) 7);
      live.write(5_000_000, disk, 5_000_000, 100_000);
    }
  }

  private void assertDisk(Path store, String[] key, String version) throws IOException {
    Path restored = home.resolve("back.raw");
    run(store, key, "checkout", version, restored.toString());
    assertThat(Files.readAllBytes(restored)).isEqualTo(disk);
  }

  private Run run(Path store, String[] options, String... words) {
    return Run.good(home, words(store, options, words));
  }

  private static String[] words(Path store, String[] options, String... words) {
    List<String> all = new ArrayList<>(List.of("--store", store.toString()));
    all.addAll(List.of(words));
    all.addAll(List.of(options));
    return all.toArray(String[]::new);
  }
}
