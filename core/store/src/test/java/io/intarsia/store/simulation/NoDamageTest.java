package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.Inserter;
import io.intarsia.store.SerialStores;
import io.intarsia.store.SimilarChunk;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.index.Index;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences of operations that verify must not misreport as damage. */
@Tag("slow")
class NoDamageTest {
  private static final StoreOptions SMALL = new StoreOptions(4 << 10, 4 << 10, 8 << 10, 1);
  private static final VerifyOptions ALL = new VerifyOptions(100, 1);
  private static final int VERSIONS = 6;
  private static final int CHUNKS = 20;
  private static final int CHUNK_LENGTH = 1000;

  private World world = new World(new Random(1), Defect.NONE);
  private Keys keys = new Keys(false);

  @AfterEach
  void dispose() {
    world.dispose();
  }

  /** Dependents of a frame with a transient read error are not damaged. */
  @Test
  void transientReadErrorAffectsNoChunks() throws IOException {
    createWithVersions();
    boolean failed = true;
    for (int operation = 1; failed; operation++) {
      SimFileSystem process = world.process(null);
      StoreKeys opened = keys.held(1).open(process);
      process.failOnce(operation);
      try {
        assertThat(verify(process, opened).damaged())
            .as("operation %s fails", operation)
            .allMatch(damage -> damage.affected().isEmpty())
            .allMatch(damage -> damage.what().contains("(injected)"));
      } catch (IOException e) {
        assertThat(e).as("operation %s fails", operation).hasStackTraceContaining("(injected)");
      }
      failed = process.hasFailedOnce();
      world.terminate(process);
    }
  }

  /** An unreadable directory is not treated as missing. */
  @Test
  void openSucceedsOrReportsIoError() throws IOException {
    createWithVersions();
    boolean failed = true;
    for (int operation = 1; failed; operation++) {
      SimFileSystem process = world.process(null);
      process.failOnce(operation);
      try (Store store = Run.open(process, keys.held(1).open(process))) {
        assertThat(VersionRecord.versions(store.records())).hasSize(VERSIONS);
      } catch (IOException e) {
        assertThat(e).as("operation %s fails", operation).hasStackTraceContaining("(injected)");
      }
      failed = process.hasFailedOnce();
      world.terminate(process);
    }
  }

  /** A rebuild misreads both a pack and the old segment that lists it. */
  @Test
  void transientCorruptionDuringARebuildLeavesEveryPackIndexed() throws IOException {
    createWithVersions();
    SimFileSystem process = world.process(null);
    StoreKeys opened = keys.held(1).open(process);
    process.misreadOnce(world.disk().children(Run.STORE + "/index"));
    for (String directory : world.disk().children(Run.STORE + "/packs")) {
      process.misreadOnce(world.disk().children(directory));
    }
    RebuildIndex.run(StoreBackend.of(process.getPath(Run.STORE)), opened, (_, _) -> {});
    assertThat(verify(process, opened).damaged()).isEmpty();
    try (Store store = open()) {
      for (var version : VersionRecord.versions(store.records()).entrySet()) {
        Checker.readAll(store, version.getKey(), version.getValue());
      }
    }
  }

  /** Removes the key at each progress callback in turn. */
  @Test
  void keyRemovalDuringVerifyIsNotReportedAsDamage() throws IOException {
    boolean isRemoved = true;
    for (int moment = 1; isRemoved; moment++) {
      world.dispose();
      world = new World(new Random(1), Defect.NONE);
      keys = new Keys(true);
      createWithVersions();
      change(changes -> keys.add(changes));
      isRemoved = verifyWhileKeyIsRemoved(moment);
    }
  }

  private boolean verifyWhileKeyIsRemoved(int moment) throws IOException {
    SimFileSystem process = world.process(null);
    StoreKeys second = keys.held(2).open(process);
    int[] left = {moment};
    try {
      StoreVerifyResult result =
          Verify.run(
              StoreBackend.of(process.getPath(Run.STORE)),
              second,
              ALL,
              (_, _) -> {
                if (--left[0] == 0) {
                  replaceSecondKey();
                }
              });
      assertThat(result.damaged()).as("removed at moment %s", moment).isEmpty();
    } catch (KeyException e) {
      assertThat(left[0]).isNotPositive();
    }
    return left[0] <= 0;
  }

