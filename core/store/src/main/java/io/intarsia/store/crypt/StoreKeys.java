package io.intarsia.store.crypt;

import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.List;

/** The keys of a store, or {@link #none} if it is not encrypted. Thread-safe. */
public interface StoreKeys {
  /** The store is not encrypted: bytes stay as they are. */
  static StoreKeys none() {
    return NoKeys.INSTANCE;
  }

  boolean isEncrypted();

  Fingerprints fingerprints();

  /** A decrypting view of the raw files. */
  BlobStore blobs(BlobStore raw);

  List<DamagedException> check() throws IOException;

  /** Completes a key change that was interrupted after it took effect. Requires a session. */
  void completeChange(BlobStore raw, Coordination coordination) throws IOException;

  /** Restores damaged key files from an intact copy and returns their names. Requires a session. */
  List<String> repair(BlobStore raw, Coordination coordination) throws IOException;

  /** Deletes keys that an interrupted creation left, and with which nothing was encrypted. */
  static void discard(BlobStore raw) throws IOException {
    if (KeyFile.exists(raw)) {
      raw.delete(KeyFile.KEY);
      raw.delete(KeyFile.COPY);
      raw.sync("");
    }
  }

  /**
   * Whether one copy of a store has the same key files as another, or later ones. Damaged files are
   * ignored, and nothing is authenticated.
   */
  static boolean supersede(BlobStore raw, BlobStore other) throws IOException {
    KeyFile own = KeyFile.newest(raw);
    KeyFile theirs = KeyFile.newest(other);
    return theirs == null
        || (own != null && (own.generation() > theirs.generation() || own.isSame(theirs)));
  }

  /** Whether a store is encrypted, also when its keys are lost. */
  static boolean exist(StoreBackend location) throws IOException {
    BlobStore raw = location.blobs();
    return KeyFile.exists(raw) || LostKeys.areLost(raw);
  }

  /**
   * Unlocks the keys of a store, calling {@code source} only if the store is encrypted.
   *
   * @throws io.intarsia.store.error.KeyException if the key is missing or wrong
   * @throws io.intarsia.store.error.DamagedException if both key files are damaged or missing
   */
  static StoreKeys open(StoreBackend location, KeySource source) throws IOException {
    return open(location.blobs(), source);
  }

  static StoreKeys open(BlobStore raw, KeySource source) throws IOException {
    if (KeyFile.exists(raw)) {
      return KeyRing.open(raw, source);
    }
    if (LostKeys.areLost(raw)) {
      throw LostKeys.damage();
    }
    return none();
  }
}
