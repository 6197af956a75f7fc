package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A store whose requests to the database and the bucket a test can count and refuse. */
final class GatedCluster implements AutoCloseable {
  static final String IMAGE = "image";
  static final StoreOptions OPTIONS = StoreOptions.ofChunkSize(16 << 10);
  static final int DISK_BYTES = 128 << 10;

  /** Makes the database look like a promoted standby. */
  static final String FAILOVER =
      "update intarsia_log set origin = intarsia_current_origin(), run = ''";

  final TestBucket bucket = new TestBucket();
  final String database;

  /** The acknowledged versions. */
  final NavigableMap<Integer, byte[]> disks = new TreeMap<>();

  private final Path directory;
  private final GatedDriver driver;
  private final Secret key = Secret.of(TestKeys.hexadecimal(1));
  private final Random random = new Random(8840);

  GatedCluster(TestDatabase server, Path directory, boolean isEncrypted)
      throws IOException, SQLException {
    this.directory = directory;
    this.database = server.create();
    this.driver = new GatedDriver(database);
    try (ClusterLocation location = new ClusterLocation(settings("one"));
        Library library =
            isEncrypted
                ? Libraries.createEncrypted(location, OPTIONS, key).library()
                : Libraries.create(location, OPTIONS)) {
      // Without retention, a wrong deletion shows at once.
      library.changeSettings(
          settings -> new StoreSettings(settings.options(), new GcPolicy(50, 3, 0, 0, 0)));
    }
  }

  ClusterSettings settings(String host) {
    return new ClusterSettings(
        bucket.address(),
        true,
        "us-east-1",
        "images",
        "",
        "key",
        "secret",
        null,
        driver.url(),
        "intarsia",
        "",
        directory.resolve(host),
        1 << 30,
        Duration.ofSeconds(120));
  }

  void gate(Predicate<String> gate) {
    bucket.gate = gate;
    driver.gate = gate;
  }

  Library open(StoreBackend location) throws IOException {
    return Libraries.open(location, () -> key, Principal.ofProcess());
  }

  /** Runs one command on a host. */
  void run(String host, IoConsumer<Library> command) throws IOException {
    try (ClusterLocation location = new ClusterLocation(settings(host));
        Library library = open(location)) {
      command.accept(library);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  List<String> requests(String host, IoConsumer<Library> command) throws IOException {
    Queue<String> requests = new ConcurrentLinkedQueue<>();
    gate(requests::add);
    run(host, command);
    gate(_ -> true);
    return List.copyOf(requests);
  }

  void sql(String statements) throws IOException {
    TestDatabase.execute(database, statements);
  }

  List<String> log() {
    return bucket.objects.keySet().stream()
        .filter(name -> name.contains("/recovery/"))
        .sorted()
        .toList();
  }

  /** Checks in a disk that shares half its data with the previous one. */
  void checkIn(Library library) throws IOException {
    byte[] disk = new byte[DISK_BYTES];
    random.nextBytes(disk);
    if (!disks.isEmpty()) {
      System.arraycopy(disks.lastEntry().getValue(), 0, disk, DISK_BYTES / 2, DISK_BYTES / 2);
    }
    Path file = Files.write(directory.resolve("disk.raw"), disk);
    int version = library.checkIn(CheckInRequest.of(file, IMAGE), Progress.none()).version();
    assertThat(disks.tailMap(version).keySet()).as("numbers used before").isEmpty();
    disks.put(version, disk);
  }

  void assertIntact(Library library) throws IOException {
    for (Map.Entry<Integer, byte[]> version : disks.entrySet()) {
      try (ByteSource disk = library.openDisk(new ImageReference(IMAGE, version.getKey()), 0)) {
        assertThat(disk.read(0, DISK_BYTES)).isEqualTo(version.getValue());
      }
    }
  }

  /** Repairs a store whose data must be undamaged. */
  static void repair(Library library) throws IOException {
    RepairResult result = library.repair(List.of(), KeySource.NONE, Progress.none());
    assertThat(result.damaged()).isEmpty();
    assertThat(result.damagedFiles()).as("%s", result).isZero();
  }

  static void gc(Library library) throws IOException {
    library.gc(false, Progress.none());
  }

  static IoConsumer<Library> write(String name, String text) {
    return library -> LocalServices.of(library).serviceFiles().change(name, _ -> text);
  }

  static @Nullable String tokens(Library library) throws IOException {
    return LocalServices.of(library).serviceFiles().read("tokens");
  }

  @Override
  public void close() throws SQLException {
    bucket.close();
    driver.close();
  }
}
