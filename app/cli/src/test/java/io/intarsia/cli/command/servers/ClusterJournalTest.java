package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Run;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.JournalWatch;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService.TakeOverRequest;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The journal of a cluster's live images, without nodes or NBD. */
@Tag("daemon")
@Tag("slow")
@Timeout(600)
@SuppressWarnings("NullAway.Init")
class ClusterJournalTest {
  private static final int DISK_BYTES = (10 << 20) + 512;
  private static final int LARGE_BYTES = 1 << 20;
  private static final String KEY = "5a".repeat(32);

  private static TestCluster cluster;

  @TempDir Path home = Path.of("");
  private final long seed = Long.getLong("intarsia.seed", 1);
  private final Random random = new Random(seed);
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private String store;
  private Path admin;

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @AfterEach
  void closeHosts() throws Exception {
    cluster.gateBucket(_ -> true);
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private void init(boolean isEncrypted) throws IOException {
    cluster.objects().clear();
    store = cluster.create();
    admin = cluster.host(store, home.resolve("admin"));
    if (isEncrypted) {
      options.addAll(List.of("--key-file", Files.writeString(home.resolve("key"), KEY).toString()));
    }
    succeed(isEncrypted ? "init --encrypt" : "init");
    hideHosts();
  }

  /** Without leases, each host seems to be gone, although its disks are still open. */
  private void hideHosts() throws IOException {
    sql(
        """
        create function skip() returns trigger language plpgsql as 'begin return null; end';
        create trigger hide before insert on intarsia_lock for each row
          when (new.name like '%/%') execute function skip();
        delete from intarsia_lock where name like '%/%'
        """);
  }

  private String sql(String statements) throws IOException {
    try (Connection connection = DriverManager.getConnection(store, "intarsia", "");
        Statement statement = connection.createStatement()) {
      if (!statement.execute(statements)) {
        return "";
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? String.valueOf(rows.getString(1)) : "";
      }
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private Run run(String command) {
    return Run.at(
        home,
        Stream.of(List.of("--store", admin.toString()), options, List.of(command.split(" ", -1)))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  private String succeed(String command) {
    Run run = run(command);
    assertThat(run.status()).as(run.text() + run.err()).isZero();
    return run.text();
  }

  private LiveImages host(String name) throws IOException {
    ClusterLocation location =
        new ClusterLocation(
            ClusterSettings.read(cluster.host(store, home.resolve(name)), Map.of(), _ -> {}));
    opened.add(location);
    Library library =
        Libraries.open(
            location, () -> Secret.of(KEY.getBytes(StandardCharsets.UTF_8)), Principal.ofProcess());
    opened.add(library);
    LiveImages images = new LiveImages(library);
    opened.add(images);
    return images;
  }

  private static WritableDisk create(LiveImages host, String name) throws IOException {
    host.createEmpty(name, DISK_BYTES);
    return host.open(name);
  }

  private byte[] write(WritableDisk disk, int offset, int length) throws IOException {
    byte[] data = new byte[length];
    random.nextBytes(data);
    disk.write(offset, data, 0, length);
    return data;
  }

  private byte[] flushed(WritableDisk disk, int offset, int length) throws IOException {
    byte[] data = write(disk, offset, length);
    disk.flush();
    return data;
  }

  private static void assertHas(LiveImages host, String name, int offset, byte[] expected)
      throws IOException {
    try (ByteSource disk = host.open(name)) {
      assertThat(Arrays.mismatch(disk.read(offset, expected.length), expected)).isEqualTo(-1);
    }
  }

  private static List<String> objects() {
    return cluster.objects().keySet().stream().filter(name -> name.contains("/journal/")).toList();
  }

  private static void await(IoSupplier<Boolean> condition) throws Exception {
    while (!condition.get()) {
      Thread.sleep(50);
    }
  }

  @Test
  void takeoversKeepAllFlushedWritesAndFenceTheOldHost() throws IOException {
    System.out.println("seed " + seed);
    init(true);
    LiveImages host = host("first");
    WritableDisk disk = create(host, "vm");
    byte[] expected = write(disk, 0, DISK_BYTES);
    for (int round = 0; round < 3; round++) {
      for (int step = 0; step < 40; step++) {
        int length = 1 + random.nextInt(random.nextInt(8) == 0 ? 2 * LARGE_BYTES : 9000);
        int offset =
            random.nextInt(8) == 0 ? DISK_BYTES - length : random.nextInt(DISK_BYTES - length);
        switch (random.nextInt(20)) {
          case 0 -> host.commitPrivately(List.of("vm"));
          case 1 -> {
            disk.close();
            disk = host.open("vm");
          }
          case 2, 3, 4, 5, 6 -> disk.flush();
          case 7, 8, 9, 10 -> {
            disk.zero(offset, length);
            Arrays.fill(expected, offset, offset + length, (byte) 0);
          }
          default -> System.arraycopy(write(disk, offset, length), 0, expected, offset, length);
        }
      }
      disk.flush();

      host = host("next" + round);
      host.takeOver("vm");
      write(disk, 0, 4096);
      assertThatThrownBy(disk::flush).hasMessageContaining("was taken over");
      assertHas(host, "vm", 0, expected);
      disk = host.open("vm");
    }
    succeed("verify");
  }

  @Test
  void sealsEntriesAndDeletesThemWithACommit() throws Exception {
    init(true);
    LiveImages host = host("owner");
    WritableDisk disk = create(host, "vm");
    byte[] small = flushed(disk, 0, 8192);
    assertThat(objects()).isEmpty();
    byte[] large = flushed(disk, LARGE_BYTES, LARGE_BYTES);

    assertThat(sql("select string_agg(encode(bytes, 'hex'), '') from intarsia_journal_entry"))
        .hasSizeGreaterThan(2 * small.length)
        .doesNotContain(hex(small).substring(100, 140));
    assertThat(objects()).hasSize(1);
    assertThat(
            hex(cluster.objects().getOrDefault(objects().getFirst(), large))
                .contains(hex(large).substring(100, 140)))
        .isFalse();

    host.commitPrivately(List.of("vm"));
    await(() -> objects().isEmpty());
    assertThat(sql("select count(*) from intarsia_journal_entry")).isEqualTo("0");
    assertThat(host.find("vm").journalBytes()).isZero();
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  @Test
  void sendsAheadAndResumesAfterACleanClose() throws Exception {
    init(false);
    LiveImages host = host("owner");
    try (WritableDisk disk = create(host, "vm")) {
      write(disk, 0, 4 * LARGE_BYTES);
      await(() -> !objects().isEmpty());
      disk.flush();
    }
    List<String> before = objects();
    flushed(host.open("vm"), 0, 4096);
    assertThat(objects()).isEqualTo(before);
  }

  @Test
  void journalsAllDisksAgainAfterTheDatabaseIsLost() throws Exception {
    init(false);
    LiveImages host = host("owner");
    JournalWatch.serve(host, _ -> {});
    WritableDisk busy = create(host, "busy");
    byte[] early = flushed(busy, 0, LARGE_BYTES);
    byte[] idle = flushed(create(host, "idle"), 0, 4096);
    byte[] closed;
    try (WritableDisk disk = create(host, "closed")) {
      closed = flushed(disk, 0, 4096);
    }

    cluster.loseDatabase(store);
    succeed("repair");
    hideHosts();
    byte[] late = flushed(busy, LARGE_BYTES, 4096);

    LiveImages next = host("next");
    next.takeOver("idle");
    next.takeOver("busy");
    assertHas(next, "idle", 0, idle);
    assertHas(next, "busy", 0, early);
    assertHas(next, "busy", LARGE_BYTES, late);
    await(() -> next.find("closed").journalBytes() != null);
    next.takeOver("closed");
    assertHas(next, "closed", 0, closed);

    assertThat(objects()).as("from before the loss").isNotEmpty();
    succeed("gc");
    assertThat(objects()).isEmpty();
  }

  @Test
  void flushWaitsForTheBucketWhileReadsAndWritesGoOn() throws Exception {
    init(false);
    WritableDisk disk = create(host("owner"), "vm");
    flushed(disk, 0, 4096);
    CountDownLatch refused = new CountDownLatch(1);
    cluster.refuseUploads(path -> {
      refused.countDown();
      return true;
    });
    byte[] large = write(disk, 0, LARGE_BYTES);
    FutureTask<Boolean> flush =
        new FutureTask<>(() -> {
          disk.flush();
          return true;
        });
    Thread.ofVirtual().start(flush);
    refused.await();

    write(disk, LARGE_BYTES, 4096);
    assertThat(disk.read(0, LARGE_BYTES)).isEqualTo(large);
    assertThat(flush).isNotDone();
    cluster.gateBucket(_ -> true);
    flush.get();

    succeed("gc");
    LiveImages next = host("next");
    next.takeOver("vm");
    assertHas(next, "vm", 0, large);
  }

  @Test
  void damageIsReportedAndNeverReplayed() throws IOException {
    init(false);
    LiveImages host = host("owner");
    WritableDisk disk = create(host, "vm");
    byte[] committed = flushed(disk, 0, 4096);
    host.commitPrivately(List.of("vm"));
    flushed(disk, 0, 4096);
    flushed(disk, 4096, 4096);
    sql(
        "update intarsia_journal_entry set bytes = set_byte(bytes, 99, get_byte(bytes, 99) # 1)"
            + " where number = 3");

    Run verify = run("verify");
    assertThat(verify.status()).isEqualTo(3);
    assertThat(verify.text()).contains("the journal of the live image 'vm' is damaged");
    assertThat(run("takeover vm").err()).contains("cannot replay the journal", "--force");

    flushed(disk, 8192, 4096); // the fence of a takeover that failed does not last
    assertThat(succeed("takeover --force vm")).contains("resuming from its last automatic commit");
    LiveImages next = host("next");
    next.takeOver(new TakeOverRequest("vm", /* force= */ true));
    assertHas(next, "vm", 0, committed);
  }

  @Test
  void aTakeoverVouchesOnlyForAJournalThatHasSeenNoFailover() throws IOException {
    init(false);
    LiveImages host = host("owner");
    flushed(create(host, "early"), 0, 4096);
    flushed(create(host, "late"), 0, 4096);
    assertThat(run("takeover early").err()).contains("you can discard");

    sql("update intarsia_log set run = 'of the failed primary'");
    Run late = run("takeover late");
    assertThat(late.text()).contains("may be incomplete");
    assertThat(late.err()).contains("keep 'late-").doesNotContain("discard");
  }

  /** PostgreSQL reports a canceled wait for the standby with a warning during the commit. */
  @Test
  void anAppendIsRepeatedAfterAWarningThatTheServerWouldNotSend() throws IOException {
    init(false);
    sql(
        """
        create sequence commits;
        create function cancel() returns trigger language plpgsql as $$ begin
          if nextval('commits') = 1 then raise warning 'canceled'; end if; return null; end $$;
        create constraint trigger cancel after update on intarsia_journal initially deferred
          for each row when (new.next_entry > 1) execute function cancel();
        do $$ begin
          execute format('alter database %I set client_min_messages = error', current_database());
        end $$
        """);
    flushed(create(host("owner"), "vm"), 0, 4096);
    assertThat(
            sql("select last_value - (select count(*) from intarsia_journal_entry) from commits"))
        .isEqualTo("1");
  }

  @Test
  void localDurabilityWritesNoJournalEvenAfterATakeover() throws IOException {
    init(false);
    Files.write(home.resolve("disk.raw"), new byte[LARGE_BYTES]);
    succeed("checkin " + home.resolve("disk.raw") + " base");
    succeed("clone base scratch --durability local");
    LiveImages next = host("next");
    next.takeOver(new TakeOverRequest("scratch", /* force= */ true));
    flushed(next.open("scratch"), 0, 4096);
    try (var temporary = next.createTemporary("edit", ImageReference.parse("base"), null)) {
      try (WritableDisk disk = next.open(temporary.name())) {
        flushed(disk, 0, 4096);
      }
      assertThat(sql("select count(*) from intarsia_journal_entry")).isEqualTo("0");
    }
    assertThat(succeed("live")).containsPattern("scratch .* local");
  }

  @Test
  void upgradedClusterBeginsOnceNoOlderNodeIsListed() throws Exception {
    init(false);
    sql(
        """
        drop table intarsia_journal, intarsia_journal_entry; drop function intarsia_append;
        insert into intarsia_node (id, address, state, version, cache_bytes, until, record_version, record_version_until)
        values (1, 'old:1', 'active', '1', 0, now(), 11, now())
        """);
    LiveImages host = host("owner");
    byte[] early = flushed(create(host, "vm"), 0, 4096);
    assertThat(succeed("live")).contains("pending");
    assertThat(run("clone --empty --size 1MiB other --durability local").err())
        .contains("an older release is listed for old:1");

    sql("delete from intarsia_node");
    await(() -> host.find("vm").journalBytes() != null);
    assertThat(succeed("takeover vm")).contains("with its flushed writes");
    LiveImages next = host("next");
    next.takeOver(new TakeOverRequest("vm", /* force= */ true));
    assertHas(next, "vm", 0, early);
  }
}
