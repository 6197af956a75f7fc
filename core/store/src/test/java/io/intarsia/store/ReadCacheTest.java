package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.store.cache.CacheCounter;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.CacheLimit;
import io.intarsia.store.cache.CacheWarnings;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.read.FrameCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The files in which processes share decompressed frames. A new reader stands for a new process.
 */
@Tag("slow")
class ReadCacheTest {
  private static final int HEAP_BYTES = 96 << 10;
  private static final int CHUNKS = 300;
  private static final int PACK_CHUNKS = 30;

  /** Frames of several blocks, also of the larger encrypted ones. */
  private static final StoreOptions OPTIONS = new StoreOptions(4 << 10, 40 << 10, 256 << 10, 3);

  @TempDir private Path directory;
  private final Random random = new Random(Long.getLong("intarsia.seed", 1));
  private final Map<Fingerprint, byte[]> chunks = new LinkedHashMap<>();

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final CacheWarnings receiver = CacheWarnings.sendTo(warnings::add);

  @SuppressWarnings("NullAway.Init") // each test begins with create
  private Store store;

  private void create(boolean isEncrypted) throws IOException {
    StoreBackend location = StoreBackend.of(directory.resolve("store"));
    Secret key = Secret.of("01".repeat(32).getBytes(StandardCharsets.US_ASCII));
    store =
        isEncrypted
            ? Store.createEncrypted(location, OPTIONS, key).store()
            : Store.create(location, OPTIONS);
    for (int i = 0; i < CHUNKS / PACK_CHUNKS; i++) {
      addPack(PACK_CHUNKS);
    }
  }

  private void addPack(int count) throws IOException {
    try (Inserter inserter = store.inserter()) {
      for (int i = 0; i < count; i++) {
        byte[] chunk = Samples.chunk(random);
        Fingerprint name = store.fingerprints().ofChunk(chunk, 0, chunk.length);
        chunks.put(name, chunk);
        inserter.putChunk(name, chunk, 0, chunk.length);
      }
      inserter.seal();
    }
  }

  @AfterEach
  void close() throws IOException {
    receiver.close();
    store.close();
  }

  private CacheDirectory cache() {
    return new CacheDirectory(store.directory());
  }

  private Store reopen(Access access) throws IOException {
    return Store.open(store.location(), access, store.parts().keys());
  }

  private static ChunkReader reader(Store opened, boolean isVm) {
    FrameCache frames = new FrameCache(HEAP_BYTES);
    frames.useFiles();
    if (isVm) {
      frames.addVm();
    }
    return opened.reader(frames);
  }

  private void read(ChunkReader reader, Fingerprint name) throws IOException {
    byte[] chunk = Objects.requireNonNull(chunks.get(name));
    int from = random.nextInt(chunk.length);
    ByteBuffer part = ByteBuffer.allocate(chunk.length + 3).position(3 + from);
    reader.readChunk(name, from, part);
    assertThat(part).isEqualTo(ByteBuffer.wrap(chunk, from, chunk.length - from));
  }

  private void readAll(Access access, boolean isVm) throws IOException {
    try (Store opened = reopen(access)) {
      ChunkReader reader = reader(opened, isVm);
      for (Fingerprint name : chunks.keySet()) {
        read(reader, name);
      }
    }
  }

  private void prefetchAll() throws IOException {
    try (Store opened = reopen(Access.WRITE)) {
      ChunkReader reader = reader(opened, false);
      for (Fingerprint name : chunks.keySet()) {
        // On a busy machine, another writer may keep the lock for too long.
        for (int attempt = 0; !reader.decodeToReadCache(name); attempt++) {
          assertThat(attempt).isLessThan(10_000);
        }
      }
    }
  }

  /** Closing the store waits for the writes to its cache. */
  private void readAll(FrameCache frames, @Nullable DiskCopy copy) throws IOException {
    frames.useFiles();
    try (Store opened = reopen(Access.WRITE)) {
      copyAll(opened.reader(frames), copy);
    }
  }

  private long countMisses() throws IOException {
    long before = CacheCounter.MISSES.total();
    readAll(Access.WRITE, true);
    return CacheCounter.MISSES.total() - before;
  }

  private Set<FrameId> frames() throws IOException {
    Set<FrameId> frames = new HashSet<>();
    for (Fingerprint name : chunks.keySet()) {
      frames.add(store.reader().require(name).frame());
    }
    return frames;
  }

