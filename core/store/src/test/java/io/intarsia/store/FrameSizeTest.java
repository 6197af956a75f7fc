package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How much must be decompressed to read one chunk, before and after the frame size is reduced. */
class FrameSizeTest {
  private static final int CHUNK = 16 << 10;
  private static final int SMALL = StoreOptions.DEFAULT.frameSize();
  private static final int LARGE = 512 << 10;
  private static final int COUNT = 3 * LARGE / CHUNK;

  @TempDir Path directory;
  private final Random random = new Random(7);
  private final List<Fingerprint> versions = new ArrayList<>();
  private final RootsSource all = () -> new RootsSource.Roots(List.copyOf(versions), 0);
  private final List<byte[]> first = randomChunks();
  private final List<byte[]> second = changed(first);

  @Test
  void scatteredChangesNeedOneFrameOfBasesEvenAfterGc() throws IOException {
    Store.create(directory, options(SMALL)).close();
    checkIn(Stream.concat(first.stream(), randomChunks().stream()).toList(), List.of());
    List<byte[]> current = new ArrayList<>(first.subList(3, COUNT));
    checkIn(current, List.of());
    for (int commit = 0; commit < 10; commit++) {
      List<byte[]> before = List.copyOf(current);
      current.replaceAll(chunk -> random.nextInt(4) == 0 ? Samples.like(chunk, random) : chunk);
      checkIn(current, before);
    }
    assertThat(deltas(current)).isGreaterThan(COUNT * 3 / 4);
    assertThat(costliestRead(current)).isLessThanOrEqualTo(2L * SMALL);

    versions.removeFirst();
    try (Store store = Store.open(directory, Access.WRITE)) {
      store.change(old ->
          new StoreSettings(
              old.options(), new GcPolicy(100, 0, 0, GcPolicy.DEFAULT.keepDays(), 0)));
      assertThat(Gc.run(store, all).rewrittenPacks()).isPositive();
    }
    assertThat(costliestRead(current)).isLessThanOrEqualTo(2L * SMALL);
  }

  @Test
  void newDataDoesNotDependOnFramesOfTheFormerSize() throws IOException {
    Store.create(directory, options(LARGE)).close();
    checkIn(first, List.of());
    reduceFrameSize();
    checkIn(second, first);
    assertThat(costliestRead(second)).isEqualTo(SMALL);
  }

  @Test
  void optimizeConvertsAVersionAndItsBasesOnRequestAndResumes() throws IOException {
    Store.create(directory, options(LARGE)).close();
    List<byte[]> other = randomChunks();
    checkIn(other, List.of());
    checkIn(first, List.of());
    // As in a file whose content has shifted, no chunk resembles the base at its own position.
    List<byte[]> shifted = new ArrayList<>(first);
    for (int at = 0; at < COUNT; at += LARGE / CHUNK) {
      Collections.rotate(shifted.subList(at, at + LARGE / CHUNK), 11);
    }
    checkIn(second, shifted);
    assertThat(optimizeNewest((_, _) -> {})).isZero();
    reduceFrameSize();
    try (Store store = Store.open(directory, Access.WRITE)) {
      Gc.run(store, all);
    }
    assertThat(costliestRead(second)).isEqualTo(2L * LARGE);

    StoreProgress canceling =
        (done, total) -> {
          if (done > total / 2) {
            throw new CancellationException();
          }
        };
    assertThatThrownBy(() -> optimizeNewest(canceling)).isInstanceOf(CancellationException.class);
    assertThat(optimizeNewest((_, _) -> {})).isEqualTo(3); // of four

    assertThat(costliestRead(second)).isEqualTo(2L * SMALL);
    assertThat(deltas(second)).isEqualTo(COUNT);
    assertThat(costliestRead(other)).isEqualTo(LARGE);
    assertThat(optimizeNewest((_, _) -> {})).isZero();
  }

  @Test
  void optimizeWarnsOfADamagedPackThatItCannotConvert() throws IOException {
    Store.create(directory, options(LARGE)).close();
    checkIn(first, List.of());
    reduceFrameSize();
    Path pack;
    try (Stream<Path> files = Files.walk(directory.resolve("packs"))) {
      pack = files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(pack);
    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 0); // beyond its parity
    Files.delete(pack);
    Files.write(pack, bytes);

    List<String> warnings = new ArrayList<>();
    optimizeNewest(
        new StoreProgress() {
          @Override
          public void reached(long done, long total) {}

          @Override
          public void warn(String text) {
            warnings.add(text);
          }
        });

    assertThat(warnings).singleElement().asString().contains(directory.relativize(pack).toString());
  }

  private static StoreOptions options(int frameSize) {
    return new StoreOptions(CHUNK, frameSize, LARGE, 2);
  }

  private void reduceFrameSize() throws IOException {
    try (Store store = Store.open(directory, Access.WRITE)) {
      store.change(old -> new StoreSettings(options(SMALL), old.gc()));
    }
  }

  /** Returns the number of rewritten packs. */
  private int optimizeNewest(StoreProgress progress) throws IOException {
    RootsSource newest = () -> new RootsSource.Roots(List.of(versions.getLast()), 0);
    try (Store store = Store.open(directory, Access.WRITE)) {
      return Gc.optimize(store, all, newest, Duration.ZERO, progress).gc().rewrittenPacks();
    }
  }

  private List<byte[]> randomChunks() {
    List<byte[]> chunks = Stream.generate(() -> new byte[CHUNK]).limit(COUNT).toList();
    chunks.forEach(random::nextBytes);
    return chunks;
  }

  private List<byte[]> changed(List<byte[]> chunks) {
    return chunks.stream().map(chunk -> Samples.like(chunk, random)).toList();
  }

  private void checkIn(List<byte[]> chunks, List<byte[]> bases) throws IOException {
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      List<Fingerprint> names = chunks.stream().map(Samples::fingerprint).toList();
      for (int i = 0; i < chunks.size(); i++) {
        SimilarChunk old =
            bases.isEmpty() ? null : new SimilarChunk(Samples.fingerprint(bases.get(i)), LARGE);
        inserter.putChunk(names.get(i), chunks.get(i), 0, CHUNK, () -> old);
      }
      Fingerprint root = inserter.putObject(Samples.object('F', List.of(), names));
      inserter.seal();
      store.commit(inserter, _ -> versions.add(root));
    }
  }

  private int deltas(List<byte[]> chunks) throws IOException {
    int count = 0;
    try (Store store = Store.open(directory, Access.READ)) {
      for (byte[] chunk : chunks) {
        FrameId frame = store.reader().require(Samples.fingerprint(chunk)).frame();
        count += frame.codec() == PackLayout.PREFIXED ? 1 : 0;
      }
    }
    return count;
  }

  /** The most bytes that are decompressed for one of the chunks, with empty caches. */
  private long costliestRead(List<byte[]> chunks) throws IOException {
    long most = 0;
    for (byte[] chunk : chunks) {
      try (Store store = Store.open(directory, Access.READ)) {
        long before = WorkCounter.FRAME_BYTES.total();
        assertThat(store.reader().readChunk(Samples.fingerprint(chunk))).isEqualTo(chunk);
        most = Math.max(most, WorkCounter.FRAME_BYTES.total() - before);
      }
    }
    return most;
  }
}
