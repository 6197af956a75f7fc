package io.intarsia.library.transfer;

import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Access to a store's data by shared names, which are the names that it would have in an
 * unencrypted store. Thread-safe.
 */
interface SharedNames extends ObjectSource {
  /** An object whose references are shared names too. */
  @Override
  StoredObject get(Fingerprint name) throws IOException;

  /** Reads by the names of this store. */
  ChunkReader reader();

  byte[] chunk(Fingerprint name) throws IOException;

  /** A chunk's length in bytes. */
  int length(Fingerprint chunk) throws IOException;

  /** The name that a chunk has, or would have, in this store. */
  Fingerprint localChunk(Fingerprint name);

  /** The name that an object has in this store; null if that is not known. */
  @Nullable Fingerprint localObject(Fingerprint name) throws IOException;

  /** The shared name of a local object; null if it is not known yet. */
  @Nullable Fingerprint shared(Fingerprint local) throws IOException;

  /** Records the local name of an object, which is given with shared names. */
  void learn(Fingerprint name, StoredObject object, Fingerprint local);

  /** Makes a version's objects known by their shared names, and returns the manifest's. */
  Fingerprint open(Fingerprint manifest) throws IOException;

  /** Persists the learned names. */
  void save() throws IOException;

  /** Converts an object to this store's names. */
  StoredObject toLocal(StoredObject object) throws IOException;
}
