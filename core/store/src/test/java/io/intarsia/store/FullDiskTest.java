package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.blob.ForwardingBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.gc.StoreOptimizeResult;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Store operations on a disk with limited capacity. */
class FullDiskTest {
  @TempDir Path temporary;

  @Test
  void gcFreesSpaceOnFullDisk() throws IOException {
    Path directory = temporary.resolve("store");
    ModelLibrary library = new ModelLibrary(4);
    Store.create(directory, Samples.SMALL).close();
    SmallDisk disk = new SmallDisk(directory, Reserve.LENGTH + (200 << 10));
    try (Store store = Store.open(disk, Access.WRITE, StoreKeys.none())) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1000; i++) {
                  library.checkIn(store);
                }
              })
          .isInstanceOf(StoreFullException.class)
          .hasMessageContaining("intarsia gc");
    }
    disk.fill();
    library.removeAll();
    try (Store store = Store.open(disk, Access.WRITE, StoreKeys.none())) {
      assertThat(Gc.run(store, library).freedBytes()).isPositive();
      assertThat(Files.size(directory.resolve("reserve"))).isEqualTo(Reserve.LENGTH);
      library.checkIn(store);
      library.check(store);
    }
  }

  static IntStream freeSpaceKib() {
    return IntStream.of(0, 3, 9, 12, 21, 36, 45, 54, 100, 300);
  }

  /**
   * Even the reserve is exhausted. Gc must reinstate the packs that it retired, or check-ins would
   * store their chunks again. The next gc with enough space finishes the work.
   */
  @ParameterizedTest
  @MethodSource("freeSpaceKib")
  void gcWithoutSpaceReportsBlockedBytesAndUsesNoSpace(int freeKib) throws IOException {
    Path directory = temporary.resolve("store");
    ModelLibrary library = halfRemoved(directory, freeKib);
    SmallDisk disk = new SmallDisk(directory, Long.MAX_VALUE);
    disk.fill(Reserve.LENGTH - (freeKib << 10));
    long before = packBytes(directory);
    StoreGcResult blocked = gc(disk, library);
    assertThat(blocked.freedBytes()).isEqualTo(before - packBytes(directory)).isNotNegative();
    if (freeKib <= 10) {
      assertThat(blocked.blockedBytes()).isPositive();
    }
    if (blocked.blockedBytes() > 0) {
      assertLiveChunksAreKnown(directory, library);
    }

    try (Store store = Store.open(directory, Access.WRITE)) {
      for (int i = 0; i < 6; i++) {
        library.checkIn(store);
      }
      library.check(store);
    }
    assertThat(gc(StoreBackend.of(directory), library).blockedBytes()).isZero();
    try (Store store = Store.open(directory, Access.WRITE)) {
      library.check(store);
    }
    assertThat(Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (_, _) -> {}).damaged())
        .isEmpty();
  }

  /** A pack that gc had no space to rewrite stays retired if it references deleted data. */
  @Test
  void doesNotReuseDeadObjectThatGcHadNoSpaceToDrop() throws IOException {
    Path directory = temporary.resolve("store");
    byte[] chunk = new byte[] {1, 2, 3};
    Fingerprint child = Samples.fingerprint(chunk);
    StoredObject deadObject = Samples.object('A', List.of(), List.of(child));
    StoredObject liveObject = Samples.object('X', List.of(), List.of());
    try (Store store = Store.create(directory, Samples.SMALL);
        Inserter inserter = store.inserter()) {
      inserter.putChunk(child, chunk, 0, chunk.length);
      inserter.putObject(deadObject);
      inserter.putObject(liveObject);
      inserter.seal();
    }
    SmallDisk disk = new SmallDisk(directory, Long.MAX_VALUE);
    disk.fill(Reserve.LENGTH - 150); // enough for a session and the condemned file
    RootsSource roots = () -> new RootsSource.Roots(List.of(liveObject.fingerprint()), 0);
    try (Store store = Store.open(disk, Access.WRITE, StoreKeys.none())) {
      StoreGcResult result = Gc.run(store, roots);
      assertThat(result.freedBytes()).isPositive();
      assertThat(result.blockedBytes()).isPositive();
    }
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      assertThat(inserter.known(child)).isFalse();
      assertThat(inserter.known(deadObject.fingerprint())).isFalse();
      assertThat(store.reader().readObject(liveObject.fingerprint())).isEqualTo(liveObject);
    }
  }

  @Test
  void optimizeWithoutSpaceReportsUnchangedReadCost() throws IOException {
    Path directory = temporary.resolve("store");
    ModelLibrary library = halfRemoved(directory, 6);
    SmallDisk disk = new SmallDisk(directory, Long.MAX_VALUE);
    disk.fill(Reserve.LENGTH);
    try (Store store = Store.open(disk, Access.WRITE, StoreKeys.none())) {
      StoreOptimizeResult result =
          Gc.optimize(store, library, library, Duration.ZERO, (_, _) -> {});
      assertThat(result.gc().blockedBytes()).isPositive();
      assertThat(result.readBytes()).isPositive();
      assertThat(result.readBytesAfter()).isEqualTo(result.readBytes());
    }
  }

  /** A new store of twelve versions, of which six are removed. */
  private static ModelLibrary halfRemoved(Path directory, int seed) throws IOException {
    ModelLibrary library = new ModelLibrary(seed);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      for (int i = 0; i < 12; i++) {
        library.checkIn(store);
      }
    }
    for (int i = 0; i < 6; i++) {
      library.removeOne();
    }
    try (Stream<Path> files = Files.walk(directory.resolve("packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        Samples.deleteParity(pack); // which gc could otherwise free
      }
    }
    return library;
  }

  private static StoreGcResult gc(StoreBackend disk, ModelLibrary library) throws IOException {
    try (Store store = Store.open(disk, Access.WRITE, StoreKeys.none())) {
      return Gc.run(store, library);
    }
  }

  private static long packBytes(Path directory) throws IOException {
    try (var files = Files.walk(directory.resolve("packs"))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static void assertLiveChunksAreKnown(Path directory, ModelLibrary library)
      throws IOException {
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      for (Fingerprint chunk : library.liveChunks()) {
        assertThat(inserter.known(chunk)).isTrue();
      }
    }
  }

  private static final class SmallDisk extends ForwardingLocation {
    private final Path directory;
    private long capacity;

    SmallDisk(Path directory, long capacity) {
      super(StoreBackend.of(directory));
      this.directory = directory;
      this.capacity = capacity;
    }

    private long used() {
      return bytes(directory.toFile());
    }

    /** Tolerates vanishing files: the store writes and deletes on several threads. */
    private static long bytes(File file) {
      File[] inside = file.listFiles();
      return inside == null
          ? file.length()
          : Arrays.stream(inside).mapToLong(SmallDisk::bytes).sum();
    }

    /** Simulates another program using up the free space. */
    void fill() {
      fill(0);
    }

    /** Fills the disk so that writes fail until this many bytes have been freed. */
    void fill(long deficit) {
      capacity = used() - deficit;
    }

    @Override
    public BlobStore blobs(String temporaryPrefix) {
      return new SmallBlobs(super.blobs(temporaryPrefix));
    }

    private void requireSpace(String key, int length) throws IOException {
      if (used() + length > capacity) {
        throw DirectoryBlobs.translate(key, new IOException("No space left on device"));
      }
    }

    private final class SmallBlobs extends ForwardingBlobs {
      SmallBlobs(BlobStore blobs) {
        super(blobs);
      }

      @Override
      public BlobWriter create(String key) throws IOException {
        return new SmallWriter(key, super.create(key));
      }

      @Override
      public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
        requireSpace(key, bytes == null ? 0 : bytes.length);
        return super.replace(key, before, bytes);
      }
    }

    private final class SmallWriter implements BlobWriter {
      private final String key;
      private final BlobWriter writer;

      SmallWriter(String key, BlobWriter writer) {
        this.key = key;
        this.writer = writer;
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        requireSpace(key, length);
        writer.write(bytes, offset, length);
      }

      @Override
      public long length() {
        return writer.length();
      }

      @Override
      public void commit() throws IOException {
        writer.commit();
      }

      @Override
      public void close() throws IOException {
        writer.close();
      }
    }
  }
}
