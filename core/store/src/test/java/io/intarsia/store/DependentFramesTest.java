package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RewriteLimit;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.SegmentMerger;
import io.intarsia.store.index.SegmentNames;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.repair.Restoration;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delta compression of chunks against similar chunks. */
@Tag("slow")
class DependentFramesTest {
  private static final int COUNT = 40;
  private static final long RUN = 1 << 20;

  @TempDir Path temporary;
  private Path directory = Path.of("");
  private final Random random = new Random(5);
  private final List<byte[]> first = new ArrayList<>();
  private final List<byte[]> second = new ArrayList<>();
  private final List<byte[]> third = new ArrayList<>();
  private final Map<Fingerprint, List<byte[]>> versions = new LinkedHashMap<>();

  @BeforeEach
  void makeVersions() {
    directory = temporary.resolve("store");
    for (int i = 0; i < COUNT; i++) {
      byte[] bytes = new byte[4096];
      random.nextBytes(bytes);
      first.add(bytes);
      second.add(Samples.like(bytes, random));
      third.add(Samples.like(second.getLast(), random));
    }
  }

  private Store open() throws IOException {
    return Store.open(directory, Access.WRITE);
  }

  private RootsSource.Roots roots() {
    return new RootsSource.Roots(List.copyOf(versions.keySet()), 0);
  }

  private StoreGcResult gc() throws IOException {
    try (Store store = open()) {
      return Gc.run(store, this::roots);
    }
  }

  private Fingerprint put(Inserter inserter, List<byte[]> chunks, List<byte[]> bases)
      throws IOException {
    List<Fingerprint> fingerprints = new ArrayList<>();
    for (int i = 0; i < chunks.size(); i++) {
      byte[] bytes = chunks.get(i);
      Fingerprint base = Samples.fingerprint(bases.get(i));
      fingerprints.add(Samples.fingerprint(bytes));
      inserter.putChunk(
          fingerprints.getLast(), bytes, 0, bytes.length, () -> new SimilarChunk(base, RUN));
    }
    return inserter.putObject(Samples.object('F', List.of(), fingerprints));
  }

