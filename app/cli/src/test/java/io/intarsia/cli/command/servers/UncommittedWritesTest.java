package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.cluster.node.Node;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveWatch;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What other hosts see of an owner's writes, and can do to them. Time passes by updating rows. */
@Tag("daemon")
class UncommittedWritesTest {
  private static final int WRITTEN_BYTES = 1 << 20;
  private static TestCluster cluster;

  @TempDir Path home = Path.of("");
  private String store = "";
  private Path owner = Path.of("");
  private Path other = Path.of("");
  private final byte[] disk = new byte[2 * WRITTEN_BYTES];

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @BeforeEach
  void cloneAnImage() throws IOException {
    store = cluster.create();
    owner = cluster.host(store, home.resolve("owner"));
    other = cluster.host(store, home.resolve("other"));
    new Random(1).nextBytes(disk);
    good(owner, "init");
    good(owner, "checkin", Files.write(home.resolve("disk.raw"), disk).toString(), "web");
    good(owner, "clone", "web", "vm");
  }

  /** Commands that run in this process leave their connections open. */
  @AfterEach
  void disconnect() throws SQLException {
    sql(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database()"
            + " and pid <> pg_backend_pid()");
  }

  private static String[] on(Path host, String... words) {
    return Stream.concat(Stream.of("--store", host.toString()), Stream.of(words))
        .toArray(String[]::new);
  }

  private Run good(Path host, String... words) {
    return Run.good(home, on(host, words));
  }

  private String refusal(Path host, String... words) {
    Run run = Run.at(home, on(host, words));
    assertThat(run.status()).as(run.err()).isNotZero();
    return run.err();
  }

  private JsonNode list(String command) {
    return Run.json(home, on(other, command));
  }

