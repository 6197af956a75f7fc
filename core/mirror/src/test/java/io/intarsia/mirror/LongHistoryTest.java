package io.intarsia.mirror;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.record.RecordFile;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates and verifications take shortcuts in a store with many records, and still find damage. */
@Tag("slow")
class LongHistoryTest {
  private static final KeySource KEYS = () -> Secret.of(TestKeys.hexadecimal(2));
  private static final String OLD_RECORD = RecordFile.key(20);

  @TempDir private Path directory;
  private final NavigableMap<String, byte[]> files = new TreeMap<>();
  private final List<String> requests = new ArrayList<>();

  @Test
  void anUpdateListsTheRecordsOnceAndReadsFewOfThem() throws IOException {
    create(false, 700);
    update();
    addRecords(60);
    assertThat(update().isDamaged()).isFalse();
    assertThat(requests).containsOnlyOnce("list records/");
    assertThat(requests).filteredOn(each -> each.startsWith("read records/")).hasSizeLessThan(600);

    // An old record is replaced, but never with a damaged one.
    files.remove(SimulatedRclone.ROOT + OLD_RECORD);
    byte[] intact = damage(store().resolve(OLD_RECORD));
    assertThatThrownBy(this::update).hasMessageContaining("the store is damaged (" + OLD_RECORD);
    Files.write(store().resolve(OLD_RECORD), intact);
    MirrorResult result = update();
    assertThat(result.repaired()).containsExactly(OLD_RECORD);
    assertThat(files.get(SimulatedRclone.ROOT + OLD_RECORD)).isEqualTo(intact);

    // A store that is refused does not even claim the mirror.
    files.put(SimulatedRclone.ROOT + RecordFile.key(763), intact);
    assertThatThrownBy(this::update).hasMessageContaining("is ahead of this store");
    assertThat(requests).noneMatch(each -> each.startsWith("write"));
  }

  @Test
  void anUpdateOfADirectoryListsThePacksOnceAndComparesFilesDirectly() throws IOException {
    create(false, 520);
    Rclone rclone =
        new Rclone(Map.of("PATH", System.getenv("PATH"), "RCLONE_CONFIG", ""), Rclone.STALL);
    String path = directory.resolve("mirror").toString();
    Queue<String> sent = new ConcurrentLinkedQueue<>();
    FaultySession.Fault count =
        request -> {
          sent.add(request.replace(path + "/", ""));
          return null;
        };
    Remote remote =
        new Remote(
            rclone, path, each -> new FaultySession(new RcloneSession(each, path), null, count));
    update(remote);
    sent.clear();
    assertThat(update(remote).isDamaged()).isFalse();
    assertThat(sent).filteredOn(each -> each.startsWith("list packs/ ")).hasSize(1);
    assertThat(sent).noneMatch(each -> each.matches("read (records|service)/.*"));
  }

