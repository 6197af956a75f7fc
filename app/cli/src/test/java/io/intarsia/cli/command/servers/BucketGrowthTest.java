package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A VM rewrites a scattered 5% of its disk each day, in a cluster with the default settings. It
 * flushes each write, except on every third day, when the journal's batches go to the bucket.
 */
@Tag("daemon")
@Tag("slow")
class BucketGrowthTest {
  private static final boolean IS_LONG = Boolean.getBoolean("intarsia.long");
  private static final int DAYS = 60;
  private static final int COMMITS_PER_DAY = IS_LONG ? 24 : 1;
  private static final int RUN_BYTES = 64 << 10;
  private static final int RUNS = IS_LONG ? 1536 : 320;

  @TempDir Path home = Path.of("");

  private final Random random = new Random(1);
  private final long[] seeds = new long[RUNS];
  private long peakJournalBytes;

  @Test
  void databaseLevelsOffAndBucketStaysBelowThreeAndAHalfTimesTheData()
      throws IOException, SQLException {
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      try (ClusterLocation host = locate(cluster.host(store, home.resolve("host")))) {
        Libraries.create(host, StoreOptions.DEFAULT).close();
        // The lower bound shows that deleted packs were retained.
        assertThat(peakRatio(cluster, store, host)).isBetween(2.5, 3.5);
        long dailyBytes = (long) RUNS / 20 * RUN_BYTES;
        assertThat(peakJournalBytes).isBetween(dailyBytes / COMMITS_PER_DAY, 2 * dailyBytes);
      }
      try (ClusterLocation other = locate(cluster.host(store, home.resolve("other")))) {
        on(other, this::assertIntact);
      }
    }
  }

  private double peakRatio(TestCluster cluster, String store, ClusterLocation host)
      throws IOException, SQLException {
    List<Integer> runs = new ArrayList<>(IntStream.range(0, RUNS).boxed().toList());
    on(
        host,
        library -> {
          try (LiveImages images = new LiveImages(library)) {
            images.createEmpty("vm", (long) RUNS * RUN_BYTES);
          }
          write(library, runs, 1, false);
        });
    double peak = 0;
    for (int day = 1; day <= DAYS; day++) {
      Collections.shuffle(runs, random);
      boolean flushesEach = day % 3 != 0;
      on(host, library -> write(library, runs.subList(0, RUNS / 20), COMMITS_PER_DAY, flushesEach));
      long journalBytes = passDay(store);
      peakJournalBytes = Math.max(peakJournalBytes, journalBytes);
      on(host, library -> library.gc(false, Progress.none()));
      long bytes = cluster.objects().values().stream().mapToLong(object -> object.length).sum();
      double ratio = (double) bytes / RUNS / RUN_BYTES;
      System.out.printf(
          "day %d: %.2f times the data, %d objects, %d KiB of journal tables%n",
          day, ratio, cluster.objects().size(), journalBytes >> 10);
      peak = Math.max(peak, ratio);
    }
    return peak;
  }

  /**
   * The clock matters only to the retention. A day is a little short, since gc does not run at the
   * same second each night. Returns the size of the journal's tables before the day's autovacuum.
   */
  private static long passDay(String store) throws SQLException {
    try (Connection database = DriverManager.getConnection(store, "intarsia", "");
        Statement sql = database.createStatement()) {
      sql.execute("update intarsia_deleted set at = at - interval '23 hours 50 minutes'");
      long bytes;
      try (ResultSet size =
          sql.executeQuery(
              "select pg_total_relation_size('intarsia_journal') + pg_total_relation_size('intarsia_journal_entry')")) {
        size.next();
        bytes = size.getLong(1);
      }
      sql.execute("vacuum (truncate false) intarsia_journal, intarsia_journal_entry");
      return bytes;
    }
  }

  private static ClusterLocation locate(Path file) throws IOException {
    return new ClusterLocation(ClusterSettings.read(file, Map.of(), _ -> {}));
  }

  /** Ends the session afterwards, which a node renews each minute. */
  private static void on(ClusterLocation host, IoConsumer<Library> work) throws IOException {
    try (Library library = Libraries.open(host, KeySource.NONE, Principal.ofProcess())) {
      work.accept(library);
    }
  }

  private void write(Library library, List<Integer> runs, int commits, boolean flushesEach)
      throws IOException {
    try (LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      for (int commit = 0; commit < commits; commit++) {
        for (int i = commit; i < runs.size(); i += commits) {
          int run = runs.get(i);
          seeds[run] = random.nextLong();
          disk.write((long) run * RUN_BYTES, contents(run), 0, RUN_BYTES);
          if (flushesEach) {
            disk.flush();
          }
        }
        disk.flush();
        images.commitPrivately(List.of("vm"));
      }
    }
  }

  private byte[] contents(int run) {
    byte[] bytes = new byte[RUN_BYTES];
    new SplittableRandom(seeds[run]).nextBytes(bytes);
    return bytes;
  }

  private void assertIntact(Library library) throws IOException {
    try (LiveImages images = new LiveImages(library);
        var disk = images.openBase("vm")) {
      for (int run = 0; run < RUNS; run++) {
        assertThat(disk.read((long) run * RUN_BYTES, RUN_BYTES)).isEqualTo(contents(run));
      }
    }
  }
}