  private void sql(String statements) throws SQLException {
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      sql.execute(statements);
    }
  }

  private void passDays() throws SQLException {
    sql(
        """
        update intarsia_lock set until = until - interval '9 days';
        update intarsia_node set until = until - interval '9 days';
        update intarsia_host set seen = seen - interval '9 days', reported = reported - interval '9 days';
        update intarsia_overlay set since = since - interval '9 days', at = at - interval '9 days'
        """);
  }

  /** A node with what its command starts. */
  private final class Host implements AutoCloseable {
    final BlockingQueue<String> log = new LinkedBlockingQueue<>();
    final Node node;
    final LocalServices library;
    final LiveWatch watch;
    final LiveImages live;

    Host(Path file) throws IOException {
      node = new Node(ClusterSettings.read(file, Map.of(), _ -> {}));
      node.join(null);
      library =
          LocalServices.of(Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess()));
      watch = LiveWatch.start(library, log::add);
      live = new LiveImages(library);
    }

    WritableDisk write() throws IOException {
      WritableDisk open = live.open("vm");
      Arrays.fill(disk, 0, WRITTEN_BYTES, (byte) 7);
      open.write(0, disk, 0, WRITTEN_BYTES);
      return open;
    }

    @Override
    public void close() throws IOException {
      try (node;
          library;
          watch;
          live) {
        watch.stopping();
      }
    }
  }

  private void writeAndStop() throws IOException {
    try (Host host = new Host(owner)) {
      host.write();
    }
  }

  private void assertRecovers() {
    good(owner, "clone", "--empty", "--size", "1MiB", "zero");
    good(owner, "commit", keptName(owner), "saved");
    good(other, "checkout", "saved", home.resolve("saved.raw").toString());
    assertThat(home.resolve("saved.raw")).hasBinaryContent(disk);
  }

  private String keptName(Path host) {
    return Run.json(home, on(host, "live"))
        .valueStream()
        .map(each -> each.get("live").asString())
        .filter(name -> name.startsWith("vm-"))
        .findAny()
        .orElseThrow();
  }

  @Test
  void takesOverFromARunningHostOnlyAfterACommit() throws IOException {
    try (Host host = new Host(owner)) {
      host.write().close();
      assertThat(list("live").at("/0/writtenBytes").asLong()).isEqualTo(WRITTEN_BYTES);
      assertThat(refusal(other, "takeover", "vm")).contains("1.0 MiB of uncommitted writes");
      good(owner, "commit", "vm", "web");
      assertThat(good(other, "takeover", "vm").text()).contains("web@2");
    }
  }

  @Test
  void aTakeoverFromADeadHostNamesOnlyANewerBackupOfThatDisk() throws Exception {
    for (String live : List.of("older", "gone")) {
      good(owner, "clone", "web", live);
    }
    good(owner, "clone", "--empty", "--size", "1MiB", "empty");
    addBackup("app", "", "first", "vm", "empty");
    addBackup("neighbor", "", "vm2");
    addBackup("began-earlier", "2020-01-01T00:00:00Z", "older");
    addBackup("removed", "", "gone");
    good(owner, "remove", "removed@1");
    sql("update intarsia_overlay set open = true");

    JsonNode taken = Run.json(home, on(other, "takeover", "vm"));
    assertThat(taken.get("stateAgeSeconds").isNumber()).isTrue();
    assertThat(taken.at("/newerBackup/command").asString()).isEqualTo("intarsia restore app@1");
    assertThat(taken.at("/newerBackup/target").asString()).isEqualTo("vdb");
    for (String live : List.of("older", "gone")) {
      Run run = good(other, "takeover", live);
      assertThat(run.text()).containsPattern("resuming from web@1, which is .* old");
      assertThat(run.err()).doesNotContain("backup");
    }
    assertThat(refusal(other, "takeover", "empty")).contains("clone app@1 empty --disk vdc");
    good(other, "discard", "vm");
    good(other, "clone", "app@1", "vm", "--disk", "vdb");
  }

  /** Adds a backup of a VM whose disks were these live images. */
  private void addBackup(String vm, String time, String... live) throws IOException {
    List<StoredMachine.Disk> stored = new ArrayList<>();
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (String name : live) {
      String target = "vd" + (char) ('a' + disks.size());
      stored.add(new StoredMachine.Disk(target, "nbd live/" + name, false, "", "", ""));
      disks.add(new GivenMachine.Disk(new MemorySource(target, new byte[512]), 512, null));
    }
    var origin = new StoredMachine.Origin("", "", "", time, "", "");
    var machine =
        new StoredMachine(
            "<domain/>", "", stored, null, false, origin, List.of(), DroppedRanges.NONE);
    try (Node node = new Node(ClusterSettings.read(owner, Map.of(), _ -> {}));
        Library library = Libraries.open(node.location(), KeySource.NONE, Principal.ofProcess())) {
      library.checkIn(
          new GivenMachine(disks, machine.files(), null),
          CheckInRequest.builder(vm).build(),
          Progress.none());
      String uuid = new UUID(0, vm.hashCode()).toString();
      LibraryServices.of(library)
          .backups()
          .report(new BackupAttempt(vm, uuid, "owner", vm, 1, null, List.of(), null, 0, 0));
    }
  }

  @Test
  void aForcedDiscardKeepsTheWritesAndTheirBase() throws Exception {
    writeAndStop();
    assertThat(list("live").at("/0/gone").asBoolean()).isFalse();
    assertThat(refusal(other, "discard", "--force", "vm")).contains("is open on host");
    passDays();
    assertThat(refusal(other, "takeover", "vm")).contains("--force");
    assertThat(refusal(other, "discard", "vm")).contains("--force");
    assertThat(good(other, "discard", "--force", "vm").err())
        .contains("1.0 MiB", "9 days", keptName(other));
    good(other, "remove", "--purge", "web@1");
    good(other, "gc");
    try (Host host = new Host(owner)) {
      assertThat(host.log.poll(1, TimeUnit.MINUTES)).contains("'vm'", keptName(other));
    }
    assertRecovers();
  }

  @Test
  void recoversWritesWhoseLiveImageIsGoneForGood() throws Exception {
    writeAndStop();
    passDays();
    good(other, "takeover", "--force", "vm");
    assertThat(good(other, "discard", "--force", keptName(other)).err())
        .contains("as long as the store has web@1");
    good(other, "discard", "vm");
    assertThat(list("nodes")).isEmpty();
    good(other, "remove", "--purge", "web@1");
    good(other, "gc");
    assertThat(refusal(owner, "commit", keptName(owner))).contains("check in the same disk again");
    good(other, "checkin", home.resolve("disk.raw").toString(), "web");
    assertRecovers();
  }

  @Test
  void aVmReadsItsCommittedWritesWithoutTheBucket() throws IOException {
    try (Host host = new Host(owner);
        WritableDisk open = host.live.open("vm")) {
      new Random(2).nextBytes(disk);
      open.write(0, disk, 0, disk.length);
      host.live.commit("vm", "web", null, Progress.none());
      long before = cluster.sentBytes();
      assertThat(open.read(0, disk.length)).isEqualTo(disk);
      assertThat(cluster.sentBytes()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drop table intarsia_overlay, intarsia_host",
        "update intarsia_overlay set open = true"
      })
  void doesNotShowUnknownWritesAsZero(String olderOrDeadHost) throws SQLException {
    assertThat(list("live").at("/0/writtenBytes")).hasToString("0");
    sql(olderOrDeadHost);
    assertThat(list("live").at("/0/writtenBytes")).hasToString("null");
    assertThat(good(other, "live").text()).contains("unknown");
    assertThat(refusal(other, "discard", "vm")).contains("may have uncommitted writes");
    assertThat(good(other, "takeover", "vm").err()).contains("an unknown amount");
  }

  @Test
  void monitorsAStoppedNodeUntilItIsForgotten() throws Exception {
    writeAndStop();
    passDays();
    try (Host host = new Host(other);
        PageVisitor visitor = new PageVisitor(host.library, Principal.ofProcess())) {
      assertThat(visitor.get("/metrics").body())
          .containsPattern("intarsia_node_state.*stopped\"} 1.0")
          .containsPattern("intarsia_node_uncommitted_bytes.*} 1048576.0")
          .containsPattern("intarsia_live_uncommitted_age_seconds.*} 777\\d{3}.0");
      assertThat(visitor.text("/")).contains("stopped while its host has live images");
    }
    assertThat(list("nodes")).hasSize(1);
    good(other, "nodes", "--forget", list("nodes").at("/0/node").asString());
    assertThat(list("nodes")).isEmpty();
  }

  @Test
  void refusesACloneOfAHostButNotARebootedHost() throws Exception {
    Path id = Files.createDirectory(other.resolveSibling("local")).resolve("node");
    Files.copy(owner.resolveSibling("local/node"), id);
    passDays();
    assertThat(refusal(other, "discard", "vm")).contains("clone", id.toString());

    sql("update intarsia_host set instance = 'an earlier boot', name = 'an earlier name'");
    try (Host _ = new Host(owner)) {
      Files.createDirectories(id.resolveSibling("live/2"));
      assertThat(refusal(other, "discard", "vm")).contains("clone");
      Files.delete(id);
      good(other, "clone", "web", "own");
    }
  }

  @Test
  void anOutdatedReportDoesNotMakeARebootedHostAClone() throws SQLException {
    sql("create table dumped as table intarsia_overlay");
    good(owner, "discard", "vm");
    sql("insert into intarsia_overlay table dumped; update intarsia_host set instance = 'earlier'");
    passDays();
    good(owner, "clone", "web", "vm");
  }

  @Test
  void keepsCommittedLayersUntilTheirRecordIsInTheBucket() throws Exception {
    writeAndStop();
    Path layer = owner.resolveSibling("local/live/2/layers/0");
    cluster.refuseUploads(path -> path.contains("/recovery/") && hasRecords(4));
    try {
      assertThat(refusal(owner, "commit", "vm", "web")).contains("may not be in the bucket yet");
      assertOpensIntact();
      assertThat(layer).exists();
    } finally {
      cluster.refuseUploads(_ -> false);
    }
    assertOpensIntact();
    assertThat(layer).doesNotExist();
  }

  @Test
  void warnsOfALiveImageWhoseCommitTheStoreHasLost() throws Exception {
    writeAndStop();
    Path layers = owner.resolveSibling("local/live/2/layers");
    Files.move(layers.resolve("0"), layers.resolve("1"));

    try (Host host = new Host(owner)) {
      assertThat(host.log.poll(1, TimeUnit.MINUTES)).contains("lost a commit", "'vm'");
    }
  }

  private boolean hasRecords(int count) {
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement();
        ResultSet rows =
            sql.executeQuery("select count(*) from intarsia_value where key like 'records/%'")) {
      return rows.next() && rows.getInt(1) >= count;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void assertOpensIntact() throws IOException {
    try (Host host = new Host(owner);
        WritableDisk open = host.live.open("vm")) {
      assertThat(open.read(0, disk.length)).isEqualTo(disk);
    }
  }

  @Test
  void queriesWorkWithoutSavingTheirResults() {
    AtomicInteger refused = new AtomicInteger();
    cluster.refuseUploads(_ -> refused.incrementAndGet() > 0);
    try {
      good(other, "stats");
      good(other, "list");
      assertThat(Run.at(home, on(other, "search", "x")).err()).doesNotContain("bucket");
    } finally {
      cluster.refuseUploads(_ -> false);
    }
    assertThat(refused).hasPositiveValue();
  }
}
