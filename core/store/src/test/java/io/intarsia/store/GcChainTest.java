package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Chains of versions that each change a few bytes of a large file. After removing any subset, gc
 * must leave little more than a fresh store of the remaining versions takes.
 */
@Tag("variants")
class GcChainTest {
  private static final int CHUNKS = 100;
  private static final int CHUNK = 4096;
  private static final int VERSIONS = 4;

  @TempDir Path temporary;
  private final List<List<byte[]>> chain = new ArrayList<>();

  /** A store and its versions, by their position in the chain. */
  private final class ChainStore implements RootsSource {
    private final Path directory;
    private final TreeMap<Integer, Fingerprint> roots = new TreeMap<>();

    ChainStore(String name) throws IOException {
      directory = temporary.resolve(name);
      Store.create(directory, Samples.SMALL).close();
    }

    @Override
    public Roots roots() {
      return new Roots(List.copyOf(roots.values()), 0);
    }

    /** Checks in a version with the newest one as its delta base. */
    void checkIn(int version) throws IOException {
      List<byte[]> bases = chain.get(roots.isEmpty() ? version : roots.lastKey());
      List<byte[]> chunks = chain.get(version);
      try (Store store = Store.open(directory, Access.WRITE);
          Inserter inserter = store.inserter()) {
        List<Fingerprint> fingerprints = new ArrayList<>();
        for (int i = 0; i < chunks.size(); i++) {
          byte[] bytes = chunks.get(i);
          Fingerprint base = Samples.fingerprint(bases.get(i));
          fingerprints.add(Samples.fingerprint(bytes));
          inserter.putChunk(
              fingerprints.getLast(),
              bytes,
              0,
              bytes.length,
              () -> new SimilarChunk(base, 1 << 20));
        }
        Fingerprint root = inserter.putObject(Samples.object('F', List.of(), fingerprints));
        inserter.seal();
        store.commit(inserter, _ -> roots.put(version, root));
      }
    }

    StoreGcResult gc(boolean dryRun) throws IOException {
      try (Store store = Store.open(directory, Access.WRITE)) {
        return dryRun ? Gc.plan(store, this).expected().gc() : Gc.run(store, this);
      }
    }

    void check() throws IOException {
      try (Store store = Store.open(directory, Access.READ)) {
        for (int version : roots.keySet()) {
          for (byte[] chunk : chain.get(version)) {
            assertThat(store.reader().readChunk(Samples.fingerprint(chunk))).isEqualTo(chunk);
          }
        }
      }
      assertThat(
              Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (_, _) -> {}).damaged())
          .isEmpty();
    }

    long packBytes() throws IOException {
      return bytes(directory.resolve("packs"));
    }
  }

  private static long bytes(Path root) throws IOException {
    try (var files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /**
   * Generates the chain.
   *
   * @param percent the percentage of chunks that each version changes
   * @param changed the number of bytes changed in each of those chunks
   */
  private void generateChain(long seed, int percent, int changed) {
    Random random = new Random(seed);
    List<byte[]> version = new ArrayList<>();
    for (int i = 0; i < CHUNKS; i++) {
      byte[] bytes = new byte[CHUNK];
      random.nextBytes(bytes);
      version.add(bytes);
    }
    chain.add(version);
    while (chain.size() < VERSIONS) {
      version = new ArrayList<>();
      for (byte[] before : chain.getLast()) {
        byte[] bytes = before.clone();
        if (random.nextInt(100) < percent) {
          int at = random.nextInt(CHUNK - changed);
          for (int i = 0; i < changed; i++) {
            bytes[at + i] ^= (byte) (1 + random.nextInt(255));
          }
        }
        version.add(bytes);
      }
      chain.add(version);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 65, 3", "2, 100, 3", "3, 65, 250", "4, 100, 700"})
  void gcShrinksStoreToNearlyFreshSize(long seed, int percent, int changed) throws IOException {
    generateChain(seed, percent, changed);
    for (int kept = 1; kept < 1 << VERSIONS; kept++) {
      String name = Integer.toBinaryString(kept | 1 << VERSIONS);
      ChainStore store = new ChainStore("store" + name);
      ChainStore fresh = new ChainStore("fresh" + name);
      for (int version = 0; version < VERSIONS; version++) {
        store.checkIn(version);
      }
      for (int version = 0; version < VERSIONS; version++) {
        if ((kept & 1 << version) == 0) {
          store.roots.remove(version);
        } else {
          fresh.checkIn(version);
        }
      }
      compare(store, fresh);
    }
  }

  private void compare(ChainStore store, ChainStore fresh) throws IOException {
    long before = store.packBytes();
    StoreGcResult forecast = store.gc(true);
    assertThat(store.packBytes()).isEqualTo(before);
    StoreGcResult result = store.gc(false);
    String description = "versions " + store.roots.keySet();
    assertThat(before - store.packBytes()).as(description).isEqualTo(result.freedBytes());
    assertThat(result.freedBytes()).as(description).isNotNegative();
    assertThat(forecast.freedBytes())
        .as(description)
        .isCloseTo(result.freedBytes(), Offset.offset(before / 5));
    store.check();
    assertThat(store.packBytes()).as(description).isLessThan((long) (fresh.packBytes() * 1.05));
    assertThat(store.gc(false).rewrittenPacks()).as(description).isZero();
  }
}