  /** Returns the stored bytes that were added. */
  private long checkIn(List<byte[]> chunks, List<byte[]> bases) throws IOException {
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      Fingerprint root = put(inserter, chunks, bases);
      inserter.sealChunks(); // so that the pack of objects is the last of its session
      inserter.seal();
      store.commit(inserter, records -> versions.put(root, chunks));
      return inserter.counts().storedBytes();
    }
  }

  private void createWithTwoVersions() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkInTwoVersions();
  }

  private void checkInTwoVersions() throws IOException {
    checkIn(first, first);
    checkIn(second, first);
  }

  private void removeFirst() {
    versions.remove(versions.keySet().iterator().next());
  }

  private void assertAllReadable() throws IOException {
    try (Store store = Store.open(directory, Access.READ)) {
      for (List<byte[]> chunks : versions.values()) {
        for (byte[] chunk : chunks) {
          assertThat(store.reader().readChunk(Samples.fingerprint(chunk))).isEqualTo(chunk);
        }
      }
    }
  }

  private StoreVerifyResult verify(VerifyOptions options) throws IOException {
    return Verify.run(StoreBackend.of(directory), options, (done, of) -> {});
  }

  private long packBytes() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("packs"))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** Damages the frames of the first version's chunks. */
  private void damageBases() throws IOException {
    for (Path pack : packsOf(first)) {
      flip(pack, 3);
    }
  }

  private static void flip(Path file, int part) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / part] ^= 1;
    Files.write(file, bytes);
    Samples.deleteParity(file);
  }

  private Set<Path> packsOf(List<byte[]> chunks) throws IOException {
    try (Store store = Store.open(directory, Access.READ)) {
      Set<Path> packs = new TreeSet<>();
      for (byte[] chunk : chunks) {
        Place place = store.reader().locate(Samples.fingerprint(chunk));
        assertThat(place).isNotNull();
        packs.add(directory.resolve(PackLayout.key(Objects.requireNonNull(place).frame().pack())));
      }
      return packs;
    }
  }

  @Test
  void storesSimilarChunksAsSmallDeltas() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    assertThat(checkIn(first, first)).isGreaterThan(COUNT * 4096);
    assertThat(checkIn(second, first)).isLessThan(COUNT * 4096 / 4);
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void neverChainsDeltas() throws IOException {
    createWithTwoVersions();
    // The third version reuses the second version's delta bases.
    assertThat(checkIn(third, second)).isLessThan(COUNT * 4096 / 4);
    Set<Path> packs = packsOf(third);
    for (Path pack : packsOf(second)) {
      assertThat(packs).doesNotContain(pack);
      flip(pack, 3);
    }
    versions.values().remove(second);
    assertAllReadable();
  }

  private List<byte[]> randomChunks() {
    List<byte[]> chunks = new ArrayList<>();
    for (int i = 0; i < COUNT; i++) {
      byte[] bytes = new byte[4096];
      random.nextBytes(bytes);
      chunks.add(bytes);
    }
    return chunks;
  }

  private Set<Byte> kindsOfPacksOf(List<byte[]> chunks) throws IOException {
    Set<Byte> kinds = new TreeSet<>();
    for (Path pack : packsOf(chunks)) {
      kinds.add(Files.readAllBytes(pack)[10]);
    }
    return kinds;
  }

  @Test
  void storesDissimilarChunksInPlainPacks() throws IOException {
    createWithTwoVersions();
    List<byte[]> unrelated = randomChunks();
    checkIn(unrelated, first);
    assertThat(kindsOfPacksOf(second)).containsExactly(PackLayout.DEPENDENT);
    assertThat(kindsOfPacksOf(unrelated)).containsExactly(PackLayout.CHUNKS);
    // They can serve as delta bases themselves, even if all earlier versions are removed.
    List<byte[]> next = unrelated.stream().map(bytes -> Samples.like(bytes, random)).toList();
    assertThat(checkIn(next, unrelated)).isLessThan(COUNT * 4096 / 4);
    removeFirst();
    removeFirst();
    removeFirst();
    gc();
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void ignoresMissingAndCorruptBaseCandidates() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkIn(second, first);
    checkIn(first, first);
    damageBases();
    checkIn(third, first);
    versions.values().remove(first);
    assertAllReadable();
  }

  @Test
  void gcReclaimsBasesOfRemovedVersion() throws IOException {
    createWithTwoVersions();
    removeFirst();
    StoreGcResult result = gc();
    assertAllReadable();
    assertThat(result.rewrittenPacks()).isPositive();
    assertThat(packBytes()).isLessThan(COUNT * 4096 * 11 / 10);
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
    versions.clear();
    gc();
    assertThat(packBytes()).isZero();
  }

  @Test
  void gcDryRunChangesNothing() throws IOException {
    createWithTwoVersions();
    removeFirst();
    long before = packBytes();
    try (Store store = open()) {
      Gc.plan(store, this::roots);
    }
    assertThat(packBytes()).isEqualTo(before);
    assertAllReadable();
  }

  @Test
  void gcMergesSmallPacksWithoutExpandingDeltas() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkIn(first, first);
    for (int i = 0; i < COUNT; i++) {
      checkIn(List.of(second.get(i)), List.of(first.get(i)));
    }
    long before = packBytes();
    assertThat(gc().rewrittenPacks()).isGreaterThan(COUNT);
    assertThat(packBytes()).isLessThan(before);
    assertAllReadable();
    assertThat(gc().rewrittenPacks()).isZero();
  }

  /** Runs a check-in that fails because gc has condemned its delta bases. */
  private void createLeftovers() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkIn(first, first);
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      put(inserter, second, first);
      removeFirst();
      gc();
      assertThatThrownBy(inserter::seal).isInstanceOf(CondemnedException.class);
    }
  }

  @Test
  void checkInSucceedsOnRetryAfterGcCondemnedItsBases() throws IOException {
    createLeftovers();
    checkIn(second, first);
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void verifyClassifiesOrphanedDeltasAsLeftovers() throws IOException {
    createLeftovers();
    RebuildIndex.run(StoreBackend.of(directory));
    assertThat(verify(VerifyOptions.full()).damaged())
        .isNotEmpty()
        .allMatch(StoreVerifyResult.Damage::isLeftBehind);
    gc();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void leftoversAreLostOnlyUntilACheckInStoresThemAgain() throws IOException {
    createLeftovers();
    RebuildIndex.run(StoreBackend.of(directory));
    List<StoreVerifyResult.Damage> found = verify(VerifyOptions.full()).damaged();
    List<Fingerprint> chunks = second.stream().map(Samples::fingerprint).toList();
    Fingerprint root;
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      root = inserter.fingerprint(Samples.object('F', List.of(), chunks));
      LossWalk walk = LossWalk.of(store, found);
      assertThat(walk.walk(root)).isTrue();
      assertThat(walk.lostChunks()).containsAll(found.getFirst().lost()).isNotEmpty();
    }
    checkIn(second, first);
    try (Store store = open()) {
      assertThat(LossWalk.of(store, found).walk(root)).isFalse();
    }
  }

  @Test
  void uncommittedDeltasAreNeverReusedWithoutTheirBases() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkIn(first, first);
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      Fingerprint root = put(inserter, second, first);
      inserter.seal();
      versions.clear();
      try (Store other = open()) {
        Gc.run(other, this::roots);
      }
      try (Store third = open();
          Inserter known = third.inserter()) {
        // Another check-in deduplicates against the uncommitted pack.
        Fingerprint same = put(known, second, first);
        assertThat(same).isEqualTo(root);
        known.seal();
        third.commit(known, records -> versions.put(same, second));
      }
    }
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void reportsDependentsOfCorruptBasesAsLost() throws IOException {
    createWithTwoVersions();
    damageBases();
    Set<Fingerprint> lost = lost(verify(VerifyOptions.full()));
    long lostDependents = second.stream().map(Samples::fingerprint).filter(lost::contains).count();
    assertThat(lostDependents).isPositive();
    assertThatThrownBy(this::assertAllReadable).isInstanceOf(DamagedException.class);
  }

  @Test
  void resumedVerifyReportsLostDependentsInSkippedPacks() throws IOException {
    createWithTwoVersions();
    VerifyOptions all = new VerifyOptions(100, 1);
    interruptInLastPack(all);
    damageBases();
    for (Path pack : packsOf(first)) {
      Files.setLastModifiedTime(pack, FileTime.fromMillis(0)); // differs even on a coarse clock
    }
    StoreVerifyResult resumed = verify(all.resuming());
    Set<Path> dependentPacks = packsOf(second);
    // A pack that was read would be reported with the offset of its first unreadable frame.
    assertThat(resumed.damaged())
        .filteredOn(damage -> dependentPacks.contains(directory.resolve(damage.file())))
        .isNotEmpty()
        .allSatisfy(damage -> assertThat(damage.what()).endsWith("depend on a damaged delta base"));
    assertThat(lost(resumed))
        .containsAnyElementsOf(second.stream().map(Samples::fingerprint).toList())
        .isEqualTo(lost(verify(all)));
  }

  /** The last pack holds objects, so all packs of chunks are recorded as intact. */
  private void interruptInLastPack(VerifyOptions options) throws IOException {
    StoreBackend location = StoreBackend.of(directory);
    AtomicInteger reports = new AtomicInteger();
    Verify.run(location, options, (_, _) -> reports.incrementAndGet());
    assertThatThrownBy(() ->
            Verify.run(
                location,
                options,
                (_, _) -> {
                  if (reports.decrementAndGet() == 0) {
                    throw new IllegalStateException("enough");
                  }
                }))
        .hasMessage("enough");
  }

  private static Set<Fingerprint> lost(StoreVerifyResult result) {
    return result.damaged().stream()
        .flatMap(damage -> damage.lost().stream())
        .collect(Collectors.toSet());
  }

  @Test
  void gcKeepsDeltasAndBasesIfIndexSegmentIsMissing() throws IOException {
    createWithTwoVersions();
    List<Path> segments;
    try (Stream<Path> index = Files.list(directory.resolve("index"))) {
      segments = index.toList();
    }
    assertThat(segments).hasSize(2);
    for (Path segment : segments) {
      Path elsewhere = Files.move(segment, directory.resolveSibling("segment"));
      assertThatThrownBy(this::gc)
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining("intarsia rebuild index");
      Files.move(elsewhere, segment);
      assertAllReadable();
    }
  }

  /** Simulates the loss of an index segment that listed only dependent packs. */
  @Test
  void gcKeepsDependentPacksThatAreMissingFromIndex() throws IOException {
    createWithTwoVersions();
    DirectoryBlobs blobs = new DirectoryBlobs(directory, "test");
    Set<PackId> unindexed = new HashSet<>();
    for (IndexSegment segment : new Index(blobs).refresh().segments()) {
      Set<PackId> dependentPacks =
          segment.packs().stream()
              .filter(pack -> pack.kind() == PackLayout.DEPENDENT)
              .map(SegmentPack::id)
              .collect(Collectors.toSet());
      if (!dependentPacks.isEmpty()) {
        String rest = new SegmentNames(1).next();
        assertThat(SegmentMerger.merge(blobs, rest, List.of(segment), dependentPacks)).isPositive();
        blobs.delete(segment.key());
        unindexed.addAll(dependentPacks);
      }
    }
    assertThat(unindexed).isNotEmpty();
    gc();
    assertThat(PackLayout.list(blobs)).containsAll(unindexed);
    RebuildIndex.run(StoreBackend.of(directory));
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void rebuiltIndexIncludesDependentFrames() throws IOException {
    createWithTwoVersions();
    RebuildIndex.run(StoreBackend.of(directory));
    assertAllReadable();
    assertThat(checkIn(second, first)).isLessThan(4096);
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void rebuiltIndexPreventsReuseOfDeltasWithoutBases() throws IOException {
    createWithTwoVersions();
    for (Path pack : packsOf(first)) {
      Files.delete(pack);
    }
    RebuildIndex.run(StoreBackend.of(directory));
    removeFirst();
    assertThat(checkIn(second, second)).isGreaterThan(COUNT * 4096);
    assertAllReadable();
  }

  private Set<PackId> damagedPacks() throws IOException {
    return verify(VerifyOptions.full()).damaged().stream()
        .map(damage -> PackLayout.id(damage.file()))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /** Returns the chunks that remain lost. */
  private Set<Fingerprint> repair(List<byte[]> source) throws IOException {
    Set<PackId> damaged = damagedPacks();
    Set<Fingerprint> lost = lost(verify(VerifyOptions.full()));
    try (Store store = open();
        Restoration restoration = Restoration.begin(store, damaged)) {
      restoration.salvage();
      lost.removeIf(restoration::has);
      Set<Fingerprint> missing = restoration.missingBases(lost);
      for (byte[] chunk : source) {
        Fingerprint fingerprint = Samples.fingerprint(chunk);
        if (lost.contains(fingerprint) || missing.contains(fingerprint)) {
          restoration.putChunk(fingerprint, chunk, 0, chunk.length);
        }
      }
      restoration.salvageDependents();
      lost.removeIf(restoration::has);
      restoration.finish(lost.isEmpty());
    }
    return lost;
  }

  @Test
  void restoringBasesRecoversTheirDependents() throws IOException {
    createWithTwoVersions();
    damageBases();
    assertThat(repair(first)).isEmpty();
    assertAllReadable();
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void repairKeepsPlainCopiesOfDeltaBases() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    List<byte[]> before = first.stream().map(bytes -> Samples.like(bytes, random)).toList();
    checkIn(before, before);
    checkInTwoVersions();
    Set<PackId> packs = new HashSet<>();
    for (Path pack : packsOf(first)) {
      packs.add(Objects.requireNonNull(PackLayout.id(directory.relativize(pack).toString())));
    }
    try (Store store = open()) {
      Restoration.begin(store, packs).close(); // simulates a killed repair
    }
    List<byte[]> again = new ArrayList<>(first);
    again.addAll(before);
    List<byte[]> bases = new ArrayList<>(before);
    bases.addAll(before);
    checkIn(again, bases);
    assertThat(kindsOfPacksOf(first)).containsExactly(PackLayout.DEPENDENT);
    for (PackId pack : packs) {
      flip(directory.resolve(PackLayout.key(pack)), 3);
    }
    assertThat(repair(List.of())).isEmpty();
    gc();
    gc();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void readsNewCopiesWhileUnreadableOnesAreKept() throws IOException {
    createWithTwoVersions();
    damageBases();
    assertThat(repair(List.of())).isNotEmpty();
    checkIn(first, first);
    checkIn(second, second);
    assertAllReadable();
  }

  @Test
  void repairFindsDependentsViaIndexIfTableOfContentsIsCorrupt() throws IOException {
    createWithTwoVersions();
    damageBases();
    for (Path pack : packsOf(second)) {
      byte[] bytes = Files.readAllBytes(pack);
      bytes[bytes.length - PackLayout.FOOTER_LENGTH - 5] ^= 1;
      Files.write(pack, bytes);
    }
    assertThat(repair(List.of())).isNotEmpty();
    gc();
    gc();
    assertThat(repair(first)).isEmpty();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void verifyIgnoresMissingBasesOfUnpublishedPacks() throws IOException {
    Store.create(directory, Samples.SMALL).close();
    checkIn(first, first);
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      put(inserter, second, first);
      inserter.sealChunks();
      removeFirst();
      gc();
    }
    try (Store store = open()) {
      assertThat(Gc.runIfDead(store, this::roots, RewriteLimit.NONE, 0.999, (_, _) -> {}))
          .isEmpty();
    }
    assertThat(packBytes()).isPositive();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }

  @Test
  void gcKeepsUnreadableDeltasForLaterRepair() throws IOException {
    createWithTwoVersions();
    damageBases();
    assertThat(repair(List.of())).isNotEmpty();
    gc();
    gc();
    // Unreadable chunks never count as known, so a check-in that has them stores them again.
    assertThat(lost(verify(VerifyOptions.full()))).isNotEmpty();
    assertThat(repair(first)).isEmpty();
    assertAllReadable();
    assertThat(verify(VerifyOptions.full()).damaged()).isEmpty();
  }
}
