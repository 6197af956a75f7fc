package io.intarsia.library.workspace;

import io.intarsia.store.RecordLog;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists and changes the keys of an encrypted store, and keeps the catalog on the newest one. */
public record KeyManagement(Workspace workspace) {
  /**
   * Runs an action that changes the store's keys. If it creates a new data key, the catalog is
   * rebuilt with that key.
   */
  public <T extends @Nullable Object> T change(KeyAction<T> action) throws IOException {
    workspace.requireWritable();
    StoreCatalog storeCatalog = workspace.storeCatalog();
    int before = storeCatalog.epoch();
    T result = action.run(workspace.store().keyChanges());
    if (workspace.keys() instanceof KeyRing ring && ring.epoch() != before) {
      workspace.closeCatalog();
      storeCatalog.keysChanged();
      workspace.catalog();
      storeCatalog.deleteOlder();
    }
    return result;
  }

  /**
   * Creates a new data key and rebuilds the catalog with it.
   *
   * @return the number of the key
   * @throws io.intarsia.store.error.DamagedException if a record is damaged or missing, because the
   *     old catalog may hold its only copy and would be deleted
   */
  public int rotate() throws IOException {
    return rotateWithout(null);
  }

  /** Like {@link #rotate}, and removes a key in the same step unless it is null. */
  public int rotateWithout(@Nullable Integer removed) throws IOException {
    workspace.requireWritable();
    long last = workspace.intactCatalog().lastRecord();
    RecordLog records = workspace.records();
    for (long number = 1; number <= last; number++) {
      records.read(number);
    }
    change(keys -> keys.rotateWithout(removed));
    return change(KeyManagement::epochOfAllWriters);
  }

  /**
   * Rotates unless the last rotation followed the last removal of a key.
   *
   * @return the number of the newest data key
   */
  public int resumeRotation() throws IOException {
    return change(KeyChanges::needsRotation) ? rotate() : change(KeyManagement::epochOfAllWriters);
  }

  private static int epochOfAllWriters(KeyChanges changes) throws IOException {
    int epoch = changes.keys().epoch();
    changes.keys().awaitPackWriters();
    return epoch;
  }

  /** An operation on the store's keys. */
  @FunctionalInterface
  public interface KeyAction<T extends @Nullable Object> {
    T run(KeyChanges keys) throws IOException;
  }

  /** The keys that currently unlock the store. */
  public List<KeyInfo> list() throws IOException {
    if (workspace.keys() instanceof KeyRing ring) {
      return KeyChanges.list(ring);
    }
    throw new KeyException(workspace.directory() + " is not encrypted, so it has no keys");
  }
}
