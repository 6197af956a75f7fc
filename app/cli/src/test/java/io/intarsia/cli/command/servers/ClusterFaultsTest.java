package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.job.Schedule;
import io.intarsia.server.job.Scheduler;
import io.intarsia.store.crypt.KeySource;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lost objects, an unavailable bucket, and a second server. */
@Tag("daemon")
@Timeout(300)
class ClusterFaultsTest {
  private static final Principal ROOT = Principal.ofProcess();
  private static TestCluster cluster;

  @TempDir Path home;
  private String store;
  private int hosts;
  private List<String> key = List.of();

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @BeforeEach
  void create() throws IOException {
    cluster.objects().clear();
    cluster.setBucketMissing(false);
    store = cluster.create();
  }

  /** Commands leave their connections to the end of the process. */
  @AfterEach
  void disconnect() throws SQLException {
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      sql.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()");
    }
  }

  private Path newHost() throws IOException {
    return cluster.host(store, home.resolve("host" + hosts++));
  }

  /** Runs a command on a host with an empty cache. */
  private Run run(int status, String... words) throws IOException {
    List<String> all = new ArrayList<>(List.of("--store", newHost().toString()));
    all.addAll(List.of(words));
    all.addAll(key);
    Run run = Run.at(home, all.toArray(String[]::new));
    assertThat(run.status()).as("%s: %s%s", words[0], run.err(), run.text()).isEqualTo(status);
    return run;
  }

  private Path checkIn() throws Exception {
    Path tree = Files.createDirectory(home.resolve("tree"));
    byte[] noise = new byte[300_000];
    new Random(1).nextBytes(noise);
    Files.write(tree.resolve("noise"), noise);
    Path disk = home.resolve("disk.raw");
    assertThat(
            new ProcessBuilder("/sbin/mke2fs", "-q", "-d", tree + "", disk + "", "2m")
                .start()
                .waitFor())
        .isZero();
    run(0, "checkin", disk.toString(), "web");
    return disk;
  }

  /** Keeps a percentage of each object in a folder; 0 deletes them. */
  @ParameterizedTest
  @CsvSource({
    "index, 0, true",
    "index, 60, false",
    "heal, 0, false",
    "heal, 60, true",
    "search, 0, true",
    "search, 60, false",
    "packs, 0, true",
    "packs, 60, false"
  })
  void repairsLostObjects(String folder, int percent, boolean isEncrypted) throws Exception {
    key =
        isEncrypted
            ? List.of(
                "--key-file",
                Files.writeString(home.resolve("key"), "0123456789abcdef".repeat(4)).toString())
            : List.of();
    run(0, isEncrypted ? new String[] {"init", "--encrypt"} : new String[] {"init"});
    Path disk = checkIn();
    run(0, "search", "noise");
    boolean isData = folder.equals("packs");
    Map<String, byte[]> lost = new HashMap<>(cluster.objects());
    lost.entrySet()
        .removeIf(each ->
            !each.getKey().contains("/" + folder + "/")
                || (isData && each.getValue().length < 100_000));
    assertThat(lost).isNotEmpty();
    lost.forEach((name, bytes) ->
        cluster
            .objects()
            .compute(
                name,
                (_, _) ->
                    percent == 0 ? null : Arrays.copyOf(bytes, bytes.length * percent / 100)));

    run(isData || folder.equals("index") ? 3 : 0, "verify");
    run(0, isData ? new String[] {"repair", "--from", disk.toString()} : new String[] {"repair"});
    run(0, "verify");
    run(0, "checkout", "web", home.resolve("back.raw").toString());
    assertThat(home.resolve("back.raw")).hasSameBinaryContentAs(disk);
    assertThat(run(0, "search", "noise").text()).contains("/noise");
  }

  @Test
  void anUnavailableBucketIsNoticedButIsNoDamage() throws Exception {
    run(0, "init");
    checkIn();
    try (ClusterLocation location = location();
        LocalServices library = open(location);
        PageVisitor visitor = new PageVisitor(library, ROOT)) {
      location.probe();
      cluster.setBucketMissing(true);
      assertThat(visitor.get("/health").statusCode()).isEqualTo(503);
    }
    for (String command : List.of("verify", "repair")) {
      assertThat(run(1, command).err()).contains("bucket images does not exist");
    }
    cluster.setBucketMissing(false);
    run(0, "verify");
  }

  private ClusterLocation location() throws IOException {
    return new ClusterLocation(ClusterSettings.read(newHost(), Map.of(), _ -> {}));
  }

  private static LocalServices open(ClusterLocation location) throws IOException {
    return LocalServices.of(Libraries.open(location, KeySource.NONE, ROOT));
  }

  private static Jobs server(LocalServices library) throws IOException {
    return new Jobs(new RequestGate(library, _ -> ROOT, _ -> {}), library.serviceFiles(), _ -> {});
  }

  @Test
  void aJobRunsForOtherServersUntilItsLeaseExpires() throws Exception {
    run(0, "init");
    CompletableFuture<String> result = new CompletableFuture<>();
    try (ClusterLocation location = location();
        LocalServices library = open(location);
        Jobs one = server(library);
        Jobs other = server(library);
        Closeable _ = () -> result.complete("1");
        Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      String id = one.start(ROOT, "verify", "", null, (_, _) -> result.join()).id();
      assertThat(other.find(ROOT, id).isFinished()).isFalse();
      assertThatThrownBy(() -> other.start(ROOT, "verify", "", null, (_, _) -> null))
          .hasMessageContaining("already running");
      assertThatThrownBy(() -> other.cancel(ROOT, id)).hasMessageContaining("another server");
      sql.execute("update intarsia_lock set until = 'epoch' where name like 'jobs/%'");
      assertThat(other.find(ROOT, id).error()).asString().contains("the server stopped");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gc daily 03:00", "gc every 20h"})
  void oneServerRunsASchedule(String text) throws Exception {
    run(0, "init");
    AtomicInteger runs = new AtomicInteger();
    Instant start = Instant.parse("2030-01-01T12:00:00Z");
    Instant nextDay = start.plus(Duration.ofDays(1));
    try (ClusterLocation location = location();
        LocalServices library = open(location)) {
      // Each spelling has its own job history, so only the claim can prevent the second run.
      for (String spelling : List.of(text, text.toUpperCase(Locale.ROOT))) {
        AtomicReference<Instant> time = new AtomicReference<>(start);
        InstantSource clock = () -> Objects.requireNonNull(time.getAndSet(nextDay));
        try (Jobs jobs = server(library);
            Scheduler scheduler =
                new Scheduler(
                    jobs,
                    ROOT,
                    _ -> (_, _) -> "" + runs.incrementAndGet(),
                    _ -> {},
                    clock.withZone(ZoneOffset.UTC))) {
          scheduler.follow(Schedule.parse(spelling));
          while (jobs.schedules(ROOT).stream().noneMatch(next -> next.getValue().isAfter(nextDay))
              || !jobs.list(ROOT).stream().allMatch(Job::isFinished)) {
            Thread.sleep(5);
          }
        }
      }
    }
    assertThat(runs).hasValue(1);
  }
}
