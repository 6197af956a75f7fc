package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a cluster's database from a backup, as described in docs/guides/backup-store.md. */
@Tag("daemon")
class RestoredDatabaseTest {
  private static final int DISK_BYTES = 3 << 20;
  private static final String IMAGE = "image";

  private static TestDatabase server;

  @TempDir Path directory = Path.of("");
  private final Random random = new Random(8840);
  private final Map<Integer, byte[]> disks = new HashMap<>();
  private TestBucket bucket;
  private String database = "";

  @BeforeAll
  static void start() throws IOException {
    server = new TestDatabase();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  @BeforeEach
  void create() throws IOException {
    bucket = new TestBucket();
    database = server.create();
  }

  private ClusterLocation host(String name) throws IOException {
    return new ClusterLocation(
        new ClusterSettings(
            bucket.address(),
            true,
            "us-east-1",
            "images",
            "",
            "key",
            "secret",
            null,
            database,
            "intarsia",
            "",
            directory.resolve(name),
            1 << 30,
            Duration.ofSeconds(10)));
  }

  /** One command run on a host. */
  @FunctionalInterface
  private interface Command {
    void run(Library library) throws IOException;
  }

  private void run(String host, Command command) throws IOException {
    try (ClusterLocation location = host(host);
        Library library =
            location.exists()
                ? Libraries.open(location, KeySource.NONE, Principal.ofProcess())
                : Libraries.create(location, StoreOptions.ofChunkSize(64 << 10))) {
      command.run(library);
    }
  }

  private long storedBytes() {
    return bucket.objects.values().stream().mapToLong(object -> object.length).sum();
  }

  private int checkIn(Library library) throws IOException {
    byte[] disk = new byte[DISK_BYTES];
    random.nextBytes(disk);
    Path file = Files.write(directory.resolve("disk.raw"), disk);
    int version = library.checkIn(CheckInRequest.of(file, IMAGE), Progress.none()).version();
    disks.put(version, disk);
    return version;
  }

  private void assertIntact(Library library, Integer... versions) throws IOException {
    assertThat(library.versions(IMAGE))
        .extracting(VersionSummary::version)
        .containsExactlyInAnyOrder(versions);
    for (int version : versions) {
      try (ByteSource disk = library.openDisk(new ImageReference(IMAGE, version), 0)) {
        assertThat(disk.read(0, (int) disk.size())).isEqualTo(disks.get(version));
      }
    }
  }

  @Test
  void restoredBackupHasAllItsVersionsDespiteGc() throws IOException {
    run("one", this::checkIn);
    run("one", library -> library.changeSettings(settings -> settings.withUndeleteDays(0)));
    run("one", this::checkIn);
    Path dump = server.dump(database);
    Map<Integer, byte[]> before = Map.copyOf(disks);
    run("one", library -> library.remove(new ImageReference(IMAGE, 1), false));
    run("one", this::checkIn);
    run("other", this::checkIn);
    run(
        "one",
        library ->
            LibraryServices.of(library)
                .liveRecords()
                .createEmpty(
                    "vm",
                    1 << 20,
                    (id, _, _) -> Files.createDirectories(directory.resolve("one/live/" + id))));
    for (int i = 0; i < 2; i++) {
      run(
          "one",
          library -> {
            assertThat(library.gc(false, Progress.none()).keptBytes()).isGreaterThan(DISK_BYTES);
          });
    }

    server.restore(database, dump);
    // Without the recovery log, the store returns to the state of the dump.
    bucket.objects.keySet().removeIf(object -> object.contains("/recovery/"));
    try (ClusterLocation location = host("one")) {
      location.recover(false);
    }
    run(
        "one",
        library -> {
          library.repair(List.of(), KeySource.NONE, Progress.none());
          assertThatThrownBy(() -> library.gc(false, Progress.none()))
              .hasMessageContaining("on hold");
          assertThat(LibraryServices.of(library).recovery().acceptLostRecords()).isOne();
        });
    disks.clear();
    disks.putAll(before);
    run(
        "one",
        library -> {
          assertIntact(library, 1, 2);
          assertThat(checkIn(library)).isEqualTo(4); // a lost record reserves a number
        });
    run(
        "other",
        library -> {
          checkIn(library);
          assertIntact(library, 1, 2, 4, 5);
        });
    run("one", library -> assertIntact(library, 1, 2, 4, 5));
    // The lost live image is set aside, because its ID will be reused.
    try (var live = Files.list(directory.resolve("one/live"))) {
      assertThat(live).singleElement().asString().contains(".lost-");
    }
  }

  @Test
  void gcFreesSpaceImmediatelyWithoutBackupGracePeriod() throws IOException {
    run("one", this::checkIn);
    run("one", this::checkIn);
    run(
        "one",
        library -> {
          library.changeSettings(
              settings -> new StoreSettings(settings.options(), new GcPolicy(50, 3, 0, 0, 0)));
          library.remove(new ImageReference(IMAGE, 1), false);
        });
    long before = storedBytes();
    run(
        "one",
        library -> {
          assertThat(library.gc(false, Progress.none()).freedBytes()).isGreaterThan(DISK_BYTES);
          assertThat(storedBytes()).isLessThan(before - DISK_BYTES);
        });
  }

  @Test
  void usesDatabaseClockForTimestamps() throws Exception {
    try (Connection connection = DriverManager.getConnection(database, "intarsia", "");
        Statement statement = connection.createStatement()) {
      String name = database.substring(database.lastIndexOf('/') + 1);
      statement.execute(
          "create schema later; create function later.now() returns timestamptz language sql as"
              + " 'select pg_catalog.now() + interval ''1000 days'''; alter database "
              + name
              + " set search_path = later, pg_catalog");
    } catch (SQLException e) {
      throw new IOException(e);
    }
    run(
        "one",
        library -> {
          checkIn(library);
          assertThat(Instant.parse(library.versions(IMAGE).getFirst().created()))
              .isAfter(Instant.now().plus(Duration.ofDays(999)));
        });
  }
}
