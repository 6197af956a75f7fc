package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RewriteLimit;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the bytes that a mirror would receive from a store whose gc has a budget. */
@Tag("slow")
class GcBudgetTest {
  private static final int CHUNKS = 1000;

  @TempDir Path directory;
  private final Random random = new Random(1);
  private final Fingerprint[] disk = new Fingerprint[CHUNKS];
  private final NavigableMap<LocalDate, Backup> backups = new TreeMap<>();
  private final Map<String, Long> mirror = new HashMap<>();
  private LocalDate today = LocalDate.of(2030, 1, 1);
  private StoreOptions options = Samples.SMALL;

  private int chunksPerDirectory = 25;
  private int listingBytes = 3;
  private RewriteLimit limit = RewriteLimit.NEW_DATA;

  private record Backup(Fingerprint root, List<Fingerprint> chunks) {}

  /** The changes are those of benchmarks/upload.sh, on a smaller disk. */
  @Test
  void yearWithPackagedRetention() throws IOException {
    options = new StoreOptions(64 << 10, 256 << 10, 2 << 20, 1);
    create();
    long newBytes = 10L * options.chunkSize();
    LongSummaryStatistics uploads = new LongSummaryStatistics();
    long[] peakOfQuarter = new long[4];
    double worstSize = 0;
    for (int night = 0; night < 365; night++) {
      backUp(IntStream.range(0, 10).map(i -> random.nextInt(i < 8 ? CHUNKS / 5 : CHUNKS)), false);
      Set<LocalDate> kept = newestOfPeriods(7, day -> day);
      kept.addAll(newestOfPeriods(4, day -> day.with(DayOfWeek.MONDAY)));
      kept.addAll(newestOfPeriods(6, day -> day.withDayOfMonth(1)));
      backups.keySet().retainAll(kept);
      gc();
      uploads.accept(upload());
      peakOfQuarter[night / 92] = Math.max(peakOfQuarter[night / 92], mirrorBytes());
      worstSize =
          Math.max(worstSize, (double) mirrorBytes() / keptChunks().size() / options.chunkSize());
    }
    System.out.printf(
        "upload / new data: mean %.2f, worst %.2f; size / kept data: %.2f; peaks %s%n",
        uploads.getAverage() / newBytes,
        (double) uploads.getMax() / newBytes,
        worstSize,
        Arrays.toString(peakOfQuarter));
    assertThat(uploads.getAverage()).isLessThan(3.5 * newBytes);
    assertThat(uploads.getMax()).isLessThan(5 * newBytes + options.packSize());
    assertThat(worstSize).isLessThan(1.3);
    // The peaks vary with the random changes, by much less than the 90 nights between them add.
    assertThat(peakOfQuarter[3] - peakOfQuarter[2]).isLessThan(10 * newBytes);
    assertReadable();
  }

  @Test
  void onlyNewDataPaysForRewriting() throws IOException {
    createWithGarbage();
    StoreGcResult first = gc();
    for (int run = 0; run < 5; run++) {
      StoreGcResult again = gc();
      assertThat(again.rewrittenPacks()).isZero();
      assertThat(again.deferredBytes()).isPositive().isEqualTo(first.deferredBytes());
    }
    backUp(IntStream.range(0, 100), false);
    long newBytes = uploadPacks();
    StoreGcResult forecast;
    try (Store store = Store.open(directory, Access.READ)) {
      forecast = Gc.plan(store, this::roots, RewriteLimit.NEW_DATA).expected().gc();
    }
    assertThat(gc().deferredBytes()).isEqualTo(forecast.deferredBytes());
    assertThat(uploadPacks()).isBetween(newBytes * 3 / 2, newBytes * 2);
  }

  /** Like a file server on which a few scattered directories change each day. */
  @Test
  void muchMetadataIsRewrittenOnlyOnceItIsPaidFor() throws IOException {
    chunksPerDirectory = 2;
    listingBytes = 1000;
    create();
    gc();
    long fullBytes = mirrorBytes();
    long newBytes = 0;
    long rewrittenBytes = 0;
    for (int night = 0; night < 40; night++) {
      backUp(random.ints(3, 0, CHUNKS), false);
      backups.pollFirstEntry();
      newBytes += uploadPacks();
      gc();
      rewrittenBytes += uploadPacks();
    }
    System.out.printf("rewritten / new data: %.2f%n", (double) rewrittenBytes / newBytes);
    assertThat(rewrittenBytes).isBetween(newBytes / 2, 2 * newBytes);
    assertThat(mirrorBytes()).isLessThan(fullBytes * 13 / 10);
    assertReadable();
  }

