package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.Access;
import io.intarsia.store.Inserter;
import io.intarsia.store.SerialStores;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills a key change before its n-th operation, for increasing n until it completes. Another
 * process continues, and then the power fails. Every key must still read the whole store.
 */
@Tag("variants")
class KilledRotationTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final int POWER_FAILURES = LONG ? 4 : 2;
  private static final StoreOptions SMALL = new StoreOptions(4 << 10, 4 << 10, 8 << 10, 1);

  private World world = new World(new Random(0), Defect.NONE);
  private Keys keys = new Keys(true);
  private long versions;
  private boolean onlyDeletionsPersist;

  /** The operation that is killed. */
  private enum Change {
    ADD,
    ROTATE,
    REENCRYPT
  }

  @Test
  void survivesKillWhileAddingKey() throws IOException {
    killBeforeEachOperation(Change.ADD, POWER_FAILURES);
  }

  @Test
  void survivesKillWhileRotating() throws IOException {
    killBeforeEachOperation(Change.ROTATE, POWER_FAILURES);
  }

  @Test
  void survivesKillWhileReencrypting() throws IOException {
    killBeforeEachOperation(Change.REENCRYPT, LONG ? POWER_FAILURES : 1);
  }

  /** The killed process may not have synced the new file whose predecessor is deleted. */
  @Test
  void resumedReencryptionSurvivesIfOnlyDeletionsPersist() throws IOException {
    onlyDeletionsPersist = true;
    killBeforeEachOperation(Change.REENCRYPT, 1);
  }

  private void killBeforeEachOperation(Change change, int powerFailures) throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random seeds = new Random(seed);
    boolean completed = false;
    for (int operation = 1; !completed; operation++) {
      for (int i = 0; i < powerFailures; i++) {
        completed = run(change, operation, new Random(seeds.nextLong()));
      }
    }
  }

  private boolean run(Change change, int operation, Random random) throws IOException {
    world = new World(random, Defect.NONE);
    keys = new Keys(true);
    versions = 0;
    try {
      create();
      boolean completed = workUntilPowerFails(change, operation);
      check();
      checkCopy();
      return completed;
    } catch (IOException | AssertionError e) {
      throw new AssertionError(change + " killed before operation " + operation, e);
    } finally {
      world.dispose();
    }
  }

  private boolean workUntilPowerFails(Change change, int operation) throws IOException {
    SimFileSystem earlier = world.process(null);
    Store store = Run.open(earlier, keys.any(world.random()).open(earlier));
    boolean completed = changeUntilKilled(change, operation);
    store.keyChanges().reencrypt((_, _) -> {});
    checkIn(store);
    world.terminate(earlier);
    if (onlyDeletionsPersist) {
      world.disk().persistOnly(pending -> pending.added() == null);
    }
    world.disk().failPower(world.random());
    assertThatThrownBy(store::close).isInstanceOf(KilledException.class);
    return completed;
  }

  private void create() throws IOException {
    SimFileSystem process = world.process(null);
    Store.Encrypted created =
        SerialStores.createEncrypted(process.getPath(Run.STORE), SMALL, keys.first());
    keys.created(created.recoveryKey());
    try (Store store = created.store()) {
      checkIn(store);
      keys.add(store.keyChanges());
    }
  }

  private void checkIn(Store store) throws IOException {
    long id = ++versions;
    try (Inserter inserter = store.inserter(Runnable::run)) {
      Fingerprint root = Pieces.put(inserter, new Random(id), id);
      inserter.seal();
      byte[] record = new VersionRecord(false, id, root).encode();
      store.commit(inserter, records -> records.append(record));
    }
  }

  private boolean changeUntilKilled(Change change, int operation) throws IOException {
    SimFileSystem process = world.process(null);
    try (Store store = Run.open(process, keys.any(world.random()).open(process))) {
      KeyChanges changes = store.keyChanges();
      if (change == Change.REENCRYPT) {
        changes.rotate();
      }
      process.dieBefore(operation);
      switch (change) {
        case ADD -> keys.add(changes);
        case ROTATE -> changes.rotate();
        case REENCRYPT -> changes.reencrypt((_, _) -> {});
      }
      process.dieBefore(Integer.MAX_VALUE);
      return true;
    } catch (KilledException e) {
      return false;
    } finally {
      world.terminate(process);
    }
  }

  /** Opening the store for writing brings the key file's copy up to date. */
  private void checkCopy() throws IOException {
    SimFileSystem process = world.process(null);
    Run.open(process, keys.any(world.random()).open(process)).close();
    assertThat(world.disk().bytes(Run.STORE + "/keys.copy", Integer.MAX_VALUE))
        .isEqualTo(world.disk().bytes(Run.STORE + "/keys", Integer.MAX_VALUE));
    world.terminate(process);
  }

  private void check() throws IOException {
    SimFileSystem process = world.process(null);
    keys.check(process, true);
    var opened = keys.any(world.random()).open(process);
    try (Store store = SerialStores.open(process.getPath(Run.STORE), Access.READ, opened)) {
      Map<Long, Fingerprint> present = VersionRecord.versions(store.records());
      assertThat(present).hasSize((int) versions);
      for (Map.Entry<Long, Fingerprint> version : present.entrySet()) {
        Checker.readAll(store, version.getKey(), version.getValue());
      }
    }
    VerifyOptions options = new VerifyOptions(100, 1);
    assertThat(
            Verify.run(
                    StoreBackend.of(process.getPath(Run.STORE)), opened, options, (done, of) -> {})
                .damaged())
        .isEmpty();
    world.terminate(process);
  }
}
