package io.intarsia.store.crypt;

import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.List;

/** The keys of a store, or {@link #none} of a store that is not encrypted. Thread-safe. */
public interface StoreKeys {
  /** The store is not encrypted: bytes stay as they are. */
  static StoreKeys none() {
    return NoKeys.INSTANCE;
  }

  /** Whether the store is encrypted. */
  boolean isEncrypted();

  Fingerprints fingerprints();

  /**
   * The files of the store, decrypted.
   *
   * @param raw the files as they are
   */
  BlobStore blobs(BlobStore raw);

  /** Damage of the files that hold the keys. */
  List<DamagedException> check() throws IOException;

  /**
   * Ends a change of the keys that was interrupted after it took effect.
   *
   * @param raw the files as they are, to be written in a session
   */
  void completeChange(BlobStore raw, Coordination coordination) throws IOException;

  /**
   * Restores damaged files of keys from a sound copy, if there is one.
   *
   * @param raw the files as they are, to be written in a session
   * @return the names of the files that were
   */
  List<String> repair(BlobStore raw, Coordination coordination) throws IOException;

  /** Deletes keys that an interrupted creation left, and with which nothing was encrypted. */
  static void discard(BlobStore raw) throws IOException {
    if (KeyFile.exists(raw)) {
      raw.delete(KeyFile.KEY);
      raw.delete(KeyFile.COPY);
      raw.sync("");
    }
  }

  /** Whether a store is encrypted, also when its keys are lost. */
  static boolean exist(StoreLocation location) throws IOException {
    BlobStore raw = location.blobs();
    return KeyFile.exists(raw) || LostKeys.areMissed(raw);
  }

  /**
   * Opens the keys of a store.
   *
   * @param source asked if the store is encrypted
   * @throws io.intarsia.store.error.KeyException if it gives no key or a wrong one
   * @throws io.intarsia.store.error.DamagedException if the file of keys is damaged or missing, and
   *     its copy
   */
  static StoreKeys open(StoreLocation location, KeySource source) throws IOException {
    return open(location.blobs(), source);
  }

  /**
   * The same.
   *
   * @param raw its files as they are
   */
  static StoreKeys open(BlobStore raw, KeySource source) throws IOException {
    if (KeyFile.exists(raw)) {
      return KeyRing.open(raw, source);
    }
    if (LostKeys.areMissed(raw)) {
      throw LostKeys.damage();
    }
    return none();
  }
}