  private void replaceSecondKey() {
    try {
      change(changes -> {
        keys.remove(changes, new Random(1));
        changes.rotate();
        changes.reencrypt((_, _) -> {});
      });
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Gc condemns the delta bases of an unfinished check-in. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, false", "2, true"})
  void checkInLeftoversAreNotReportedAsDamage(int collectionsBefore, boolean indexIsRebuilt)
      throws IOException {
    createWithLeftovers(collectionsBefore);
    SimFileSystem process = world.process(null);
    StoreKeys opened = keys.held(1).open(process);
    if (indexIsRebuilt) {
      RebuildIndex.run(StoreBackend.of(process.getPath(Run.STORE)), opened, (_, _) -> {});
    }
    for (int collections = 0; collections < 4; collections++) {
      assertThat(verify(process, opened).damaged())
          .as("after %s collections", collections)
          .allMatch(StoreVerifyResult.Damage::isLeftBehind);
      collect();
    }
    assertThat(verify(process, opened).damaged()).isEmpty();
  }

  /** Gc moves delta bases to new packs, or deletes those that only leftovers depend on. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void gcAtAnyPointOfVerifyCausesNoDamage(boolean hasLeftovers) throws IOException {
    if (hasLeftovers) {
      createWithLeftovers(1);
    } else {
      createWithVersions();
      retireAllPacks();
    }
    Disk prepared = world.disk();
    boolean collected = true;
    for (int operation = 1; collected; operation++) {
      world.dispose();
      world = new World(new Random(1), Defect.NONE);
      world.disk().copyFrom(prepared);
      SimFileSystem process = world.process(null);
      StoreKeys opened = keys.held(1).open(process);
      process.pauseBefore(operation, this::collect);
      assertThat(verify(process, opened).damaged())
          .as("gc before operation %s", operation)
          .allMatch(damage -> hasLeftovers && damage.isLeftBehind());
      collected = process.hasPaused();
    }
  }

  private void retireAllPacks() throws IOException {
    try (Store store = open()) {
      Condemned.NONE.retire(Index.covered(store.parts().index().refresh()), store.parts().blobs());
    }
  }

  /** The leftovers of a check-in whose delta bases gc condemned. */
  private void createWithLeftovers(int collectionsBefore) throws IOException {
    create();
    List<byte[]> chunks = new ArrayList<>();
    for (int i = 0; i < CHUNKS; i++) {
      byte[] chunk = new byte[CHUNK_LENGTH];
      new Random(i).nextBytes(chunk);
      chunks.add(chunk);
    }
    try (Store store = open();
        Inserter inserter = store.inserter(Runnable::run)) {
      for (byte[] chunk : chunks) {
        inserter.putChunk(fingerprint(store, chunk), chunk, 0, CHUNK_LENGTH);
      }
      inserter.seal();
      store.commit(inserter, _ -> 0);
    }
    try (Store store = open();
        Inserter inserter = store.inserter(Runnable::run)) {
      for (byte[] chunk : chunks) {
        byte[] similar = chunk.clone();
        similar[0]++;
        Fingerprint base = fingerprint(store, chunk);
        long run = (long) CHUNKS * CHUNK_LENGTH;
        inserter.putChunk(
            fingerprint(store, similar),
            similar,
            0,
            CHUNK_LENGTH,
            () -> new SimilarChunk(base, run));
      }
      for (int i = 0; i < collectionsBefore; i++) {
        collect();
      }
      assertThatThrownBy(inserter::seal).isInstanceOf(CondemnedException.class);
    }
  }

  private static Fingerprint fingerprint(Store store, byte[] chunk) {
    return store.fingerprints().ofChunk(chunk, 0, chunk.length);
  }

  private static StoreVerifyResult verify(SimFileSystem process, StoreKeys opened)
      throws IOException {
    return Verify.run(StoreBackend.of(process.getPath(Run.STORE)), opened, ALL, (_, _) -> {});
  }

  private void create() throws IOException {
    Path directory = world.process(null).getPath(Run.STORE);
    if (keys.isEncrypted()) {
      SerialStores.createEncrypted(directory, SMALL, keys.first()).store().close();
    } else {
      SerialStores.create(directory, SMALL).close();
    }
  }

  /** Creates versions that share data, some of it stored as deltas. */
  private void createWithVersions() throws IOException {
    create();
    for (long id = 1; id <= VERSIONS; id++) {
      try (Store store = open();
          Inserter inserter = store.inserter(Runnable::run)) {
        Fingerprint root = Pieces.put(inserter, new Random(id), id);
        inserter.seal();
        byte[] record = new VersionRecord(false, id, root).encode();
        store.commit(inserter, records -> records.append(record));
      }
    }
  }

  private Store open() throws IOException {
    SimFileSystem process = world.process(null);
    return Run.open(process, keys.held(1).open(process));
  }

  private void collect() throws IOException {
    try (Store store = open()) {
      Gc.run(store, () -> VersionRecord.roots(store.records()));
    }
  }

  @FunctionalInterface
  private interface Change {
    void apply(KeyChanges changes) throws IOException;
  }

  private void change(Change change) throws IOException {
    try (Store store = open()) {
      change.apply(store.keyChanges());
    }
  }
}