  @Test
  void recordsThatTheCheckpointLacksAreAllCompared() throws IOException {
    create(false, 700);
    update();
    for (String file : List.of("checkpoint/1.ckpt", "checkpoint/head.ckpt")) {
      byte[] intact = requireNonNull(files.get(SimulatedRclone.ROOT + file));
      files.put(SimulatedRclone.ROOT + file, new byte[intact.length]);
      update();
      assertThat(requests)
          .filteredOn(each -> each.startsWith("read records/"))
          .hasSizeGreaterThan(950);
      assertThat(files.get(SimulatedRclone.ROOT + file)).isEqualTo(intact);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoreTakesTheRecordsFromTheCheckpoint(boolean isEncrypted) throws IOException {
    create(isEncrypted, 520);
    update();
    assertThat(restoreWithRotten(OLD_RECORD)).isOne();
    assertThat(restoreWithRotten("checkpoint/1.ckpt", RecordFile.key(515))).isEqualTo(513);
    assertThat(restoreWithRotten("checkpoint/head.ckpt")).isEqualTo(522);
    files.remove(SimulatedRclone.ROOT + OLD_RECORD);
    assertThat(restoreWithRotten()).isOne();
  }

  /** Returns how many records were downloaded singly, apart from their copies. */
  private long restoreWithRotten(String... rotten) throws IOException {
    NavigableMap<String, byte[]> mirror = new TreeMap<>(files);
    for (String file : rotten) {
      mirror.computeIfPresent(SimulatedRclone.ROOT + file, (_, bytes) -> new byte[bytes.length]);
    }
    requests.clear();
    Remote remote = new SimulatedRclone(mirror, true, true, new Random(1), requests::add).remote();
    Path restored = Files.createTempDirectory(directory, "restored");
    assertThat(new MirrorRestore(remote, restored, Progress.none()).run().isDamaged()).isFalse();
    for (String file : StoreBackend.of(store()).blobs().list(RecordFile.PREFIX)) {
      assertThat(Files.mismatch(restored.resolve(file), store().resolve(file)))
          .as(file)
          .isNegative();
    }
    return requests.stream()
        .filter(each -> each.matches("read records/.*\\.rec"))
        .distinct()
        .count();
  }

  @Test
  void samplesStopGrowingAndStillReachEveryRecord() {
    List<String> records = LongStream.rangeClosed(1, 25_000).mapToObj(RecordFile::key).toList();
    assertThat(new MirrorSample(0, 100).select(records, _ -> true)).hasSameSizeAs(records);
    assertThat(new MirrorSample(0, 20).select(records, _ -> false))
        .as("without a checkpoint")
        .hasSizeGreaterThan(records.size() / 5);
    Set<String> unread = new HashSet<>(records);
    MirrorSample sample = new MirrorSample(0, 20);
    for (int night = 0; night < 30; night++) {
      List<String> read = sample.select(records, _ -> true);
      assertThat(read).hasSizeLessThan(2300);
      read.forEach(unread::remove);
      sample = new MirrorSample(sample.end(), 20);
    }
    assertThat(unread).isEmpty();
  }

  @Test
  void oldRecordsAreNotLinkedOnceTheKeysHaveChanged() throws IOException {
    create(true, 530);
    try (Workspace workspace = new Workspace(store(), KEYS)) {
      Snapshot snapshot = Snapshot.take(workspace.store(), directory.resolve("snapshot"));
      assertThat(snapshot.directory().resolve(OLD_RECORD)).doesNotExist();
      Files.delete(store().resolve("keys"));
      Files.writeString(store().resolve("keys"), "rotated");
      assertThatThrownBy(() -> snapshot.directoryWith(List.of(OLD_RECORD)))
          .isInstanceOf(MirrorUpdate.PackReplacedException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSampleChecksTheCatalogWithoutRebuildingIt(boolean isEncrypted) throws Exception {
    create(isEncrypted, 1000);
    Path reference = store().resolve("catalog.db-reference");
    assertThat(damagedFiles()).isEmpty();
    byte[] saved = Files.readAllBytes(reference);
    addRecords(5);
    assertThat(damagedFiles()).isEmpty();
    assertThat(reference).as("a rebuild would have replaced it").hasBinaryContent(saved);
    damage(reference);
    assertThat(damagedFiles()).isEmpty();

    Path catalog = store().resolve("catalog.db");
    byte[] intact = Files.readAllBytes(catalog);
    for (String sql :
        List.of(
            "DELETE FROM author WHERE record_number = 20",
            "UPDATE author SET made_millis = 1 WHERE record_number = 20")) {
      try (var connection = DriverManager.getConnection("jdbc:sqlite:" + catalog);
          var statement = connection.createStatement()) {
        statement.execute(sql);
      }
      assertThat(damagedFiles()).containsExactly("catalog.db");
      Files.write(catalog, intact);
    }

    // An intact record with another change, as from a diverged copy.
    try (Store store = Store.open(StoreBackend.of(store()), Access.WRITE, KEYS)) {
      store.commit(
          null,
          records -> {
            byte[] other =
                VersionRecordCodec.encode(
                    VersionRecordCodec.decode(records.read(2))
                        .by(new RecordAuthor("other", Instant.EPOCH)));
            records.restore(20, other, VersionRecordCodec.version(other));
            return records.last();
          });
    }
    assertThat(damagedFiles()).containsExactly("catalog.db");
  }

  @Test
  void samplesRotateThroughOldRecordsAndKeepReportingDamage() throws IOException {
    create(false, 1200);
    long allBytes = verify(0).checkedBytes();
    assertThat(verify(1e-9).checkedBytes()).isLessThan(allBytes);

    for (String file : List.of(OLD_RECORD, RecordFile.copyKey(21))) {
      byte[] intact = damage(store().resolve(file));
      verify(50);
      assertThat(damagedFiles(50)).containsExactly(file);
      assertThat(damagedFiles(1e-9)).containsExactly(file);
      Files.write(store().resolve(file), intact);
      assertThat(damagedFiles(1e-9)).isEmpty();
      assertThat(verify(1e-9).checkedBytes()).isLessThan(allBytes);
    }

    // Missing files are noticed at once.
    String copy = RecordFile.copyKey(21);
    Files.delete(store().resolve(copy));
    update();
    assertThat(files).containsKey(SimulatedRclone.ROOT + copy);
    Files.delete(store().resolve(copy));
    Files.delete(store().resolve(OLD_RECORD));
    assertThat(damagedFiles(1e-9)).containsExactly(OLD_RECORD);
    assertThat(store().resolve(copy)).exists();
  }

  @Test
  void theEndOfTheLogIsTheSameWithoutItsStart() throws IOException {
    create(false, 0);
    Instant later = Instant.now().plusSeconds(3600);
    for (CatalogChange change :
        List.of(CatalogChange.DefaultSet.of(1, null), new CatalogChange.ImageRenamed(1, "b"))) {
      try (Workspace workspace = new Workspace(store())) {
        workspace.commit(
            null,
            _ -> VersionRecord.of(change).by(new RecordAuthor("anna.test", later.plusSeconds(1))));
        assertThat(workspace.catalog().firstRecordSince(later)).isEqualTo(3);
      }
      try (Library library = Libraries.open(store())) {
        assertThat(library.log(null, later))
            .isEqualTo(library.log(null, null).stream().skip(2).toList());
      }
    }
  }

  private Path store() {
    return directory.resolve("store");
  }

  private void create(boolean isEncrypted, int moreRecords) throws IOException {
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        isEncrypted
            ? Libraries.createEncrypted(store(), options, Secret.of(TestKeys.hexadecimal(2)))
                .library()
            : Libraries.create(store(), options)) {
      Path disk = Files.writeString(directory.resolve("disk"), "data".repeat(1024));
      library.checkIn(CheckInRequest.of(disk, "a"), Progress.none());
      library.setDefault("a", 1);
    }
    addRecords(moreRecords);
  }

  private void addRecords(int count) throws IOException {
    try (Store store = Store.open(StoreBackend.of(store()), Access.WRITE, KEYS)) {
      store.commit(
          null,
          records -> {
            byte[] payload = records.read(2);
            for (int i = 0; i < count; i++) {
              records.append(payload, VersionRecordCodec.version(payload));
            }
            return records.last();
          });
    }
  }

  private MirrorResult update() throws IOException {
    requests.clear();
    return update(new SimulatedRclone(files, true, true, new Random(1), requests::add).remote());
  }

  private MirrorResult update(Remote remote) throws IOException {
    try (Workspace workspace = new Workspace(store(), KEYS)) {
      return new Mirror(workspace, remote, false, Progress.none()).update();
    }
  }

  private List<String> damagedFiles() throws IOException {
    return damagedFiles(5);
  }

  private List<String> damagedFiles(double percent) throws IOException {
    return verify(percent).damaged().stream().map(each -> each.file()).toList();
  }

  private VerifyResult verify(double percent) throws IOException {
    try (Library library = Libraries.open(store(), KEYS)) {
      return library.verify(new VerifyRequest(percent, false), Progress.none());
    }
  }

  /** Returns the former content. */
  private static byte[] damage(Path file) throws IOException {
    byte[] intact = Files.readAllBytes(file);
    byte[] changed = intact.clone();
    changed[changed.length / 2] ^= 1;
    Files.write(file, changed);
    return intact;
  }
}