  private List<Path> files(String folder) throws IOException {
    Path top = store.directory().resolve(folder);
    try (Stream<Path> files = Files.exists(top) ? Files.walk(top) : Stream.empty()) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.getFileName().toString().length() > 24)
          .sorted()
          .toList();
    }
  }

  /** Readers have warned once, and a later examination finds the problem too. */
  private void assertReported(String cause) {
    assertThat(warnings).singleElement().asString().contains(cause);
    assertThat(Objects.requireNonNull(cache().health().examine()).cause()).contains(cause);
  }

  private void destroyPacks() throws IOException {
    for (Path file : files("packs")) {
      Files.write(file, new byte[(int) Files.size(file)]);
      Samples.deleteParity(file);
    }
  }

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void anotherProcessReadsCachedFramesWithoutTheirPacks(boolean isEncrypted) throws IOException {
    create(isEncrypted);
    prefetchAll();
    destroyPacks();
    readAll(Access.READ, false);
    assertThatThrownBy(() -> store.reader().readChunk(chunks.keySet().iterator().next()))
        .as("readers that do not serve disks examine the packs")
        .isInstanceOf(DamagedException.class);
  }

  private void copyAll(ChunkReader reader, @Nullable DiskCopy copy) throws IOException {
    for (Map.Entry<Fingerprint, byte[]> chunk : chunks.entrySet()) {
      ByteBuffer bytes = ByteBuffer.allocate(chunk.getValue().length);
      DiskCopy.run(copy, () -> reader.readChunk(chunk.getKey(), 0, bytes));
      assertThat(bytes.array()).isEqualTo(chunk.getValue());
    }
  }

  @Test
  void copiesWriteOnlyFramesToWhichTheyKeepReturning() throws IOException {
    create(false);
    FrameCache frames = new FrameCache(HEAP_BYTES);
    frames.addVm();
    for (int i = 0; i < 8; i++) {
      readAll(frames, new DiskCopy());
    }
    assertThat(files(CacheDirectory.NAME)).isEmpty();
    DiskCopy scattered = new DiskCopy();
    for (int i = 0; i < 8; i++) {
      readAll(frames, scattered);
    }
    assertThat(files(CacheDirectory.NAME)).isNotEmpty();
  }

  @Test
  void aCopyLoadsEachFrameOnceAndEvictsNoneFromTheHeap() throws IOException {
    create(false);
    ChunkReader reader = reader(store, false);
    Fingerprint inUse = chunks.keySet().iterator().next();
    long misses = CacheCounter.MISSES.total();
    read(reader, inUse);
    copyAll(reader, new DiskCopy());
    read(reader, inUse);
    assertThat(CacheCounter.MISSES.total() - misses).isEqualTo(frames().size());
  }

  @Test
  void admitsNoFramesDuringTheExpectedPasses() throws IOException {
    create(false);
    FrameCache frames = new FrameCache(HEAP_BYTES, 3);
    for (int pass = 0; pass < 4; pass++) {
      assertThat(files(CacheDirectory.NAME)).isEmpty();
      readAll(frames, null);
    }
    assertThat(files(CacheDirectory.NAME)).isNotEmpty();
  }

  @Test
  void admitsSmallFramesAtTheirSecondLoad() throws IOException {
    create(false);
    readAll(Access.WRITE, false);
    assertThat(files(CacheDirectory.NAME)).isEmpty();

    FrameCache frames = new FrameCache(HEAP_BYTES);
    for (int pass = 0; pass < 2; pass++) {
      readAll(frames, null);
    }
    assertThat(files(CacheDirectory.NAME)).isNotEmpty();

    FileTrees.delete(store.directory().resolve(CacheDirectory.NAME));
    readAll(Access.WRITE, true);
    assertThat(countMisses()).as("a VM writes one sample").isEqualTo(frames().size() - 1);
  }

  @Test
  void admitsTheLargeFramesOfAVmAtOnce() throws IOException {
    store =
        Store.create(
            StoreBackend.of(directory.resolve("store")),
            new StoreOptions(4 << 10, 2 << 20, 8 << 20, 3));
    addPack(CHUNKS);
    addPack(CHUNKS);
    readAll(Access.WRITE, false);
    assertThat(countMisses()).isEqualTo(2);
    assertThat(countMisses()).isZero();
  }

  @Test
  void tagsNewAndExistingCachesForBackupPrograms() throws IOException {
    create(false);
    readAll(Access.WRITE, true);
    Path tag = store.directory().resolve(CacheDirectory.NAME).resolve(CacheTag.NAME);
    assertThat(tag).content().startsWith("Signature: 8a477f597d28d172789f06886806bc55");
    Files.delete(tag);
    reopen(Access.WRITE).close();
    assertThat(tag).isNotEmptyFile();
    Files.writeString(tag, ""); // as on a full disk
    reopen(Access.WRITE).close();
    assertThat(tag).isNotEmptyFile();
  }

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void ignoresAndReplacesDamagedFiles(boolean isEncrypted) throws IOException {
    create(isEncrypted);
    prefetchAll();
    List<Path> files = files(CacheDirectory.NAME);
    assertThat(files).hasSizeGreaterThan(8);
    byte[] previous = Files.readAllBytes(files.getLast());
    for (int i = 0; i < files.size(); i++) {
      byte[] bytes = Files.readAllBytes(files.get(i));
      byte[] flipped = bytes.clone();
      flipped[random.nextInt(bytes.length)] ^= 1;
      Files.write(
          files.get(i),
          switch (i % 4) {
            case 0 -> flipped;
            case 1 -> Arrays.copyOf(bytes, random.nextInt(bytes.length));
            case 2 -> new byte[bytes.length];
            default -> previous; // intact, but of another pack
          });
      previous = bytes;
    }
    Files.writeString(store.directory().resolve(CacheDirectory.NAME + "/usage"), "damaged");
    try (Store opened = reopen(Access.WRITE)) {
      ChunkReader reader = reader(opened, true);
      for (Fingerprint name : chunks.keySet()) {
        assertThat(reader.readChunk(name)).isEqualTo(chunks.get(name));
      }
    }
    prefetchAll();
    assertThat(countMisses()).isZero();
    assertReported("damaged");
    Files.setLastModifiedTime(files.getFirst().resolveSibling("damaged"), FileTime.fromMillis(0));
    assertThat(cache().health().examine()).isNull();
  }

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void holdsPlainTextOnlyForAPlainStore(boolean isEncrypted) throws IOException {
    create(isEncrypted);
    prefetchAll();
    StringBuilder cached = new StringBuilder();
    for (Path file : files(CacheDirectory.NAME)) {
      cached.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
    }
    boolean showsData =
        chunks.values().stream()
            .filter(chunk -> chunk.length >= 32)
            .anyMatch(chunk ->
                cached.indexOf(new String(chunk, 0, 32, StandardCharsets.ISO_8859_1)) >= 0);
    assertThat(showsData).isEqualTo(!isEncrypted);
  }

  @Test
  void staysWithinItsSizeUnderConcurrentReaders() throws Exception {
    create(false);
    long size = 300 << 10;
    cache().changeSetting(size);
    List<Fingerprint> names = List.copyOf(chunks.keySet());
    Callable<Long> vm =
        () -> {
          try (Store opened = reopen(Access.WRITE)) {
            ChunkReader reader = reader(opened, true);
            for (int i = 0; i < 2 * CHUNKS; i++) {
              reader.decode(names.get(random.nextInt(CHUNKS)));
              read(reader, names.get(random.nextInt(CHUNKS)));
            }
          }
          return 0L;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Future<Long> each : threads.invokeAll(Collections.nCopies(3, vm))) {
        each.get();
      }
    }
    assertThat(cache().countBytes()).isPositive().isLessThanOrEqualTo(size);
    assertThat(warnings).as("races and a cache at its limit are normal").isEmpty();
  }

  @Test
  void evictsTheLeastRecentlyUsedFramesWhenItsSizeShrinks() throws IOException {
    create(false);
    prefetchAll();
    List<Path> files = files(CacheDirectory.NAME);
    Files.setLastModifiedTime(files.getLast(), FileTime.fromMillis(0));
    Files.setLastModifiedTime(files.getFirst(), FileTime.from(Instant.now().plusSeconds(9)));
    Files.setLastModifiedTime(files.get(1), FileTime.from(Instant.now().plusSeconds(86_400)));
    long half = cache().countBytes() / 2;
    long evictions = CacheCounter.EVICTIONS.total();
    cache().changeSetting(half);
    assertThat(CacheCounter.EVICTIONS.total() - evictions)
        .isEqualTo(files.size() - files(CacheDirectory.NAME).size());
    assertThat(cache().countBytes()).isLessThanOrEqualTo(half);
    assertThat(files(CacheDirectory.NAME))
        .contains(files.getFirst())
        .doesNotContain(files.getLast(), files.get(1));

    cache().changeSetting(CacheLimit.OFF);
    readAll(Access.WRITE, true);
    assertThat(warnings).isEmpty();
    assertThat(files(CacheDirectory.NAME)).isEmpty();
  }

  @Test
  void writesNothingToAStoreThatIsOpenForReading() throws IOException {
    create(false);
    readAll(Access.READ, true);
    assertThat(store.directory().resolve(CacheDirectory.NAME)).doesNotExist();
  }

  @Test
  void worksWithoutItsDirectory() throws IOException {
    create(false);
    Path obstacle = Files.writeString(store.directory().resolve(CacheDirectory.NAME), "a file");
    readAll(Access.WRITE, true);
    assertThat(obstacle).hasContent("a file");
    assertReported("not a directory");
  }

  @Test
  void writesNothingThroughASymbolicLink() throws IOException {
    create(false);
    Path target = Files.createDirectory(directory.resolve("elsewhere"));
    Files.createSymbolicLink(store.directory().resolve(CacheDirectory.NAME), target);
    readAll(Access.WRITE, true);
    assertThat(target).isEmptyDirectory();
    assertThat(cache().limitBytes()).isZero();
    assertReported("a symbolic link");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "usage"})
  void reportsAFileThatCannotBeWritten(String name) throws IOException {
    create(false);
    prefetchAll();
    for (Path frame : files(CacheDirectory.NAME)) {
      Files.delete(frame);
    }
    Path file = store.directory().resolve(CacheDirectory.NAME).resolve(name);
    Files.delete(file);
    Files.createDirectory(file);
    Files.createFile(file.resolveSibling("damaged")); // past damage must not hide a present fault
    assertThat(reader(store, false).decodeToReadCache(chunks.keySet().iterator().next())).isFalse();
    assertReported(file.toString());
  }

  @Test
  void reportsAnInvalidSetting() throws IOException {
    create(false);
    Files.writeString(store.directory().resolve("read-cache-size"), "large");
    readAll(Access.WRITE, true);
    assertReported("read-cache-size is invalid");
  }

  @Test
  void countsHitsMissesAndErrors() throws IOException {
    create(false);
    prefetchAll();
    long hits = CacheCounter.HITS.total();
    long misses = CacheCounter.MISSES.total();
    long errors = CacheCounter.ERRORS.total();
    readAll(Access.WRITE, true);
    assertThat(CacheCounter.HITS.total() - hits).isEqualTo(chunks.size());
    assertThat(CacheCounter.MISSES.total()).isEqualTo(misses);

    List<Path> files = files(CacheDirectory.NAME);
    Files.write(files.getFirst(), Arrays.copyOf(Files.readAllBytes(files.getFirst()), 1024));
    for (Path file : files.subList(1, files.size())) {
      Files.delete(file);
    }
    assertThat(countMisses()).isEqualTo(frames().size());
    assertThat(CacheCounter.ERRORS.total() - errors).isEqualTo(1);
  }

  @Test
  void takesOverTheClaimOfADeadProcess() throws IOException {
    create(false);
    prefetchAll();
    Path file =
        files(CacheDirectory.NAME).stream()
            .filter(path -> path.toString().endsWith("-0c0"))
            .findFirst()
            .orElseThrow();
    byte[] bytes = Files.readAllBytes(file);
    int minute = (int) (Instant.now().getEpochSecond() / 60);
    LittleEndian.put32(bytes, 0, -minute);
    Files.write(file, bytes);
    prefetchAll();
    assertThat(countMisses()).as("while its writer may be alive").isOne();

    LittleEndian.put32(bytes, 0, -(minute - 2));
    Files.write(file, bytes);
    prefetchAll();
    assertThat(countMisses()).isZero();
  }

  @Test
  void concurrentWritersShareFilesAndStoreEachFrameOnce() throws Exception {
    create(false);
    Callable<Long> vm =
        () -> {
          prefetchAll();
          return 0L;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Future<Long> each : threads.invokeAll(Collections.nCopies(3, vm))) {
        each.get();
      }
    }
    prefetchAll();
    assertThat(countMisses()).isZero();
    assertThat(files(CacheDirectory.NAME)).hasSizeLessThan(frames().size());
    long sharedBytes = cache().countBytes();
    FileTrees.delete(store.directory().resolve(CacheDirectory.NAME));
    prefetchAll();
    assertThat(sharedBytes).isEqualTo(cache().countBytes());
  }

  @Test
  void countsAndEvictsTheFilesOfOlderReleases() throws IOException {
    create(false);
    prefetchAll();
    long ownBytes = cache().countBytes();
    FrameId frame = frames().iterator().next();
    Path old =
        files(CacheDirectory.NAME)
            .getFirst()
            .resolveSibling(frame.pack() + "-" + Long.toHexString(frame.offset()));
    Files.setLastModifiedTime(Files.write(old, new byte[1 << 20]), FileTime.fromMillis(0));
    assertThat(cache().countBytes()).isEqualTo(ownBytes + (1 << 20));
    Files.delete(old.resolveSibling("usage")); // an older release would have updated it
    cache().changeSetting(ownBytes + (1 << 19));
    assertThat(old).doesNotExist();
    assertThat(countMisses()).isZero();
  }

  @Test
  void gcRemovesTheFramesOfFreedPacks() throws IOException {
    create(false);
    prefetchAll();
    store.close();
    store = reopen(Access.WRITE);
    Gc.run(store, () -> new RootsSource.Roots(List.of(), 0));
    assertThat(files("packs")).isEmpty();
    assertThat(files(CacheDirectory.NAME)).isEmpty();
  }
}
