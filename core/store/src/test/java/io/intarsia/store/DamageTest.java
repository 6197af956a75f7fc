package io.intarsia.store;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.NoSuchStoreException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.LocalCoordination;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Truncates and flips bits in every kind of file. Damage must be detected and never yield wrong
 * data.
 */
@Tag("variants")
class DamageTest {
  private static final long SEED = 42;
  private static final int FLIPS = Boolean.getBoolean("intarsia.long") ? 25 : 4;

  @TempDir Path temporary;
  private Path directory = Path.of("");
  private ModelLibrary library = new ModelLibrary(SEED);

  @BeforeEach
  void makeStore() throws IOException {
    directory = temporary.resolve("store");
    try (Store store = Store.create(directory, Samples.SMALL)) {
      for (int i = 0; i < 6; i++) {
        library.checkIn(store);
      }
      store.change(settings -> settings);
    }
    library.removeOne();
    try (Store reader = Store.open(directory, Access.READ);
        Store store = Store.open(directory, Access.WRITE)) {
      // The open reader keeps condemned packs from being deleted.
      Gc.run(store, library);
      library.check(reader);
    }
  }

  private StoreVerifyResult verify() throws IOException {
    return Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (done, of) -> {});
  }

  @Test
  void verifiesIntactStoreInEveryMode() throws IOException {
    StoreVerifyResult result = verify();
    assertThat(result.damaged()).isEmpty();
    assertThat(result.checkedChunks()).isPositive();
    assertThat(
            Verify.run(StoreBackend.of(directory), VerifyOptions.quick(), (done, of) -> {})
                .damaged())
        .isEmpty();
    assertThat(
            Verify.run(StoreBackend.of(directory), VerifyOptions.sample(50), (done, of) -> {})
                .checkedChunks())
        .isBetween(1L, result.checkedChunks() - 1);
  }

  /** This happens when a concurrent gc runs out of space. */
  @Test
  void verifyToleratesDeletionOfUnpublishedPack() throws IOException {
    Path other = temporary.resolve("other");
    byte[] chunk = {1, 2, 3};
    try (Store store = Store.create(other, Samples.SMALL);
        Inserter inserter = store.inserter()) {
      inserter.putChunk(Samples.fingerprint(chunk), chunk, 0, chunk.length);
      inserter.sealChunks();
    }
    DirectoryBlobs blobs = new DirectoryBlobs(other, "none");
    List<String> packs = blobs.list(PackLayout.PREFIX);
    assertThat(packs).hasSize(1);
    StoreVerifyResult result =
        Verify.run(
            StoreBackend.of(other),
            VerifyOptions.full(),
            (done, of) -> { // first called after the packs were listed
              try {
                blobs.delete(packs.getFirst());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    assertThat(result.checkedChunks()).isZero();
    assertThat(result.damaged()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"store", "store.copy", "settings", "condemned", "records", "index", "packs"})
  void detectsTruncatedFiles(String part) throws IOException {
    for (Path file : files(part)) {
      byte[] original = Files.readAllBytes(file);
      List<Integer> lengths = List.of(0, 1, 9, 31, original.length / 2, original.length - 1);
      for (int length : lengths) {
        if (length < original.length) {
          assertDetected(file, Arrays.copyOf(original, length), "cut to " + length);
        }
      }
      Files.write(file, original);
    }
    assertThat(verify().damaged()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"store", "store.copy", "settings", "condemned", "records", "index", "packs"})
  void detectsBitFlips(String part) throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random random = new Random(seed);
    for (Path file : files(part)) {
      byte[] original = Files.readAllBytes(file);
      for (int at : offsets(original.length, random)) {
        byte[] flipped = original.clone();
        flipped[at] ^= (byte) (1 << random.nextInt(8));
        assertDetected(file, flipped, "seed " + seed + ", byte " + at + " flipped");
      }
      Files.write(file, original);
    }
    assertThat(verify().damaged()).isEmpty();
  }

  /** Offsets at both ends of a file, and a sample of the middle. */
  private static List<Integer> offsets(int length, Random random) {
    List<Integer> offsets = new ArrayList<>();
    for (int i = 0; i < FLIPS; i++) {
      offsets.add(random.nextInt(length));
      offsets.add(Math.min(i * 3, length - 1));
      offsets.add(Math.max(0, length - 1 - i * 2));
    }
    return offsets;
  }

  private void assertDetected(Path file, byte[] damaged, String how) throws IOException {
    Files.write(file, damaged);
    String name = directory.relativize(file).toString();
    assertThat(verify().damaged())
        .as("%s %s", name, how)
        .anyMatch(damage -> damage.file().equals(name) || damage.what().contains(name));
    try (Store store = Store.open(directory, Access.READ)) {
      for (Map.Entry<Fingerprint, byte[]> entry : library.plain().entrySet()) {
        try {
          assertThat(store.reader().readChunk(entry.getKey()))
              .as("%s %s", name, how)
              .isEqualTo(entry.getValue());
        } catch (StoreException e) {
          assertThat(e).hasMessageNotContaining("null");
        }
      }
    } catch (StoreException e) {
      assertThat(e.getMessage()).contains(name);
    }
    boolean hasOtherVersion = name.equals("store") && declaresOtherVersion(damaged);
    boolean isNeeded = name.startsWith("index/") || PackLayout.id(name) != null;
    if (!isNeeded && !hasOtherVersion) {
      readAll(name + " " + how);
    }
  }

  /** Such a header could have been written by another release. */
  private static boolean declaresOtherVersion(byte[] header) {
    return header.length >= 10
        && new String(header, 0, 8, StandardCharsets.US_ASCII).equals("INTSTOR\n")
        && (header[8] < 3 || header[8] > 4 || header[9] != 0);
  }

  /** Reading needs only packs and index. */
  private void readAll(String how) throws IOException {
    try (Store store = Store.open(directory, Access.READ_DAMAGED)) {
      for (Map.Entry<Fingerprint, byte[]> entry : library.plain().entrySet()) {
        assertThat(store.reader().readChunk(entry.getKey())).as(how).isEqualTo(entry.getValue());
      }
      assertThatThrownBy(store::inserter).isInstanceOf(StoreException.class);
      assertThatThrownBy(() -> Gc.run(store, library)).isInstanceOf(StoreException.class);
    }
  }

  private List<Path> files(String part) throws IOException {
    Path root = directory.resolve(part);
    List<Path> files = new ArrayList<>();
    try (var all = Files.walk(root)) {
      all.filter(Files::isRegularFile).forEach(files::add);
    }
    // Damage to condemned packs is irrelevant.
    Condemned condemned = Condemned.read(new DirectoryBlobs(directory, "test"));
    files.removeIf(file -> {
      PackId id = PackLayout.id(directory.relativize(file).toString());
      return id != null && condemned.state(id) == Condemned.CONDEMNED;
    });
    if (files.isEmpty()) {
      fail("no files in " + part);
    }
    return files;
  }

  @Test
  void readsIntactFramesOfPackWithoutTableOfContents() throws IOException {
    for (Path pack : files("packs")) {
      byte[] original = Files.readAllBytes(pack);
      Arrays.fill(original, original.length - 60, original.length, (byte) 0);
      Arrays.fill(original, 0, 32, (byte) 0);
      Files.write(pack, original);
    }
    try (Store store = Store.open(directory, Access.READ)) {
      library.check(store);
    }
    StoreVerifyResult result = verify();
    assertThat(result.damaged()).isNotEmpty();
    assertThat(result.damaged()).allMatch(damage -> damage.lost().isEmpty());
    RebuildIndex.run(StoreBackend.of(directory));
    try (Store store = Store.open(directory, Access.READ)) {
      library.check(store);
    }
  }

  @Test
  void reportsAndRebuildsCorruptIndex() throws IOException {
    for (Path segment : files("index")) {
      byte[] original = Files.readAllBytes(segment);
      original[20]++;
      Files.write(segment, original);
    }
    assertThatThrownBy(() -> Store.open(directory, Access.READ))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("intarsia rebuild index");
    assertThat(verify().damaged()).isNotEmpty();
    RebuildIndex.RebuildResult result = RebuildIndex.run(StoreBackend.of(directory));
    assertThat(result.unreadablePacks()).isEmpty();
    assertIntactAndComplete();
  }

  @Test
  void reportsAndRebuildsMissingIndex() throws IOException {
    for (Path segment : files("index")) {
      Files.delete(segment);
    }
    for (Access access : List.of(Access.READ, Access.READ_DAMAGED)) {
      try (Store store = Store.open(directory, access)) {
        assertThatThrownBy(() -> library.check(store))
            .isInstanceOf(DamagedException.class)
            .hasMessageStartingWith("index is damaged")
            .hasMessageContaining("intarsia rebuild index");
      }
    }
    RebuildIndex.run(StoreBackend.of(directory));
    assertIntactAndComplete();
  }

  @Test
  void gcKeepsPacksOfMissingIndexSegment() throws IOException {
    assertThat(files("index")).isNotEmpty();
    for (Path segment : files("index")) {
      Path elsewhere = Files.move(segment, temporary.resolve("segment"));
      try (Store store = Store.open(directory, Access.WRITE)) {
        assertThatThrownBy(() -> Gc.run(store, library))
            .isInstanceOf(DamagedException.class)
            .hasMessageContaining("intarsia rebuild index");
      }
      if (Files.exists(segment)) {
        fail("the segment came back");
      }
      Files.move(elsewhere, segment);
      RebuildIndex.run(StoreBackend.of(directory));
      assertIntactAndComplete();
    }
  }

  @Test
  void reportsAndRebuildsSegmentWithCorruptPage() throws IOException {
    for (Path segment : files("index")) {
      byte[] original = Files.readAllBytes(segment);
      for (int page = 1; page < original.length / 4096 - 1; page++) {
        original[page * 4096 + 100]++;
      }
      Files.write(segment, original);
    }
    assertThatThrownBy(
            () -> {
              try (Store store = Store.open(directory, Access.READ)) {
                library.check(store);
              }
            })
        .isInstanceOf(DamagedException.class)
        .hasMessageStartingWith("index/")
        .hasMessageContaining("intarsia rebuild index");
    RebuildIndex.run(StoreBackend.of(directory));
    assertIntactAndComplete();
  }

  @Test
  void repairsEitherHeaderCopyFromTheOther() throws IOException {
    LocalCoordination coordination = new LocalCoordination(directory);
    DirectoryBlobs raw = new DirectoryBlobs(directory, "test");
    for (String name : new String[] {"store", "store.copy"}) {
      byte[] original = Files.readAllBytes(directory.resolve(name));
      for (byte[] damaged : new byte[][] {{}, new byte[64], Arrays.copyOf(original, 63)}) {
        Files.write(directory.resolve(name), damaged);
        assertThat(StoreHeaderCopies.repair(raw, coordination)).containsExactly(name);
        assertThat(directory.resolve(name)).hasBinaryContent(original);
      }
      Files.delete(directory.resolve(name));
      assertThat(Store.exists(directory)).isTrue();
      assertThat(verify().damaged()).anyMatch(damage -> damage.file().equals(name));
      assertThat(StoreHeaderCopies.repair(raw, coordination)).containsExactly(name);
      assertIntactAndComplete();
    }
    Path other = temporary.resolve("other");
    Store.create(other, Samples.SMALL).close();
    Files.copy(other.resolve("store"), directory.resolve("store"), REPLACE_EXISTING);
    assertThat(verify().damaged()).anyMatch(damage -> damage.file().equals("store.copy"));
    assertThat(StoreHeaderCopies.repair(raw, coordination)).isEmpty();
    Files.delete(directory.resolve("store"));
    Files.delete(directory.resolve("store.copy"));
    assertThatThrownBy(() -> Store.open(directory, Access.READ))
        .isInstanceOf(NoSuchStoreException.class);
  }

  private void assertIntactAndComplete() throws IOException {
    assertThat(verify().damaged()).isEmpty();
    try (Store store = Store.open(directory, Access.WRITE)) {
      library.check(store);
      library.checkIn(store);
      Gc.run(store, library);
      library.check(store);
    }
  }

  @Test
  void reportsChunksAsLostOnlyWithoutIntactCopy() throws IOException {
    // Duplicate every other chunk while the first copies are hidden from the index.
    List<Path> segments = files("index");
    for (Path segment : segments) {
      Files.move(segment, temporary.resolve(segment.getFileName()));
    }
    Set<Fingerprint> singleCopy = new HashSet<>(library.plain().keySet());
    List<Path> first = files("packs");
    Path elsewhere = temporary.resolve("elsewhere");
    Files.move(directory.resolve("packs"), elsewhere);
    Files.createDirectory(directory.resolve("packs"));
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      int copies = 0;
      for (Map.Entry<Fingerprint, byte[]> entry : library.plain().entrySet()) {
        if (copies++ % 2 == 0) {
          singleCopy.remove(entry.getKey());
          inserter.putChunk(entry.getKey(), entry.getValue(), 0, entry.getValue().length);
        }
      }
      inserter.seal();
    }
    for (Path pack : first) {
      Path moved = elsewhere.resolve(directory.resolve("packs").relativize(pack));
      Files.createDirectories(pack.resolveSibling("."));
      byte[] bytes = Files.readAllBytes(moved);
      Arrays.fill(bytes, 40, bytes.length - 48, (byte) 7);
      Files.write(pack, bytes);
    }
    for (Path segment : segments) {
      Files.move(temporary.resolve(segment.getFileName()), segment);
    }
    Set<Fingerprint> affected = new HashSet<>();
    Set<Fingerprint> lost = new HashSet<>();
    for (StoreVerifyResult.Damage damage : verify().damaged()) {
      affected.addAll(damage.affected());
      lost.addAll(damage.lost());
    }
    affected.retainAll(library.plain().keySet());
    lost.retainAll(library.plain().keySet());
    assertThat(affected).isNotEmpty();
    assertThat(lost).isNotEmpty().isSubsetOf(singleCopy);
    assertThat(affected).hasSizeGreaterThan(lost.size());
    try (Store store = Store.open(directory, Access.READ)) {
      for (Map.Entry<Fingerprint, byte[]> entry : library.plain().entrySet()) {
        if (!singleCopy.contains(entry.getKey())) {
          assertThat(store.reader().readChunk(entry.getKey())).isEqualTo(entry.getValue());
        }
      }
    }
  }
}
