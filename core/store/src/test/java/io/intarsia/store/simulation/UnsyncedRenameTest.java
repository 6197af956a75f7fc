package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.Inserter;
import io.intarsia.store.SerialStores;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.index.Index;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.repair.Restoration;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One process crashes between a rename and its sync, and a second one depends on the renamed file.
 * The power fails before each operation of the second process in turn, and loses only that rename.
 */
@Tag("slow")
class UnsyncedRenameTest {
  private static final StoreOptions SMALL = new StoreOptions(4 << 10, 4 << 10, 8 << 10, 1);
  private static final StoredObject LEAF = StoredObject.of('I', new ReferenceTable(), new byte[1]);
  private static final String RECORDS = Run.STORE + "/records";
  private static final String INDEX = Run.STORE + "/index";

  @FunctionalInterface
  private interface Step {
    void run(SimFileSystem process) throws IOException;
  }

  @FunctionalInterface
  private interface Operation {
    void run(Store store) throws IOException;
  }

  @Test
  void aCommitLeavesNoGapInTheRecords() throws IOException {
    Step checkIn = withStore(UnsyncedRenameTest::checkIn);
    assertSurvives(_ -> {}, RECORDS, checkIn, checkIn);
  }

  @Test
  void aCheckInPublishesNoObjectBeforeItsReferences() throws IOException {
    Step first = withStore(UnsyncedRenameTest::publishLeaf);
    assertSurvives(_ -> {}, INDEX, first, withStore(UnsyncedRenameTest::checkIn));
  }

  @Test
  void gcKeepsAPackUntilItsReplacementIsDurable() throws IOException {
    assertSurvives(
        withStore(UnsyncedRenameTest::checkInAndRetire),
        INDEX,
        withStore(UnsyncedRenameTest::checkIn),
        withStore(UnsyncedRenameTest::collect));
  }

  @Test
  void repairKeepsAPackUntilItsReplacementIsDurable() throws IOException {
    assertSurvives(
        withStore(UnsyncedRenameTest::checkInAndRetire),
        INDEX,
        withStore(UnsyncedRenameTest::checkIn),
        withStore(UnsyncedRenameTest::repairRetiredPacks));
  }

  @Test
  void aRebuildPublishesNoIncompletePackBeforeItIsDurablyRetired() throws IOException {
    Step rebuild = process -> RebuildIndex.run(location(process));
    assertSurvives(UnsyncedRenameTest::leaveIncompletePack, Run.STORE, rebuild, rebuild);
  }

  /**
   * @param directory the directory that {@code first} fails to sync
   */
  private static void assertSurvives(Step setup, String directory, Step first, Step second)
      throws IOException {
    boolean hasFinished = false;
    for (int operation = 1; !hasFinished; operation++) {
      World world = new World(new Random(1), Defect.NONE);
      try {
        SerialStores.create(world.process(null).getPath(Run.STORE), SMALL).close();
        setup.run(world.process(null));
        SimFileSystem crashing = world.process(null);
        crashing.dieBeforeSyncing(directory);
        assertThat(finishes(first, crashing)).isFalse();
        SimFileSystem depending = world.process(null);
        depending.dieBefore(operation);
        hasFinished = finishes(second, depending);
        world.disk().persistAllButAbandoned();
        world.disk().failPower(world.random());
        assertIntact(world.process(null));
      } catch (IOException | AssertionError e) {
        throw new AssertionError("the power failed before operation " + operation, e);
      } finally {
        world.dispose();
      }
    }
  }

  private static boolean finishes(Step step, SimFileSystem process) throws IOException {
    try {
      step.run(process);
    } catch (IOException e) {
      if (process.isAlive()) {
        throw e;
      }
    }
    boolean survived = process.isAlive();
    process.close();
    return survived;
  }

  /** Also checks that a new version, which trusts the published objects, is complete. */
  private static void assertIntact(SimFileSystem process) throws IOException {
    VerifyOptions all = new VerifyOptions(100, 1);
    assertThat(Verify.run(location(process), StoreKeys.none(), all, (_, _) -> {}).damaged())
        .isEmpty();
    Gc.deleteCondemned(location(process), StoreKeys.none());
    try (Store store = open(process)) {
      readVersions(store);
      checkIn(store);
      readVersions(store);
    }
  }

  private static void readVersions(Store store) throws IOException {
    for (var version : VersionRecord.versions(store.records()).entrySet()) {
      Checker.readAll(store, version.getKey(), version.getValue());
    }
  }

  private static void publishLeaf(Store store) throws IOException {
    try (Inserter inserter = store.inserter(Runnable::run)) {
      inserter.putObject(LEAF);
      inserter.seal();
    }
  }

  /** Like a real check-in, does not descend into an object that is stored already. */
  private static Fingerprint putRoot(Inserter inserter) throws IOException {
    ReferenceTable references = new ReferenceTable();
    references.object(inserter.fingerprint(LEAF));
    StoredObject root = StoredObject.of('I', references, new byte[1]);
    if (!inserter.reference(inserter.fingerprint(root))) {
      inserter.putObject(LEAF);
      inserter.putObject(root);
    }
    return inserter.fingerprint(root);
  }

  private static void checkIn(Store store) throws IOException {
    try (Inserter inserter = store.inserter(Runnable::run)) {
      byte[] record = new VersionRecord(false, 1, putRoot(inserter)).encode();
      inserter.seal();
      store.commit(inserter, records -> records.append(record));
    }
  }

  /** The next check-in stores the same objects again. */
  private static void checkInAndRetire(Store store) throws IOException {
    checkIn(store);
    var packs = Index.covered(store.parts().index().refresh());
    Condemned.NONE.retire(packs, store.parts().blobs());
  }

  private static void repairRetiredPacks(Store store) throws IOException {
    var packs = Set.copyOf(Condemned.read(store.parts().blobs()).packs().keySet());
    try (Restoration restoration = Restoration.begin(store, packs)) {
      restoration.salvage();
      restoration.finish(true);
    }
  }

  /** Leaves an unpublished pack with the root, whose leaf gc has condemned. */
  private static void leaveIncompletePack(SimFileSystem process) throws IOException {
    withStore(UnsyncedRenameTest::publishLeaf).run(process);
    try (Store store = open(process);
        Inserter inserter = store.inserter(Runnable::run)) {
      putRoot(inserter);
      withStore(UnsyncedRenameTest::collect).run(process.world().process(null));
      assertThatThrownBy(inserter::seal).isInstanceOf(CondemnedException.class);
    }
  }

  private static void collect(Store store) throws IOException {
    Gc.run(store, () -> VersionRecord.roots(store.records()));
  }

  private static Step withStore(Operation operation) {
    return process -> {
      try (Store store = open(process)) {
        operation.run(store);
      }
    };
  }

  private static Store open(SimFileSystem process) throws IOException {
    return Run.open(process, StoreKeys.none());
  }

  private static StoreBackend location(SimFileSystem process) {
    return StoreBackend.of(process.getPath(Run.STORE));
  }
}
