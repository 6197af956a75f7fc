package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GcTest {
  @TempDir Path temporary;
  private Path directory = Path.of("");

  @BeforeEach
  void chooseDirectory() {
    directory = temporary.resolve("store");
  }

  private Store open() throws IOException {
    return Store.open(directory, Access.WRITE);
  }

  /** Runs gc in its own session, as the command does. */
  private StoreGcResult gc(ModelLibrary library) throws IOException {
    try (Store store = open()) {
      return Gc.run(store, library);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 8);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomOperationsPreserveEveryVersion(long seed) throws IOException {
    Random random = new Random(seed);
    ModelLibrary library = new ModelLibrary(seed);
    Store.create(directory, Samples.SMALL).close();
    Store store = open();
    for (int step = 0; step < 60; step++) {
      switch (random.nextInt(6)) {
        case 0, 1 -> library.checkIn(store);
        case 2, 3 -> library.removeOne();
        case 4 -> gc(library);
        default -> {
          store.close();
          store = open();
        }
      }
      if (step % 5 == 0) {
        library.check(store);
      }
    }
    library.check(store);
    store.close();
    gc(library);
    try (Store last = open()) {
      library.check(last);
    }
  }

  @Test
  void freesUnreferencedDataAsDryRunPredicts() throws IOException {
    ModelLibrary library = new ModelLibrary(1);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      for (int i = 0; i < 10; i++) {
        library.checkIn(store);
      }
    }
    library.removeAll();
    long before = bytesOf("packs");
    try (Store store = open()) {
      StoreGcResult forecast = Gc.plan(store, library).expected().gc();
      assertThat(forecast.freedBytes()).isEqualTo(before);
      assertThat(bytesOf("packs")).isEqualTo(before);
    }
    StoreGcResult result = gc(library);
    assertThat(result.freedBytes()).isEqualTo(before);
    assertThat(result.waitingBytes()).isZero();
    assertThat(bytesOf("packs")).isZero();
    assertThat(bytesOf("index")).isZero();
    assertThat(Files.size(directory.resolve("reserve"))).isEqualTo(Reserve.LENGTH);
  }

  @Test
  void defersPackDeletionUntilReadersClose() throws IOException {
    ModelLibrary library = new ModelLibrary(2);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      library.checkIn(store);
    }
    long before = bytesOf("packs");
    Store reader = Store.open(directory, Access.READ);
    library.check(reader);
    library.removeAll();
    StoreGcResult result = gc(library);
    assertThat(result.freedBytes()).isZero();
    assertThat(result.waitingBytes()).isEqualTo(before);
    reader.close();
    assertThat(gc(library).freedBytes()).isEqualTo(before);
  }

  @Test
  void checkInFailsEarlyOnceItSeesCondemnedReference() throws IOException {
    ModelLibrary library = new ModelLibrary(3);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      library.checkIn(store, new Random(77));
    }
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      Fingerprint known = library.put(inserter, new Random(77), new HashSet<>());
      library.removeAll();
      gc(library);
      store.parts().index().refresh(); // as a merge of segments does
      StoredObject object = Samples.object('X', List.of(known), List.of());
      assertThatThrownBy(() -> inserter.putObject(object)).isInstanceOf(CondemnedException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void checkInWithCondemnedReferencesFailsAndCanBeRetried(boolean addsNewObject)
      throws IOException {
    ModelLibrary library = new ModelLibrary(3);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      library.checkIn(store, new Random(77));
    }
    try (Store store = open()) {
      Set<Fingerprint> chunks = new HashSet<>();
      try (Inserter inserter = store.inserter()) {
        // Everything deduplicates against the version that is about to be removed.
        Fingerprint root = library.put(inserter, new Random(77), chunks);
        if (addsNewObject) {
          root = inserter.putObject(Samples.object('X', List.of(root), List.of()));
        }
        Fingerprint committed = root;
        library.removeAll();
        gc(library);
        assertThatThrownBy(
                () -> {
                  inserter.seal();
                  library.commit(store, inserter, committed, chunks);
                })
            .isInstanceOf(CondemnedException.class);
        assertThat(library.versionCount()).isZero();
      }
      library.checkIn(store, new Random(77));
      gc(library);
      library.check(store);
    }
    gc(library);
    try (Store store = open()) {
      library.check(store);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void doesNotReuseObjectWhoseChunkWasCollected(boolean writerStaysOpen) throws IOException {
    byte[] chunk = new byte[3000];
    Fingerprint child = Samples.fingerprint(chunk);
    StoredObject deadObject = Samples.object('A', List.of(), List.of(child));
    StoredObject liveObject = Samples.object('X', List.of(), List.of());
    Set<Fingerprint> roots = new HashSet<>();
    RootsSource source = () -> new RootsSource.Roots(roots, 0);
    Store first = Store.create(directory, Samples.SMALL);
    try (Inserter inserter = first.inserter()) {
      inserter.putChunk(child, chunk, 0, chunk.length);
      inserter.putObject(deadObject);
      // in the same pack of objects, and needed by another version
      roots.add(inserter.putObject(liveObject));
      inserter.seal();
    }
    Store second = open();
    if (!writerStaysOpen) {
      first.close();
    }
    try (Store collector = open()) {
      Gc.run(collector, source);
    }
    for (Store store : writerStaysOpen ? List.of(first, second) : List.of(second)) {
      // the chunk can be deleted only when the first session has ended
      try (Inserter inserter = store.inserter()) {
        assertThat(inserter.known(deadObject.fingerprint())).isEqualTo(writerStaysOpen);
      }
    }
    first.close();
    second.close();
    try (Store collector = open()) {
      Gc.run(collector, source);
    }
    try (Store store = open();
        Inserter inserter = store.inserter()) {
      assertThat(inserter.known(child)).isFalse();
      assertThat(inserter.known(deadObject.fingerprint())).isFalse();
      assertThat(store.reader().readObject(liveObject.fingerprint())).isEqualTo(liveObject);
    }
  }

  @Test
  void doesNotReuseLiveSessionsObjectWithCondemnedChunk() throws IOException {
    byte[] chunk = new byte[3000];
    Fingerprint child = Samples.fingerprint(chunk);
    StoredObject deadObject = Samples.object('A', List.of(), List.of(child));
    RootsSource none = () -> new RootsSource.Roots(List.of(), 0);
    try (Store store = Store.create(directory, Samples.SMALL);
        Inserter inserter = store.inserter()) {
      inserter.putChunk(child, chunk, 0, chunk.length);
      inserter.seal();
    }
    try (Store writer = open();
        Inserter inserter = writer.inserter()) {
      // Published but not yet committed when gc condemns the chunk that it references.
      inserter.putObject(deadObject);
      inserter.seal();
      try (Store collector = open()) {
        Gc.run(collector, none);
      }
      try (Store other = open();
          Inserter next = other.inserter()) {
        assertThat(next.known(child)).isFalse();
        assertThat(next.known(deadObject.fingerprint())).isFalse();
      }
      assertThatThrownBy(() -> writer.commit(inserter, records -> records.append(new byte[1])))
          .isInstanceOf(CondemnedException.class);
    }
  }

  private long bytesOf(String part) throws IOException {
    try (var files = Files.walk(directory.resolve(part))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