  @Test
  void unusedPacksAreDeletedWithoutCredit() throws IOException {
    createWithGarbage();
    gc();
    backups.clear();
    assertThat(gc().deferredBytes()).isZero();
    upload();
    assertThat(mirror.keySet()).noneMatch(StoreFile.PACK::matches);
  }

  /** A third of the later packs is garbage, and a twelfth of the earlier ones. */
  @Test
  void aShortageIsEndedWithTheBestPacksAndNoMore() throws IOException {
    create();
    backUp(IntStream.range(0, CHUNKS).filter(i -> i % (i < CHUNKS / 2 ? 12 : 3) == 0), false);
    backups.pollFirstEntry();
    gc();
    upload();
    long shortage = 60L * options.chunkSize();
    limit = RewriteLimit.toFree(shortage);
    long freed = gc().freedBytes();
    assertThat(freed).isBetween(shortage, shortage + options.packSize() / 2);
    assertThat(uploadPacks()).isLessThan(freed * 5 / 2);

    limit = RewriteLimit.toFree(Long.MAX_VALUE);
    assertThat(gc().deferredBytes()).isZero();
    assertReadable();
  }

  @Test
  void unusedPacksAndPendingDeletionsCountTowardsAShortage() throws IOException {
    createWithGarbage();
    backUp(IntStream.range(0, 100), false);
    gc();
    upload();
    backups.pollLastEntry();
    limit = RewriteLimit.toFree(90L * options.chunkSize());
    try (var _ = Store.open(directory, Access.READ)) {
      assertThat(gc().waitingBytes()).isGreaterThan(limit.shortageBytes());
      gc();
    }
    assertThat(uploadPacks()).isLessThan(options.packSize() / 2);
  }

  @Test
  void aShortageReplacesDeltaBasesWithoutCredit() throws IOException {
    create();
    backUp(IntStream.range(0, CHUNKS), true);
    backups.pollFirstEntry();
    gc();
    limit = RewriteLimit.toFree(CHUNKS * 200L);
    StoreGcResult result = gc();
    assertThat(result.freedBytes()).isGreaterThan(limit.shortageBytes());
    assertThat(result.deferredBytes()).isPositive();
    assertReadable();
  }

  @Test
  void killedRunsEarnNothing() throws IOException {
    createWithGarbage();
    gc();
    int kills = 0;
    for (int operations = 0; operations < 40; operations += 4) {
      backUp(IntStream.range(0, 30), false);
      long newBytes = uploadPacks();
      FailingLocation location = new FailingLocation(directory, operations, true);
      try (Store store = Store.open(location, Access.WRITE, StoreKeys.none())) {
        gc(store);
      } catch (IOException e) {
        assertThat(e).hasMessageMatching("killed|dead");
        kills++;
      }
      gc();
      // The round that was interrupted may be written twice.
      assertThat(uploadPacks()).isLessThan(2 * newBytes + options.packSize() * 5 / 4);
    }
    assertThat(kills).isGreaterThan(5);
    assertReadable();
  }

  @Test
  void damagedBudgetIsWorthOnePack() throws IOException {
    createWithGarbage();
    gc();
    upload();
    Files.write(directory.resolve("mirrors/gc-budget"), new byte[24]);
    assertThat(gc().rewrittenPacks()).isOne();
    assertThat(gc().rewrittenPacks()).isZero();
  }

  @Test
  void replacingDeltaBasesNeedsCredit() throws IOException {
    create();
    backUp(IntStream.range(0, CHUNKS), true);
    backups.pollFirstEntry();
    upload();
    assertThat(gc().deferredBytes()).isGreaterThan(CHUNKS * 500L);
    assertThat(uploadPacks()).isLessThan(2 * options.packSize());
    for (int night = 0; night < 2; night++) {
      backUp(IntStream.range(0, CHUNKS), false);
    }
    assertThat(gc().freedBytes()).isGreaterThan(CHUNKS * 500L);
    assertReadable();
  }

