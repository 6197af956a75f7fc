package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.Access;
import io.intarsia.store.SerialStores;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.ReferenceWalk;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the store with the model while no faults are injected. */
final class Checker {
  private static final int COLLECTIONS = 4;

  private final World world;
  private final Model model;
  private final Keys keys;
  private final KeptCheckpoint checkpoint = new KeptCheckpoint();

  Checker(World world, Model model, Keys keys) {
    this.world = world;
    this.model = model;
    this.keys = keys;
  }

  @FunctionalInterface
  private interface StoreAction {
    void run(Store store) throws IOException;
  }

  private void withStore(Access access, StoreAction action) throws IOException {
    SimFileSystem process = world.process(null);
    StoreKeys opened = keys.any(world.random()).open(process);
    try (Store store = SerialStores.open(process.getPath(Run.STORE), access, opened)) {
      action.run(store);
    } finally {
      world.terminate(process);
    }
  }

  /**
   * Checks the store after a phase.
   *
   * @param powerFailed whether the phase ended in a power failure, so that the current state is
   *     durable
   */
  void check(boolean powerFailed) throws IOException {
    keys.check(world.process(null), powerFailed);
    Access access = world.random().nextBoolean() ? Access.READ : Access.WRITE;
    withStore(access, store -> compare(store, powerFailed));
  }

  private void compare(Store store, boolean powerFailed) throws IOException {
    Map<Long, Fingerprint> present = VersionRecord.versions(store.records());
    model
        .versions()
        .forEach((id, state) -> compare(id, state, present.containsKey(id), powerFailed));
    for (Map.Entry<Long, Fingerprint> version : present.entrySet()) {
      readAll(store, version.getKey(), version.getValue());
    }
    if (powerFailed) { // a mirror gets only durable records
      checkpoint.updateAndCheck(store);
    }
  }

  private void compare(long id, Model.State state, boolean isPresent, boolean powerFailed) {
    switch (state) {
      case ADDED -> assertThat(isPresent).as("version %s is present", id).isTrue();
      case REMOVED -> assertThat(isPresent).as("version %s is present", id).isFalse();
      case UNKNOWN -> {
        if (powerFailed) {
          model.put(id, isPresent ? Model.State.ADDED : Model.State.REMOVED);
        }
      }
      case BEING_REMOVED -> {
        if (powerFailed && !isPresent) {
          model.put(id, Model.State.REMOVED);
        }
      }
    }
  }

  /** Reads a whole version. The reader verifies objects; chunks are verified here. */
  static void readAll(Store store, long id, Fingerprint root) throws IOException {
    new ReferenceWalk(store.reader())
        .walk(
            root,
            new ReferenceWalk.Visitor() {
              @Override
              public boolean object(Fingerprint fingerprint, StoredObject object, int depth) {
                return true;
              }

              @Override
              public void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException {
                byte[] bytes = store.reader().readChunk(chunk);
                assertThat(store.fingerprints().ofChunk(bytes, 0, bytes.length))
                    .as("a chunk of version %s", id)
                    .isEqualTo(chunk);
              }
            });
  }

  /** The versions that need lost data, except those that are removed meanwhile. */
  static Set<Long> affectedVersions(Store store, List<StoreVerifyResult.Damage> found)
      throws IOException {
    Map<Long, Fingerprint> versions = VersionRecord.versions(store.records());
    LossWalk walk = LossWalk.of(store, found);
    Set<Long> affected = new HashSet<>();
    for (Map.Entry<Long, Fingerprint> version : versions.entrySet()) {
      if (walk.walk(version.getValue())) {
        affected.add(version.getKey());
      }
    }
    affected.retainAll(VersionRecord.versions(store.records()).keySet());
    return affected;
  }

  void checkIntact() throws IOException {
    SimFileSystem process = world.process(null);
    Path directory = process.getPath(Run.STORE);
    StoreKeys opened = keys.any(world.random()).open(process);
    VerifyOptions options = new VerifyOptions(100, 1);
    assertThat(Verify.run(StoreBackend.of(directory), opened, options, (done, of) -> {}).damaged())
        .isEmpty();
    world.terminate(process);
  }

  /** Final check: collects garbage, then removes every version and expects an empty store. */
  void checkEnd() throws IOException {
    collect();
    check(true);
    checkIntact();
    if (keys.isEncrypted()) {
      checkReencrypted();
    }
    withStore(
        Access.WRITE,
        store -> {
          for (Map.Entry<Long, Fingerprint> version :
              VersionRecord.versions(store.records()).entrySet()) {
            VersionRecord removal = new VersionRecord(true, version.getKey(), version.getValue());
            store.commit(null, records -> records.append(removal.encode()));
          }
        });
    for (int i = 0; i < COLLECTIONS; i++) {
      collect();
    }
    for (String directory : new String[] {"packs", "index", "tmp", "sessions"}) {
      assertThat(files(Run.STORE + "/" + directory)).isEmpty();
    }
    checkIntact();
  }

  /** Rotates and re-encrypts, and checks that no file uses an older data key. */
  private void checkReencrypted() throws IOException {
    int[] epoch = new int[1];
    withStore(
        Access.WRITE,
        store -> {
          epoch[0] = store.keyChanges().rotate();
          assertThat(store.keyChanges().reencrypt((_, _) -> {}).damaged()).isEmpty();
        });
    for (String file : files(Run.STORE)) {
      byte[] head = world.disk().bytes(file, 16);
      if (new String(head, StandardCharsets.ISO_8859_1).startsWith("INTSEAL\n")) {
        assertThat((int) LittleEndian.u32(head, 12)).as(file).isEqualTo(epoch[0]);
      }
    }
    assertThat(world.disk().bytes(Run.STORE + "/keys.copy", Integer.MAX_VALUE))
        .isEqualTo(world.disk().bytes(Run.STORE + "/keys", Integer.MAX_VALUE));
    check(true);
  }

  private void collect() throws IOException {
    withStore(Access.WRITE, store -> Gc.run(store, () -> VersionRecord.roots(store.records())));
  }

  private List<String> files(String directory) {
    List<String> files = new ArrayList<>();
    for (String name : world.disk().children(directory)) {
      Node node = world.disk().get(name);
      if (node != null && node.isDirectory()) {
        files.addAll(files(name));
      } else {
        files.add(name);
      }
    }
    return files;
  }
}