  @Test
  void smallPacksAreMergedGradually() throws IOException {
    create();
    for (int night = 0; night < 100; night++) {
      backUp(IntStream.of(night), false);
      long newBytes = uploadPacks();
      gc();
      assertThat(uploadPacks()).isLessThan(2 * newBytes + options.packSize() * 5 / 4);
    }
    assertThat(mirror.entrySet())
        .filteredOn(file ->
            StoreFile.PACK.matches(file.getKey()) && file.getValue() < options.packSize() / 8)
        .hasSizeLessThan(70);
  }

  private void create() throws IOException {
    Store.create(directory, options).close();
    backUp(IntStream.range(0, CHUNKS), false);
    upload();
  }

  /** A quarter of each pack of the first backup is dead. */
  private void createWithGarbage() throws IOException {
    create();
    backUp(IntStream.range(0, CHUNKS / 4).map(i -> 4 * i), false);
    backups.pollFirstEntry();
  }

  private void backUp(IntStream changed, boolean asDeltas) throws IOException {
    upload();
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      for (int i : changed.sorted().toArray()) {
        byte[] chunk = new byte[options.chunkSize()];
        new SplittableRandom(random.nextLong()).nextBytes(chunk);
        Fingerprint old = disk[i];
        if (asDeltas) {
          System.arraycopy(store.reader().readChunk(old), 0, chunk, 0, chunk.length * 3 / 4);
        }
        disk[i] = Samples.fingerprint(chunk);
        inserter.putChunk(
            disk[i],
            chunk,
            0,
            chunk.length,
            () -> asDeltas ? new SimilarChunk(old, 4L * chunk.length) : null,
            Framing.ALONE);
      }
      List<Fingerprint> parts = new ArrayList<>();
      for (var part :
          Arrays.stream(disk).gather(Gatherers.windowFixed(chunksPerDirectory)).toList()) {
        ReferenceTable references = new ReferenceTable();
        part.forEach(references::chunk);
        byte[] listing = new byte[listingBytes];
        new SplittableRandom(parts.size()).nextBytes(listing);
        parts.add(inserter.putObject(StoredObject.of('D', references, listing)));
      }
      Fingerprint root = inserter.putObject(Samples.object('I', parts, List.of()));
      inserter.seal();
      today = today.plusDays(1);
      backups.put(today, new Backup(root, List.of(disk)));
    }
  }

  private Set<LocalDate> newestOfPeriods(int count, UnaryOperator<LocalDate> period) {
    NavigableMap<LocalDate, LocalDate> newest = new TreeMap<>();
    backups.keySet().forEach(day -> newest.put(period.apply(day), day));
    return new HashSet<>(newest.descendingMap().values().stream().limit(count).toList());
  }

  private RootsSource.Roots roots() {
    return new RootsSource.Roots(backups.values().stream().map(Backup::root).toList(), 0);
  }

  private StoreGcResult gc() throws IOException {
    try (Store store = Store.open(directory, Access.WRITE)) {
      return gc(store);
    }
  }

  private StoreGcResult gc(Store store) throws IOException {
    return Gc.run(store, this::roots, limit, Duration.ZERO, (_, _) -> {});
  }

  private long upload() throws IOException {
    return upload("");
  }

  /** Updates the model of the mirror, and returns the bytes of its new files below a prefix. */
  private long upload(String prefix) throws IOException {
    Set<String> before = Set.copyOf(mirror.keySet());
    mirror.clear();
    long bytes = 0;
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        String name = directory.relativize(file).toString();
        StoreFile kind = StoreFile.of(name);
        if (kind != null && kind.isMirrored()) {
          long size = Files.size(file);
          mirror.put(name, size);
          bytes += name.startsWith(prefix) && !before.contains(name) ? size : 0;
        }
      }
    }
    return bytes;
  }

  private long uploadPacks() throws IOException {
    return upload(StoreFile.PACK.folder());
  }

  private long mirrorBytes() {
    return mirror.values().stream().mapToLong(Long::longValue).sum();
  }

  private Set<Fingerprint> keptChunks() {
    Set<Fingerprint> chunks = new HashSet<>();
    backups.values().forEach(backup -> chunks.addAll(backup.chunks()));
    return chunks;
  }

  private void assertReadable() throws IOException {
    try (Store store = Store.open(directory, Access.READ)) {
      for (Fingerprint chunk : keptChunks()) {
        assertThat(Samples.fingerprint(store.reader().readChunk(chunk))).isEqualTo(chunk);
      }
    }
  }
}
